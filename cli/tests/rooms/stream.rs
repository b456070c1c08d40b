//! Tests the NATS room store on a single server: credentials, migration, retention and damaged
//! records.

use expect_test::expect;
use room::{FromHost, HostError, RoomAction, ToHost};
use serde_json::{Value, json};

use super::client::{Member, large_edit};
use super::nats_servers::{Admin, Server};
use crate::program::host::{
    Host, ask, enter, enter_as, eventually, fetch_room, startup_error, token,
};

/// The messages that a format 1 host wrote for a live room and an ended one, and the snapshot of
/// the live room that it served afterwards.
const FORMAT_1: &str = include_str!("fixtures/format-1-stream.json");

#[test]
#[ignore = "needs the NATS server"]
fn credentials_in_the_environment_or_the_url_are_used_and_never_printed() {
    let login = [("NATS_USER", "anna"), ("NATS_PASSWORD", "p@ss,word")];
    let cases = [
        (r#"user: anna, password: "p@ss,word""#, &login[..], "anna:p%40ss%2Cword"),
        ("token: secret", &[("NATS_TOKEN", "secret")], "secret"),
    ];
    for (authorization, variables, in_url) in cases {
        let server = Server::start(&format!("authorization {{ {authorization} }}"));
        let host = Host::try_on_nats(&server.url(), variables).expect("the host starts");
        assert_eq!(host.open_room().0.submit(1, ask(1)), 1);
        Host::on_nats(&format!("nats://{in_url}@{}", server.address)).open_room();
        expect![[r#"
            error: cannot connect to NATS: authorization failed; check NATS_USER and NATS_PASSWORD, or NATS_TOKEN
        "#]]
        .assert_eq(&startup_error(&["--nats", &format!("nats://anna:wrong@{}", server.address)]));
    }
}

#[test]
#[ignore = "needs the NATS server"]
fn a_migration_keeps_the_rest_of_the_configuration() {
    let server = Server::start("");
    let admin = Admin::connect(&server);
    admin.create_format_1_stream();
    let mut config = admin.request("INFO", &json!({}))["config"].take();
    // NATS 2.9 ignores the first two.
    config["compression"] = "s2".into();
    config["metadata"] = json!({"owner": "operations"});
    config["max_msg_size"] = (1 << 20).into();
    let mut expected = admin.request("UPDATE", &config)["config"].take();
    Host::on_nats(&server.url());
    let migrated = admin.request("INFO", &json!({}))["config"].take();
    for field in ["description", "discard", "max_age", "max_bytes"] {
        assert_ne!(expected[field], migrated[field]);
        expected[field] = migrated[field].clone();
    }
    assert_eq!(migrated, expected);
}

#[test]
#[ignore = "needs the NATS server"]
fn a_server_without_jetstream_is_reported() {
    let server = Server::configured("max_connections: 10");
    expect![[r#"
        error: cannot open the NATS stream raft-workshop: JetStream is not enabled; start nats-server with --jetstream
    "#]].assert_eq(&startup_error(&["--nats", &server.url()]));
}

#[test]
#[ignore = "needs the NATS server"]
fn a_server_with_a_small_max_payload_is_rejected() {
    let server = Server::start("max_payload: 16KB");
    expect![[r#"
        error: the NATS server has a max_payload of 16384 bytes, but rooms need at least 1048576; set max_payload: 1MB in its configuration
    "#]].assert_eq(&startup_error(&["--nats", &server.url()]));
}

#[test]
#[ignore = "needs the NATS server"]
fn a_format_1_stream_is_migrated() {
    let fixture: Value = serde_json::from_str(FORMAT_1).expect("the fixture is JSON");
    let text = |value: &Value| value.as_str().expect("the field is a string").to_owned();
    let server = Server::start("");
    let admin = Admin::connect(&server);
    admin.create_format_1_stream();
    for message in fixture["messages"].as_array().expect("the fixture has messages") {
        admin.publish(
            &text(&message["code"]),
            &text(&message["payload"]),
            message["rollup"] == true,
        );
    }
    let code = text(&fixture["code"]);
    let mut served = fixture["room"].clone();
    // The host revokes the room's pending invitation when its presenter returns.
    for count in ["number", "acts"] {
        served[count] = (served[count].as_u64().expect("it is a count") + 1).into();
    }

    let mut host = Host::on_nats(&server.url());
    let expected = fetch_room(&host, &code, 1);
    super::file_store::assert_same_as_format_1(&expected, &served);
    eventually("the room is rewritten in format 3", || {
        admin.payloads(&code).iter().all(|it| it.starts_with("raft-workshop/3 ")).then_some(())
    });
    let config = admin.info().config;
    assert_eq!(config.description.as_deref(), Some("Raft Workshop rooms, format 3"));
    assert!(config.max_bytes > 0 && !config.max_age.is_zero(), "{config:?}");

    host.restart();
    assert_eq!(fetch_room(&host, &code, 1), expected);
    let rename = RoomAction::Rename { name: "Ann".to_owned() };
    assert_eq!(host.join(&code, 2).submit(100, rename), expected.number + 1);
}

#[test]
#[ignore = "needs the NATS server"]
fn a_format_2_stream_with_interleaved_rooms_is_migrated() {
    let server = Server::start("");
    let admin = Admin::connect(&server);
    admin.create_format_1_stream();
    admin.update(|config| config.description = Some("Raft Workshop rooms, format 2".to_owned()));
    let rooms =
        super::file_store::records_of(include_bytes!("fixtures/format-2-in-progress.rooms"));
    let (mut bases, mut sequence) = (vec![0; rooms.len()], 0);
    for nth in 0..rooms.iter().map(|(_, records)| records.len()).max().unwrap_or(0) {
        for ((code, records), base) in rooms.iter().zip(&mut bases) {
            let Some(record) = records.get(nth) else { continue };
            let kind = if nth == 0 { "snapshot" } else { "entries" };
            admin.publish(code, &format!("raft-workshop/2 {kind} {base}\n{record}"), false);
            sequence += 1;
            *base = sequence;
        }
    }
    let in_file =
        super::file_store::host_with_store(include_bytes!("fixtures/format-2-in-progress.rooms"));
    let mut host = Host::on_nats(&server.url());
    for _ in 0..2 {
        for (code, token) in [
            ("PPNKK2", "e008dfc7fb6bfd4f0cb65b8968ceb988"),
            ("68KNX8", "8a7079489d096fd0be2136f85b3a8ef6"),
        ] {
            let [migrated, expected] = [&host, &in_file]
                .map(|host| super::file_store::room_and_journal(host, code, token));
            assert_eq!(migrated, expected);
            let is_rewritten = || {
                admin.payloads(code).iter().all(|payload| payload.starts_with("raft-workshop/3 "))
            };
            eventually("the room is rewritten", || is_rewritten().then_some(()));
        }
        host.restart();
    }
}

#[test]
#[ignore = "needs the NATS server"]
fn a_stream_in_a_newer_format_is_rejected() {
    let server = Server::start("");
    let admin = Admin::connect(&server);
    admin.create_format_1_stream();
    admin.update(|config| config.description = Some("Raft Workshop rooms, format 4".to_owned()));
    expect![[r#"
        error: the NATS stream raft-workshop has format 4, but this version supports only up to 3; upgrade raft-workshop
    "#]].assert_eq(&startup_error(&["--nats", &server.url()]));
}

#[test]
#[ignore = "needs the NATS server"]
fn an_unreadable_room_is_set_aside_and_the_others_keep_working() {
    let server = Server::start("");
    let mut host = Host::on_nats(&server.url());
    let (mut presenter, healthy) = host.open_room();
    let mut victim = host.connect();
    victim.send(&ToHost::Open { version: room::PROTOCOL, token: token(9) });
    let damaged = victim.code();
    let admin = Admin::connect(&server);
    let entry =
        r#"{"format":3,"entry":{"number":1,"at_ms":0,"act":{"lock":true}},"id":1,"unknown":true}"#;
    admin.publish(&damaged, entry, false);
    victim.wait_for(|message| (*message == FromHost::Error(HostError::NoSuchRoom)).then_some(()));
    assert_eq!(presenter.submit(1, ask(1)), 1);

    host.restart();
    eventually("the room is reported", || host.process.log().contains(&damaged).then_some(()));
    assert_eq!(host.join(&healthy, 1).submit(2, ask(2)), 2);
    let mut page = host.connect();
    page.send(&enter(&damaged, 9));
    assert_eq!(page.receive(), Some(FromHost::Error(HostError::NoSuchRoom)));
    assert_eq!(admin.payloads(&damaged).len(), 2, "its records are preserved");
}

#[test]
#[ignore = "needs the NATS server"]
fn a_new_stream_has_limits_and_an_ended_room_leaves_no_names() {
    let server = Server::start("");
    let host = Host::on_nats(&server.url());
    let admin = Admin::connect(&server);
    let config = admin.info().config;
    assert!(config.max_bytes > 0 && !config.max_age.is_zero(), "{config:?}");
    let (mut presenter, code) = host.open_room();
    let mut guest = host.connect();
    guest.send(&enter_as(&code, token(2), "Zenobia"));
    guest.code();
    let has_name = || admin.payloads(&code).iter().any(|payload| payload.contains("Zenobia"));
    assert!(has_name());
    presenter.submit(1, RoomAction::End);
    drop((presenter, guest));
    eventually("the name is purged", || (!has_name()).then_some(()));
}

#[test]
#[ignore = "needs the NATS server"]
fn a_server_with_little_storage_is_usable() {
    let server = Server::configured("jetstream { store_dir: data, max_file_store: 50MB }");
    assert_eq!(Host::on_nats(&server.url()).open_room().0.submit(1, ask(1)), 1);
}

#[test]
#[ignore = "needs the NATS server"]
fn a_full_stream_is_reported_and_discards_nothing() {
    let server = Server::start("");
    let host = Host::on_nats(&server.url());
    let admin = Admin::connect(&server);
    let (mut presenter, _) = host.open_room();
    presenter.submit(1, ask(1));
    admin.update(|config| config.max_bytes = 10_000);
    presenter.send(&ToHost::Do { id: 2, action: large_edit(0) });
    while presenter.receive().is_some() {}
    assert_eq!(presenter.close_code, Some(4507));
    admin.update(|config| config.max_bytes = 1 << 20);
    assert_eq!(Member::presenter(&host).submit(&large_edit(0)), 2);
}
