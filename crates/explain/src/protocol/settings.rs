//! Describes a change of the settings.

use cluster::{Cluster, SettingsChange};
use script::switches::{Switch, Unit};
use script::{Honesty, Setting};
use text::{Arg, Key, key};

use super::timing::range;
use crate::context::narrator::Narrator;
use crate::format::{ms, servers};

/// Names what has changed, and nothing else. A change that a single control can make has a sentence of
/// its own, and any other is listed in script syntax.
pub(super) fn describe(narrator: &Narrator<'_>, change: &SettingsChange) -> String {
    let changed = Setting::describing(change);
    let own_sentence = match changed[..] {
        [] => Some((key!("event-set-nothing"), Vec::new())),
        [only] => switch_sentence(narrator, change).or_else(|| sentence(narrator, only)),
        _ => None,
    };
    let (key, args) = own_sentence.unwrap_or_else(|| {
        let listed: Vec<String> = changed.iter().map(Setting::to_string).collect();
        (key!("event-set"), vec![("settings", listed.join(", ").into())])
    });
    narrator.texts.with(key, &args)
}

type Sentence = (Key, Vec<(&'static str, Arg)>);

fn sentence(narrator: &Narrator<'_>, setting: Setting) -> Option<Sentence> {
    let texts = narrator.texts;
    let of_value = |key, value| (key, vec![("value", value)]);
    Some(match setting {
        Setting::ElectionTimeout(min, max) => {
            of_value(key!("timing-set-timeout"), range(texts, (min, max)))
        }
        Setting::Heartbeat(interval) => of_value(key!("timing-set-heartbeat"), ms(texts, interval)),
        Setting::Latency(min, max) => {
            of_value(key!("timing-set-latency"), range(texts, (min, max)))
        }
        Setting::Loss(percent) => of_value(key!("timing-set-loss"), u64::from(percent).into()),
        Setting::LatencyOf(server, None) => {
            (key!("timing-reset-server-latency"), vec![("server", server.into())])
        }
        Setting::LatencyOf(server, Some(latency)) => {
            let needs_followers =
                |before: &Cluster| before.leader() == Some(server) && before.members().len() > 1;
            let key = match narrator.before.is_some_and(needs_followers) {
                true => key!("timing-set-leader-latency"),
                false => key!("timing-set-server-latency"),
            };
            (key, vec![("server", server.into()), ("value", range(texts, latency))])
        }
        Setting::Clock(rates) if rates.iter().count() == 1 => {
            let (server, percent) = rates.iter().next()?;
            let key = match percent {
                0 => key!("timing-reset-clock"),
                1.. => key!("timing-set-fast-clock"),
                _ => key!("timing-set-slow-clock"),
            };
            (
                key,
                vec![
                    ("server", server.into()),
                    ("percent", u64::from(percent.unsigned_abs()).into()),
                ],
            )
        }
        Setting::DiskOf(owners, honesty) => {
            let key = match honesty {
                Honesty::Lies => key!("event-disk-lies"),
                Honesty::Honest => key!("event-disk-honest"),
            };
            (key, vec![("servers", servers(texts, owners).into())])
        }
        _ => return None,
    })
}

/// Describes a change to one switch in the settings panel. Returns `None` for any other change.
fn switch_sentence(
    narrator: &Narrator<'_>,
    SettingsChange { before, after }: &SettingsChange,
) -> Option<Sentence> {
    let switch =
        Switch::ALL.into_iter().find(|switch| switch.with_value_of(before, after) == *after)?;
    let key = match (switch.value(after), switch.unit()) {
        (None, _) => key!("event-switched-off"),
        (Some(_), Unit::None) => key!("event-switched-on"),
        (Some(_), Unit::Entries) => key!("event-set-entries"),
        (Some(_), Unit::Milliseconds) => key!("event-set-ms"),
        (Some(_), Unit::Messages) => key!("event-set-messages"),
    };
    let name = narrator.texts.get(switch.keys().0);
    Some((key, vec![("setting", name.into()), ("value", switch.value(after).unwrap_or(0).into())]))
}
