//! Localized messages for rejected commands, invalid values, invalid settings and safety
//! violations. This module also has the names and descriptions of Raft's rules and safety
//! properties.

use cluster::{
    MAX_CLIENTS, MAX_ENVELOPES, MAX_EVENTS_PER_RUN, MAX_INDEX, MAX_LATENCY_US, MAX_LOG_ENTRIES,
    MAX_TERM, MAX_TIME_US, Property, Rejection, SettingsError, Violation,
};
use raft::{
    BreakableRule, ChangeRejection, ConfigError, MAX_SERVERS, MAX_TIMER_US, MAX_VALUE_BYTES,
    MIN_PERIOD_US, Micros, ServerId, TransferRejection, ValueError,
};
use text::{Key, Texts, key};

use crate::format::{index_and_term, servers};

const US_PER_S: Micros = 1_000_000;
const US_PER_HOUR: Micros = 3_600 * US_PER_S;

/// Explains in one sentence why a command was rejected or a button is disabled.
#[must_use]
#[expect(clippy::too_many_lines, reason = "one arm per variant")]
pub fn rejection(texts: &Texts, rejection: &Rejection) -> String {
    match *rejection {
        Rejection::Settings(error) => settings_error(texts, error),
        Rejection::NoSuchServer(server) => {
            texts.with(key!("rejection-no-such-server"), &[("server", server.into())])
        }
        Rejection::NoSuchEnvelope(envelope) => {
            texts.with(key!("rejection-no-such-message"), &[("message", text::Arg::of(envelope))])
        }
        Rejection::Stopped(violated) => texts
            .with(key!("rejection-stopped"), &[("property", property(texts, violated).0.into())]),
        Rejection::AlreadyRunning => texts.get(key!("rejection-already-running")),
        Rejection::IsCrashed(server) => {
            texts.with(key!("rejection-is-crashed"), &[("server", server.into())])
        }
        Rejection::IsNotCrashed(server) => {
            texts.with(key!("rejection-is-not-crashed"), &[("server", server.into())])
        }
        Rejection::IsPaused(server) => {
            texts.with(key!("rejection-is-paused"), &[("server", server.into())])
        }
        Rejection::IsNotPaused(server) => {
            texts.with(key!("rejection-is-not-paused"), &[("server", server.into())])
        }
        Rejection::IsLeader(server) => {
            texts.with(key!("rejection-is-leader"), &[("server", server.into())])
        }
        Rejection::IsNotLeader(server) => {
            texts.with(key!("rejection-is-not-leader"), &[("server", server.into())])
        }
        Rejection::NoLeader => texts.get(key!("rejection-no-leader")),
        Rejection::ReceiverPaused(envelope, server) => texts.with(
            key!("rejection-receiver-paused"),
            &[("message", text::Arg::of(envelope)), ("server", server.into())],
        ),
        Rejection::HeldBack(envelope) => {
            texts.with(key!("rejection-held-back"), &[("message", text::Arg::of(envelope))])
        }
        Rejection::TooManyEnvelopes => {
            texts.with(key!("rejection-too-many-messages"), &[("most", MAX_ENVELOPES.into())])
        }
        Rejection::LogFull(server) => texts.with(
            key!("rejection-log-full"),
            &[("server", server.into()), ("most", MAX_LOG_ENTRIES.into())],
        ),
        Rejection::TermTooHigh => {
            texts.with(key!("rejection-term-too-high"), &[("most", MAX_TERM.into())])
        }
        Rejection::IndexTooHigh => {
            texts.with(key!("rejection-index-too-high"), &[("most", MAX_INDEX.into())])
        }
        Rejection::ImpossibleState => texts.get(key!("rejection-impossible-state")),
        Rejection::TimerTooLong => texts
            .with(key!("rejection-timer-too-long"), &[("most", (MAX_TIMER_US / US_PER_S).into())]),
        Rejection::TimeInPast => texts.get(key!("rejection-time-only-forward")),
        Rejection::TimeTooLong => texts
            .with(key!("rejection-time-too-long"), &[("most", (MAX_TIME_US / US_PER_HOUR).into())]),
        Rejection::TooManyEvents => {
            texts.with(key!("rejection-too-many-events"), &[("most", MAX_EVENTS_PER_RUN.into())])
        }
        Rejection::NothingCanHappen => texts.get(key!("rejection-nothing-can-happen")),
        Rejection::NothingToHeal => texts.get(key!("rejection-nothing-to-heal")),
        Rejection::OneSideOnly => texts.get(key!("rejection-one-side-only")),
        Rejection::OnTwoSides(server) => {
            texts.with(key!("rejection-on-two-sides"), &[("server", server.into())])
        }
        Rejection::AlreadyCut => texts.get(key!("rejection-already-cut")),
        Rejection::IsNotCut => texts.get(key!("rejection-is-not-cut")),
        Rejection::SplitVoteAlone => texts.get(key!("rejection-split-vote-alone")),
        Rejection::SplitVoteNoMajority => texts.get(key!("rejection-split-vote-no-majority")),
        Rejection::SplitVoteNoCandidate => texts.get(key!("rejection-split-vote-no-candidate")),
        Rejection::SplitVotePreVote => texts.get(key!("rejection-split-vote-pre-vote")),
        Rejection::SplitVoteInProgress => texts.get(key!("rejection-split-vote-in-progress")),
        Rejection::NotAVoter(server) => {
            texts.with(key!("rejection-not-a-voter"), &[("server", server.into())])
        }
        Rejection::Change(rejection) => membership_change_rejection(texts, rejection),
        Rejection::NextServer(server) => {
            texts.with(key!("rejection-next-server"), &[("server", server.into())])
        }
        Rejection::Transfer(server, rejection) => transfer_rejection(texts, server, rejection),
        Rejection::NothingToCompact(server) => {
            texts.with(key!("rejection-nothing-to-compact"), &[("server", server.into())])
        }
        Rejection::NoConfiguration(server) => {
            texts.with(key!("rejection-no-configuration"), &[("server", server.into())])
        }
        Rejection::IsBroken(rule) => texts
            .with(key!("rejection-already-disabled"), &[("rule", rule_name(texts, rule).into())]),
        Rejection::IsNotBroken(rule) => {
            texts.with(key!("rejection-not-disabled"), &[("rule", rule_name(texts, rule).into())])
        }
        Rejection::TooManyClients => {
            texts.with(key!("rejection-too-many-clients"), &[("most", MAX_CLIENTS.into())])
        }
        Rejection::NotWriting(server) => {
            texts.with(key!("rejection-not-writing"), &[("server", server.into())])
        }
        Rejection::WillFailToWrite(server) => {
            texts.with(key!("rejection-will-fail-to-write"), &[("server", server.into())])
        }
        Rejection::DiskLies(server) => {
            texts.with(key!("rejection-disk-lies"), &[("server", server.into())])
        }
    }
}

