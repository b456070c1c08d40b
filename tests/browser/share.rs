//! Tests sharing a run (a recorded simulation) as a link, QR code, script or file.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use app_state::AppState;
use cluster::Node;
use layout::qr::Code;

use crate::catalog::{pattern, t};
use crate::engines::{Engine, scenarios};
use crate::page::{Page, State};

/// Runs the cluster until messages are in flight.
fn run_until_busy(page: &Page) {
    page.wait_for_leader();
    page.press(&["r"]);
    page.wait_until("messages are in flight", |state| state.messages.len() > 2);
}

/// Opens the share panel, which pauses playback. Returns the state and the link's fragment.
pub fn share(page: &Page) -> (State, String) {
    page.press(&["u"]);
    let state = page.wait_until("playback is paused", |state| !state.playing);
    (state, link_fragment(page))
}

/// Returns the fragment of the link in the open share panel.
pub fn link_fragment(page: &Page) -> String {
    let link = link(page);
    let fragment = link.find('#').map(|at| link[at..].to_owned());
    fragment.unwrap_or_else(|| panic!("{link} has no fragment"))
}

/// A role that a server had in a term.
#[derive(PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct RoleRecord {
    pub server: String,
    pub role: &'static str,
    pub term: u64,
}

/// Returns every role that any server has had so far. It replays the page's run from its link, so
/// the result does not depend on which frames were rendered.
pub fn role_history(page: &Page) -> BTreeSet<RoleRecord> {
    let (_, fragment) = share(page);
    page.press(&["Escape"]);
    let run = share::link::open(&fragment).expect("the link opens").saved.run;
    let mut history = BTreeSet::new();
    let replayed = run.play(|cluster, _| {
        history.extend(cluster.nodes().iter().filter_map(Node::server).map(|server| RoleRecord {
            server: server.id().to_string(),
            role: server.role().kind().name(),
            term: server.current_term(),
        }));
    });
    replayed.expect("the run replays");
    history
}

/// Returns the link shown in the panel.
fn link(page: &Page) -> String {
    let field = page.find("textbox", t!("share-link"));
    field.property("value").as_str().unwrap_or_default().to_owned()
}

/// Creates an empty directory for one test.
fn empty_dir(name: &str) -> PathBuf {
    let dir = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    // Remove any files from an earlier test run.
    let _ = fs::remove_dir_all(&dir);
    fs::create_dir_all(&dir).expect("the directory is writable");
    dir
}

fn write(name: &str, text: &[u8]) -> PathBuf {
    let path = empty_dir(name).join(format!("{name}.json"));
    fs::write(&path, text).expect("the file is writable");
    path
}

/// Saves the run through the panel. Returns the state and the file's path.
fn save(page: &Page, name: &str) -> (State, PathBuf) {
    let dir = empty_dir(name);
    page.set_download_dir(&dir);
    let (state, _) = share(page);
    page.click(t!("share-save"));
    let path = page.wait("the file is saved", |_| {
        let files = fs::read_dir(&dir).ok()?.filter_map(Result::ok);
        files.map(|file| file.path()).find(|path| path.extension().is_some_and(|it| it == "json"))
    });
    (state, path)
}

/// Drags and drops a file onto the page.
pub(crate) fn drop_file(page: &Page, text: &str) {
    page.script::<()>(
        "const data = new DataTransfer();
         data.items.add(new File([arguments[0]], 'run.json'));
         window.dropped = (kind) => document.querySelector('main').dispatchEvent(
             new DragEvent(kind, { dataTransfer: data, bubbles: true, cancelable: true }));
         dropped('dragover');",
        &[text.into()],
    );
    page.wait_until("the drop target appears", |_| {
        page.script("return !!document.querySelector('.drop-here');", &[])
    });
    page.script::<()>("dropped('drop');", &[]);
}

#[test]
fn a_link_restores_the_view_and_mode() {
    let page = Page::open("seed=42&speed=20");
    page.wait_for_leader();
    page.press(&["h", "r"]);
    let held = page.state();
    assert_eq!((held.mode.as_str(), held.playing), ("hold", false));
    assert!(!held.messages.is_empty());
    for view in [t!("view-logs"), t!("view-diagram"), t!("view-cluster")] {
        page.select_view(view);
        let (state, fragment) = share(&page);
        page.go_to(&fragment);
        assert!(page.is_view_selected(view), "{view}");
        assert_eq!(page.state(), state, "{view}");
        page.select_view(t!("view-cluster"));
        assert_eq!(page.state(), held, "{view}");
    }
}

#[test]
fn an_invalid_link_is_reported_and_a_fresh_cluster_starts() {
    let page = Page::open("speed=5#%00<b>");
    let (status, sentence) = (page.status(), pattern!("link-not-a-link"));
    assert!(pattern!("notice-link", sentence = sentence).matches(&status), "{status}");
    page.wait_until("a fresh cluster plays", |state| state.playing && state.events > 0);
}

