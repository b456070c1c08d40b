//! Connects to NATS, and creates or migrates the stream.

use std::env;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, anyhow, ensure};
use async_nats::jetstream::context::{CreateStreamError, CreateStreamErrorKind};
use async_nats::jetstream::response::Response;
use async_nats::jetstream::stream::{Config, DiscardPolicy, Info, Stream};
use async_nats::jetstream::{Context, ErrorCode};
use async_nats::{Client, ConnectErrorKind, ConnectOptions, ServerAddr};
use percent_encoding::percent_decode_str;
use serde_json::{Value, json};
use tokio::time;

use super::ledger::FORMAT;
use crate::output::print_diagnostic;
use crate::serve::store::failure::is_stream_full;

const STREAM: &str = "raft-workshop";

/// The subject prefix of stored messages. The room's code follows it.
pub const ROOM_SUBJECTS: &str = "raft-workshop.rooms.";

/// The start of the stream's description. The format number follows it. NATS 2.9 has no other place
/// for stream metadata.
const DESCRIPTION: &str = "Raft Workshop rooms, format ";

const REPLICAS: usize = 3;

/// The age at which NATS deletes a message. This limit cleans up streams that no host maintains
/// anymore. It never affects a live room, because it is longer than the largest `--retention-hours` plus
/// the maximum age of a snapshot.
const MAX_AGE: Duration = Duration::from_secs(400 * 24 * 3_600);

/// The size at which the stream rejects new messages. The stream never discards old messages to
/// make space.
const MAX_BYTES: i64 = 1 << 30;

/// The smallest `max_payload` that a host accepts, which is the default of NATS. It fits any action,
/// and the snapshot of all but the largest rooms.
const MIN_PAYLOAD: usize = 1 << 20;

/// The time between pings. The client gives up on a NATS server after two unanswered pings.
const PING_INTERVAL: Duration = Duration::from_secs(3);

/// How long to wait at startup for a cluster to elect its leaders.
const STARTUP_TIMEOUT: Duration = Duration::from_secs(30);

const STARTUP_RETRY_DELAY: Duration = Duration::from_millis(250);

/// The explanation for a cluster in which NATS cannot place [`REPLICAS`] replicas.
const TOO_FEW_SERVERS: &str = "the NATS cluster has too few servers for three replicas; run either \
    one server without a cluster, or a cluster of at least three";

/// Connects to one of the comma-separated URLs. Unless they have credentials, it takes them from the environment
/// variables that the `nats` tool reads.
pub async fn connect(urls: &str) -> Result<Client> {
    // Errors must not quote the URLs, which may contain a password.
    let servers = urls.split(',').map(|url| url.trim().parse());
    let servers: Vec<ServerAddr> =
        servers.collect::<Result<_, _>>().context("invalid --nats URL")?;
    let mut options = ConnectOptions::new().name(STREAM).ping_interval(PING_INTERVAL);
    // async-nats parses credentials in a URL but does not use them.
    let decode = |text| percent_decode_str(text).decode_utf8_lossy().into_owned();
    let variable = |name| env::var(name).ok().filter(|value| !value.is_empty());
    let in_url = servers.iter().find_map(|server| Some((server.username()?, server.password())));
    let credentials = match in_url {
        Some((user, password)) => (Some(decode(user)), password.map(decode)),
        None => (variable("NATS_USER").or(variable("NATS_TOKEN")), variable("NATS_PASSWORD")),
    };
    options = match credentials {
        (Some(user), Some(password)) => options.user_and_password(user, password),
        (Some(token), None) => options.token(token),
        (None, _) => options,
    };
    options.connect(servers).await.map_err(|error| match error.kind() {
        ConnectErrorKind::AuthorizationViolation => anyhow!(
            "cannot connect to NATS: authorization failed; check NATS_USER and NATS_PASSWORD, or NATS_TOKEN"
        ),
        _ => anyhow!("cannot connect to NATS: {error}"),
    })
}

/// Checks that the server accepts large enough messages.
pub fn check_payload(client: &Client) -> Result<()> {
    let bytes = client.max_payload();
    ensure!(
        bytes >= MIN_PAYLOAD,
        "the NATS server has a max_payload of {bytes} bytes, but rooms need at least {MIN_PAYLOAD}; \
         set max_payload: 1MB in its configuration"
    );
    Ok(())
}

/// Opens the stream at startup, creating or migrating it if necessary.
pub async fn open_at_startup(jetstream: &Context) -> Result<Stream> {
    let start = Instant::now();
    let mut has_warned = false;
    let stream = loop {
        let result = get_or_create(jetstream).await;
        let is_starting = match &result {
            Ok(stream) => !has_leader(stream.cached_info()),
            Err(error) => is_transient(error),
        };
        if !is_starting || start.elapsed() > STARTUP_TIMEOUT {
            break result.map_err(describe_open_error)?;
        }
        // A cluster of two looks like a cluster of three whose last server is still starting, so
        // explain the problem now but keep trying.
        if !has_warned && result.as_ref().is_err_and(lacks_servers) {
            has_warned = true;
            let seconds = STARTUP_TIMEOUT.saturating_sub(start.elapsed()).as_secs_f64().round();
            print_diagnostic(format_args!(
                "warning: {TOO_FEW_SERVERS}; waiting up to {seconds} s for more servers"
            ));
        }
        time::sleep(STARTUP_RETRY_DELAY).await;
    };
    check(stream.cached_info())?;
    migrate(jetstream, stream.cached_info()).await;
    Ok(stream)
}

/// Opens the stream after a failure, recreating it if it was deleted.
pub async fn reopen(jetstream: &Context) -> Result<Stream> {
    get_or_create(jetstream).await.map_err(describe_open_error)
}