fn membership_change_rejection(texts: &Texts, rejection: ChangeRejection) -> String {
    match rejection {
        ChangeRejection::NotLeader => texts.get(key!("rejection-change-not-leader")),
        ChangeRejection::NoMembers => texts.get(key!("rejection-change-no-members")),
        ChangeRejection::NoChange => texts.get(key!("rejection-change-no-change")),
        ChangeRejection::CatchingUp(learners) => {
            let learners = servers(texts, learners).into();
            texts.with(key!("rejection-change-catching-up"), &[("servers", learners)])
        }
        ChangeRejection::AlreadyVoter(server) => {
            texts.with(key!("rejection-learner-votes"), &[("server", server.into())])
        }
        ChangeRejection::NotVoter(server) => {
            texts.with(key!("rejection-learner-no-vote"), &[("server", server.into())])
        }
        ChangeRejection::NotLearner(server) => {
            texts.with(key!("rejection-no-learner"), &[("server", server.into())])
        }
        ChangeRejection::NotCommitted(_) => texts.get(key!("rejection-change-not-committed")),
        ChangeRejection::SeveralServers(changed) => {
            let changed = servers(texts, changed).into();
            texts.with(key!("rejection-change-several"), &[("servers", changed)])
        }
        ChangeRejection::NothingCommitted(term) => {
            texts.with(key!("rejection-change-nothing-committed"), &[("term", term.into())])
        }
        ChangeRejection::TransferInProgress(target) => {
            texts.with(key!("rejection-change-during-transfer"), &[("target", target.into())])
        }
    }
}

fn transfer_rejection(texts: &Texts, server: ServerId, rejection: TransferRejection) -> String {
    match rejection {
        TransferRejection::NotLeader => {
            texts.with(key!("rejection-transfer-not-leader"), &[("server", server.into())])
        }
        TransferRejection::ToSelf => {
            texts.with(key!("rejection-transfer-to-itself"), &[("server", server.into())])
        }
        TransferRejection::NotAVoter(target) => {
            texts.with(key!("rejection-transfer-not-a-voter"), &[("target", target.into())])
        }
        TransferRejection::InProgress(target) => texts.with(
            key!("rejection-transfer-in-progress"),
            &[("server", server.into()), ("target", target.into())],
        ),
    }
}

/// Returns the name of a rule that can be disabled.
#[must_use]
pub fn rule_name(texts: &Texts, rule: BreakableRule) -> String {
    texts.get(rule_keys(rule).0)
}