#[test]
fn changing_the_fragment_opens_the_link() {
    let page = Page::open("seed=42&speed=5");
    run_until_busy(&page);
    let (state, fragment) = share(&page);
    let set_fragment = |fragment: &str| {
        page.script::<()>("location.hash = arguments[0];", &[fragment.into()]);
    };
    page.go_to("?seed=7&servers=3&speed=5");
    set_fragment(&fragment);
    page.wait_until("the run is open", |now| *now == state);
    set_fragment("#r1.nonsense");
    page.wait_until("the invalid link is reported", |_| {
        pattern!("notice-link").matches(&page.status())
    });
    assert_eq!(page.state(), state, "the run must not change");
    page.press_chord(&["Control", "z"]);
    page.wait_until("the previous run is back", |now| now.servers.len() == 3);
}

#[test]
fn a_link_is_shown_as_a_qr_code() {
    let page = Page::open("seed=42&speed=5");
    run_until_busy(&page);
    share(&page);
    page.click(t!("share-qr"));
    let code = page.find("dialog", t!("share-qr"));
    code.inside().find("image", t!("share-qr-label"));
    let drawn: String = page
        .script("return document.querySelector('[role=dialog] svg path').getAttribute('d');", &[]);
    // `tests/components` checks that an independent decoder can read the code.
    assert_eq!(drawn, Code::new(&link(&page)).expect("the link fits in a QR code").path);
    page.click(t!("share-qr-close"));
    page.state();
    assert!(!page.has("dialog", ""));
}

#[test]
fn copy_buttons_write_to_the_clipboard() {
    let page = Page::open("seed=42&speed=5");
    page.grant_clipboard();
    run_until_busy(&page);
    share(&page);
    let panel = page.find("region", t!("share-title")).inside();
    let copied = |button: &str| -> String {
        page.script::<()>("await navigator.clipboard.writeText('nothing');", &[]);
        page.click(button);
        page.wait_until("the message appears", |_| {
            panel.find("status", "").text() == t!("share-copied")
        });
        page.script("return navigator.clipboard.readText();", &[])
    };
    assert_eq!(copied(t!("share-copy")), link(&page));
    let frame = copied(t!("share-copy-frame"));
    assert!(
        frame.starts_with("<iframe src=\"")
            && frame.contains("?embed&amp;play&amp;lang=en&amp;theme=light&amp;speed=5#r3."),
        "{frame}"
    );
    page.find("switch", t!("share-start-paused")).click();
    page.wait_until("the copied code is out of date", |_| {
        !page.body().contains(t!("share-copied"))
    });
    let text = copied(t!("share-copy-script"));
    script::parse(&text).unwrap_or_else(|error| panic!("{error}: {text}"));
}

#[test]
fn a_clipboard_error_is_reported() {
    let page = Page::open("seed=42&speed=5");
    run_until_busy(&page);
    share(&page);
    page.script::<()>(
        "navigator.clipboard.writeText = () => Promise.reject(new Error('forbidden'));
         document.execCommand = () => false;",
        &[],
    );
    page.click(t!("share-copy"));
    let status = page.find("region", t!("share-title")).inside().find("status", "");
    page.wait_until("the message appears", |_| pattern!("share-not-copied").is_in(&status.text()));
    assert_eq!(page.find("textbox", t!("share-text-to-copy")).property("value"), link(&page));
}

#[test]
fn a_link_to_this_computer_has_a_warning() {
    let page = Page::open("seed=42&speed=5");
    share(&page);
    page.until("the warning appears", |page| page.body().contains(t!("share-loopback")));
}

#[test]
fn a_link_uses_the_public_address_of_the_host() {
    scenarios::a_shared_link(Engine::Chromium);
}

#[test]
fn a_pasted_script_is_played() {
    let page = Page::open("seed=42&speed=5");
    run_until_busy(&page);
    share(&page);
    page.find("summary", t!("share-paste")).click();
    let field = page.find("textbox", t!("share-script"));
    let before = page.state();
    field.type_text("cluster 3\nuntill leader");
    page.click(t!("share-play"));
    let panel = page.find("region", t!("share-title")).inside();
    let alert = panel.find("alert", "").text();
    assert!(pattern!("notice-script", line = 2).matches(&alert.replace('?', ".")), "{alert}");
    assert_eq!(page.state(), before);
    assert_eq!(page.texts(".script-line"), ["untill leader"]);

    page.press(&["Escape"]);
    page.reload();
    share(&page);
    let field = page.find("textbox", t!("share-script"));
    assert_eq!(field.property("value"), "cluster 3\nuntill leader");
    field.clear();
    field.type_text("cluster 3\nuntil leader\nrequest \"x\"");
    page.click(t!("share-play"));
    let bar = page.find("region", t!("script-title"));
    assert!(bar.text().contains("until leader"), "{}", bar.text());
    let fresh = page.state();
    assert_eq!((fresh.servers.len(), fresh.events, fresh.playing), (3, 0, false));
    page.click("Step");
    page.wait_until("there is a leader", |state| state.leader().is_some());
    assert!(page.find("region", t!("script-title")).text().contains("request \"x\""));
}