/// Checks that the stream is in a supported format and that its state is current.
pub fn check(info: &Info) -> Result<()> {
    let format = format_of(&info.config).unwrap_or(1);
    ensure!(
        format <= FORMAT,
        "the NATS stream {STREAM} has format {format}, but this version supports only up to \
         {FORMAT}; upgrade raft-workshop"
    );
    // Without a leader, any replica answers with its own, possibly stale, state.
    ensure!(has_leader(info), "the NATS stream {STREAM} has no leader");
    Ok(())
}

fn has_leader(info: &Info) -> bool {
    info.cluster.as_ref().is_none_or(|cluster| cluster.leader.is_some())
}

fn format_of(config: &Config) -> Option<u64> {
    config.description.as_ref()?.strip_prefix(DESCRIPTION)?.parse().ok()
}

/// Returns the stream, creating it with as many replicas and as much reserved space as NATS allows.
async fn get_or_create(jetstream: &Context) -> Result<Stream, CreateStreamError> {
    let mut config = Config {
        name: STREAM.to_owned(),
        description: Some(format!("{DESCRIPTION}{FORMAT}")),
        subjects: vec![format!("{ROOM_SUBJECTS}*")],
        num_replicas: REPLICAS,
        max_age: MAX_AGE,
        max_bytes: MAX_BYTES,
        discard: DiscardPolicy::New,
        ..Config::default()
    };
    loop {
        let result = jetstream.get_or_create_stream(config.clone()).await;
        let Err(CreateStreamErrorKind::JetStream(error)) = result.as_ref().map_err(|it| it.kind())
        else {
            return result;
        };
        if error.error_code() == ErrorCode::STREAM_REPLICAS_NOT_SUPPORTED && config.num_replicas > 1
        {
            config.num_replicas = 1;
        } else if is_insufficient_storage(&error) && config.max_bytes > 0 {
            // Remove the stream's size limit, so that the server's smaller limit applies.
            config.max_bytes = -1;
        } else {
            return result;
        }
    }
}

/// Returns whether the stream's size limit exceeds what the server or cluster can reserve.
fn is_insufficient_storage(error: &async_nats::jetstream::Error) -> bool {
    is_stream_full(error) || error.to_string().contains("insufficient storage")
}

/// Returns whether NATS found too few servers for the stream's replicas.
fn lacks_servers(error: &CreateStreamError) -> bool {
    matches!(error.kind(), CreateStreamErrorKind::JetStream(error)
        if error.error_code() == ErrorCode::CLUSTER_NO_PEERS)
}

fn is_transient(error: &CreateStreamError) -> bool {
    match error.kind() {
        CreateStreamErrorKind::TimedOut => true,
        CreateStreamErrorKind::JetStream(error) => [
            ErrorCode::CLUSTER_NOT_AVAILABLE,
            ErrorCode::CLUSTER_NO_PEERS,
            ErrorCode::INSUFFICIENT_RESOURCES,
            ErrorCode::STREAM_NAME_EXIST,
        ]
        .contains(&error.error_code()),
        _ => false,
    }
}

fn describe_open_error(error: CreateStreamError) -> anyhow::Error {
    let reason = match error.kind() {
        CreateStreamErrorKind::JetStreamUnavailable => {
            "JetStream is not enabled; start nats-server with --jetstream".to_owned()
        }
        CreateStreamErrorKind::TimedOut => {
            "the request timed out; check that a majority of the NATS servers is running".to_owned()
        }
        _ if lacks_servers(&error) => format!("{TOO_FEW_SERVERS} ({error})"),
        _ => error.to_string(),
    };
    anyhow!("cannot open the NATS stream {STREAM}: {reason}")
}

/// Adds the format number and retention limits to an earlier release's stream, keeping any limits that an
/// operator has set. The host works without these changes, so a failure is only logged.
async fn migrate(jetstream: &Context, Info { config, state, .. }: &Info) {
    if format_of(config) == Some(FORMAT) {
        return;
    }
    let max_age = if config.max_age.is_zero() { MAX_AGE } else { config.max_age };
    let description = format!("{DESCRIPTION}{FORMAT}");
    let format =
        json!({"description": description, "discard": "new", "max_age": max_age.as_nanos()});
    let mut steps = vec![("record the format of", format)];
    if config.max_bytes <= 0 {
        // A limit below the current size would delete messages.
        let doubled = i64::try_from(state.bytes.saturating_mul(2)).unwrap_or(i64::MAX);
        steps.push(("limit the size of", json!({"max_bytes": MAX_BYTES.max(doubled)})));
    }
    for (action, changes) in steps {
        if let Err(error) = update(jetstream, &changes).await {
            print_diagnostic(format_args!(
                "warning: cannot {action} the NATS stream {STREAM}: {error}"
            ));
        }
    }
}

/// Changes some fields of the stream's configuration. An update replaces all of them, so it edits the server's
/// JSON: [`Config`] would drop the fields that it does not know.
async fn update(jetstream: &Context, changes: &Value) -> Result<()> {
    let mut info = request(jetstream, "INFO", &json!({})).await?;
    let config = info["config"].as_object_mut().context("the reply has no configuration")?;
    config.extend(changes.as_object().cloned().unwrap_or_default());
    request(jetstream, "UPDATE", &info["config"]).await.map(drop)
}

async fn request(jetstream: &Context, operation: &str, body: &Value) -> Result<Value> {
    match jetstream.request(format!("STREAM.{operation}.{STREAM}"), body).await? {
        Response::Ok(reply) => Ok(reply),
        Response::Err { error } => Err(error.into()),
    }
}