/// Returns two sentences about a rule: what it requires, and what servers do while it is disabled.
#[must_use]
pub fn rule_sentences(texts: &Texts, rule: BreakableRule) -> (String, String) {
    let (_, requirement, instead) = rule_keys(rule);
    (texts.get(requirement), texts.get(instead))
}

/// Returns the catalog keys for a rule's name, for what it requires, and for what servers do
/// while it is disabled.
fn rule_keys(rule: BreakableRule) -> (Key, Key, Key) {
    match rule {
        BreakableRule::VoteOnce => (
            key!("rule-vote-once"),
            key!("rule-statement-vote-once"),
            key!("rule-disabled-vote-once"),
        ),
        BreakableRule::PersistVote => (
            key!("rule-persist-vote"),
            key!("rule-statement-persist-vote"),
            key!("rule-disabled-persist-vote"),
        ),
        BreakableRule::UpToDateCheck => (
            key!("rule-up-to-date"),
            key!("rule-statement-up-to-date"),
            key!("rule-disabled-up-to-date"),
        ),
        BreakableRule::CurrentTermCommit => (
            key!("rule-current-term"),
            key!("rule-statement-current-term"),
            key!("rule-disabled-current-term"),
        ),
        BreakableRule::LogMatchingCheck => (
            key!("rule-log-matching"),
            key!("rule-statement-log-matching"),
            key!("rule-disabled-log-matching"),
        ),
        BreakableRule::TruncateOnlyOnConflict => {
            (key!("rule-truncate"), key!("rule-statement-truncate"), key!("rule-disabled-truncate"))
        }
        BreakableRule::RandomTimeouts => (
            key!("rule-random-timeouts"),
            key!("rule-statement-random-timeouts"),
            key!("rule-disabled-random-timeouts"),
        ),
        BreakableRule::Majority => {
            (key!("rule-majority"), key!("rule-statement-majority"), key!("rule-disabled-majority"))
        }
        BreakableRule::StepDownOnNewerTerm => (
            key!("rule-step-down"),
            key!("rule-statement-step-down"),
            key!("rule-disabled-step-down"),
        ),
        BreakableRule::JointConsensus => {
            (key!("rule-joint"), key!("rule-statement-joint"), key!("rule-disabled-joint"))
        }
        BreakableRule::SessionDedup => {
            (key!("rule-dedup"), key!("rule-statement-dedup"), key!("rule-disabled-dedup"))
        }
        BreakableRule::ReadConfirmation => (
            key!("rule-read-confirmation"),
            key!("rule-statement-read-confirmation"),
            key!("rule-disabled-read-confirmation"),
        ),
        BreakableRule::CommitBeforeRead => (
            key!("rule-commit-before-read"),
            key!("rule-statement-commit-before-read"),
            key!("rule-disabled-commit-before-read"),
        ),
        BreakableRule::PersistLog => (
            key!("rule-persist-log"),
            key!("rule-statement-persist-log"),
            key!("rule-disabled-persist-log"),
        ),
        BreakableRule::CommitBeforeChange => (
            key!("rule-commit-before-change"),
            key!("rule-statement-commit-before-change"),
            key!("rule-disabled-commit-before-change"),
        ),
    }
}

/// Explains in one sentence why a string is not a valid value for a client request.
#[must_use]
pub fn value_error(texts: &Texts, error: ValueError) -> String {
    match error {
        ValueError::Empty => texts.get(key!("value-empty")),
        ValueError::TooLong => {
            texts.with(key!("value-too-long"), &[("most", MAX_VALUE_BYTES.into())])
        }
        ValueError::Forbidden(character) => {
            texts.with(key!("value-forbidden"), &[("character", character.to_string().into())])
        }
        ValueError::Reserved => texts.get(key!("value-reserved")),
    }
}

/// Explains in one sentence why the settings are invalid.
#[must_use]
pub fn settings_error(texts: &Texts, error: SettingsError) -> String {
    match error {
        SettingsError::Servers => {
            texts.with(key!("rejection-settings-servers"), &[("most", MAX_SERVERS.into())])
        }
        SettingsError::LatencyReversed => texts.get(key!("rejection-settings-latency-reversed")),
        SettingsError::LatencyRange => {
            let max = (MAX_LATENCY_US / US_PER_S).into();
            texts.with(key!("rejection-settings-latency-range"), &[("most", max)])
        }
        SettingsError::Percent => texts.get(key!("rejection-settings-percent")),
        SettingsError::ClockRange => texts.get(key!("rejection-settings-clock-range")),
        SettingsError::ClientRetryRange => {
            let min = (MIN_PERIOD_US / 1_000).into();
            let range = [("least", min), ("most", (MAX_TIMER_US / US_PER_S).into())];
            texts.with(key!("rejection-settings-client-retry-range"), &range)
        }
        SettingsError::DiskRange => {
            let max = (MAX_LATENCY_US / US_PER_S).into();
            texts.with(key!("rejection-settings-disk-range"), &[("most", max)])
        }
        SettingsError::Raft(error) => config_error(texts, error),
    }
}