#[test]
fn an_opened_script_replaces_the_draft_without_losing_it() {
    let script = "cluster 3\nuntil leader\n";
    let file = concat!(env!("CARGO_TARGET_TMPDIR"), "/newer-than-draft.raft");
    std::fs::write(file, script).expect("the directory is writable");
    let page = Page::open("seed=42&speed=1000");
    let field = || page.find("textbox", t!("share-script"));
    share(&page);
    page.find("summary", t!("share-paste")).click();
    field().type_text("x");
    page.file_input().type_text(file);
    page.wait_until("the script is loaded", |state| state.servers.len() == 3);
    page.reload();
    share(&page);
    assert_eq!(field().property("value"), script);
    field().type_text("heal");
    page.reload();
    share(&page);
    page.click(t!("share-draft"));
    assert_eq!(field().property("value"), "x");
}

#[test]
fn a_saved_run_can_be_opened_or_dropped_on_the_page() {
    let page = Page::open("seed=42&speed=5");
    run_until_busy(&page);
    let (state, path) = save(&page, "saved-and-opened");
    let json = fs::read(&path).expect("the file is readable");
    let opened = share::file::open(&json).unwrap_or_else(|error| panic!("{error}"));
    let session = AppState::opened(&opened).expect("the run can be replayed");
    assert_eq!((session.cluster().steps(), session.cluster().now()), (state.events, state.time_us));

    page.go_to("?seed=7&servers=3&speed=5");
    page.press(&["u"]);
    page.file_input().type_text(&path.to_string_lossy());
    page.wait_until("the run is open", |now| *now == state);

    let json = fs::read_to_string(&path).expect("the file is readable");
    page.go_to("?seed=7&servers=3&speed=5");
    drop_file(&page, &json);
    page.wait_until("the run is open", |now| *now == state);
    drop_file(&page, "cluster 4\nuntil leader");
    page.wait_until("the dropped script is open", |now| now.servers.len() == 4);
    page.find("region", t!("script-title"));
}

#[test]
fn an_invalid_file_is_reported() {
    let page = Page::open("seed=42&speed=5");
    run_until_busy(&page);
    // Pause first, so that closing the panel does not resume the run.
    page.press(&["Space"]);
    let (state, _) = share(&page);
    let file_error = || Some(page.status()).filter(|it| pattern!("notice-file").matches(it));
    for (name, text, reason) in [
        ("later", &b"{\"format\": \"raft-workshop-run\", \"version\": 9}"[..], ""),
        ("picture", b"\x89PNG\r\n\x1a\n\0\0", t!("file-no-text")),
    ] {
        let path = write(name, text);
        page.file_input().type_text(&path.to_string_lossy());
        page.wait_until("the error is reported", |_| {
            file_error().is_some_and(|it| it.contains(reason))
        });
        assert_eq!(page.state(), state);
        drop_file(&page, "{\"y\": 1}");
        page.wait_until("the error names the file", |_| {
            file_error().is_some_and(|it| it.contains("run.json"))
        });
        page.press(&["Escape", "u"]);
        assert_eq!(page.status(), "");
    }
}

#[test]
fn a_run_from_the_first_release_opens_with_a_warning() {
    let fixtures = include_str!("../../crates/share/tests/fixtures/rules-1/saved.jsonl");
    let first = fixtures.lines().next().expect("there is a fixture");
    let saved: serde_json::Value = serde_json::from_str(first).expect("the fixture is JSON");
    let form = |name: &str| saved[name].as_str().expect("the fixture has every form").to_owned();
    let warns = |page: &Page| {
        page.wait_until("the run opens with a warning", |state| {
            state.servers.len() == 3 && page.status().contains(t!("replay-earlier-rules"))
        });
    };
    let page = Page::open("seed=42&speed=5");
    drop_file(&page, &form("file"));
    warns(&page);

    page.go_to(&format!("?speed=5{}", form("link")));
    warns(&page);

    // Stop the page's own autosave from replacing the old session as it unloads.
    page.go_to("?seed=42&speed=5");
    page.script::<()>(
        "sessionStorage.setItem('raft-workshop-session', arguments[0]);
         Storage.prototype.setItem = () => {};",
        &[form("storage").into()],
    );
    page.reload();
    warns(&page);
}

#[test]
fn leases_without_leader_stickiness_are_flagged_as_unsafe() {
    let page = Page::open("seed=42&speed=5");
    drop_file(&page, "cluster 3\nset lease on\nset leader-stickiness off\nuntil leader");
    page.wait_until("the banner appears", |_| page.body().contains(t!("banner-unsafe-lease")));
}