fn config_error(texts: &Texts, error: ConfigError) -> String {
    let range =
        [("least", (MIN_PERIOD_US / 1_000).into()), ("most", (MAX_TIMER_US / US_PER_S).into())];
    match error {
        ConfigError::ElectionTimeoutReversed => {
            texts.get(key!("rejection-settings-election-timeout-reversed"))
        }
        ConfigError::ElectionTimeoutRange => {
            texts.with(key!("rejection-settings-election-timeout-range"), &range)
        }
        ConfigError::HeartbeatRange => {
            texts.with(key!("rejection-settings-heartbeat-range"), &range)
        }
        ConfigError::RetryRange => texts.with(key!("rejection-settings-retry-range"), &range),
        ConfigError::NoEntries => texts.get(key!("rejection-settings-no-entries")),
        ConfigError::PipelineRange => {
            let max = [("most", raft::MAX_PIPELINE.into())];
            texts.with(key!("rejection-settings-pipeline"), &max)
        }
        ConfigError::NothingToSnapshot => texts.get(key!("rejection-settings-nothing-to-snapshot")),
        ConfigError::EmptyChunk => texts.get(key!("rejection-settings-empty-chunk")),
    }
}

/// Describes a safety violation in one sentence that names the servers, indexes and terms.
#[must_use]
pub fn violation(texts: &Texts, violation: &Violation) -> String {
    match *violation {
        Violation::TwoLeaders { term, first, second } => texts.with(
            key!("violation-two-leaders"),
            &[("term", term.into()), ("first", first.into()), ("second", second.into())],
        ),
        Violation::LeaderRewrote { leader, term, index } => texts.with(
            key!("violation-leader-rewrote"),
            &[("leader", leader.into()), ("term", term.into()), ("index", index.into())],
        ),
        Violation::LogsDiffer { first, second, id } => texts.with(
            key!("violation-logs-differ"),
            &[
                ("first", first.into()),
                ("second", second.into()),
                ("id", index_and_term(texts, id)),
            ],
        ),
        Violation::LeaderLacks { leader, term, id, committed_in } => texts.with(
            key!("violation-leader-lacks"),
            &[
                ("leader", leader.into()),
                ("term", term.into()),
                ("id", index_and_term(texts, id)),
                ("committed", committed_in.into()),
            ],
        ),
        Violation::AppliedDifferently { first, second, index, first_term, second_term } => texts
            .with(
                key!("violation-applied-differently"),
                &[
                    ("first", first.into()),
                    ("second", second.into()),
                    ("index", index.into()),
                    ("firstterm", first_term.into()),
                    ("secondterm", second_term.into()),
                ],
            ),
        Violation::AppliedTwice { server, session, first, second } => texts.with(
            key!("violation-applied-twice"),
            &[
                ("server", server.into()),
                ("session", session.to_string().into()),
                ("first", first.into()),
                ("second", second.into()),
            ],
        ),
        Violation::StaleRead { answer, known, lacking } => texts.with(
            key!("violation-stale-read"),
            &[
                ("server", answer.server.into()),
                ("value", lacking.to_string().into()),
                ("how", if known.is_read { "read" } else { "write" }.into()),
                ("other", known.server.into()),
            ],
        ),
    }
}

/// Returns a safety property's short name and its definition. The definition cites the paper.
#[must_use]
pub fn property(texts: &Texts, property: Property) -> (String, String) {
    let (name, sentence) = match property {
        Property::ElectionSafety => {
            (key!("property-label-election-safety"), key!("property-election-safety"))
        }
        Property::LeaderAppendOnly => {
            (key!("property-label-leader-append-only"), key!("property-leader-append-only"))
        }
        Property::LogMatching => {
            (key!("property-label-log-matching"), key!("property-log-matching"))
        }
        Property::LeaderCompleteness => {
            (key!("property-label-leader-completeness"), key!("property-leader-completeness"))
        }
        Property::StateMachineSafety => {
            (key!("property-label-state-machine-safety"), key!("property-state-machine-safety"))
        }
        Property::ExactlyOnce => {
            (key!("property-label-exactly-once"), key!("property-exactly-once"))
        }
        Property::Linearizability => {
            (key!("property-label-linearizability"), key!("property-linearizability"))
        }
    };
    (texts.get(name), texts.get(sentence))
}
