//! Sentences for servers' disk writes, and for the answers that wait for them (Figure 2).

use cluster::{DiskNews, Unwritten};
use raft::{Rule, ServerId};
use text::{Arg, Texts, key};

use super::explanation::Explanation;
use super::reaction::Reaction;
use super::teller::Teller;
use super::{commit, election};

/// Names the data of a disk write, as a phrase that can follow "writes".
fn what(texts: &Texts, what: Unwritten) -> Arg {
    match what {
        Unwritten::Entries(first, last) => {
            let args = [
                ("first", first.into()),
                ("last", last.into()),
                ("count", (last + 1 - first).into()),
            ];
            texts.with(key!("disk-entries"), &args)
        }
        Unwritten::Vote(candidate) => {
            texts.with(key!("disk-vote"), &[("candidate", candidate.into())])
        }
        Unwritten::Term(term) => texts.with(key!("disk-term"), &[("term", term.into())]),
        Unwritten::Removal => texts.get(key!("disk-removal")),
    }
    .into()
}

/// Explains a disk event, and names the broken rule if one is involved.
pub(super) fn tell_world(teller: &Teller<'_>, server: ServerId, news: DiskNews) -> Explanation {
    let line = match (teller.lost_log(news), news) {
        (Some(breach), DiskNews::Lost(lost)) => {
            let args = [("server", server.into()), ("what", what(teller.texts, lost))];
            teller.though(Rule::Start, key!("behavior-loses-entries"), &args, vec![breach])
        }
        _ => tell(teller.texts, server, news),
    };
    line.whose(server)
}

/// Explains a disk event without regard to broken rules.
fn tell(texts: &Texts, server: ServerId, news: DiskNews) -> Explanation {
    let server = ("server", server.into());
    let with = |key, it| texts.with(key, &[server.clone(), ("what", what(texts, it))]);
    let (text, matters) = match news {
        DiskNews::Writes { what, answers: true } => {
            (with(key!("tell-disk-writes-first"), what), true)
        }
        DiskNews::Writes { what, answers: false } => (with(key!("tell-disk-writes"), what), false),
        DiskNews::Wrote(what) => (with(key!("tell-disk-wrote"), what), false),
        DiskNews::Failed => (texts.with(key!("tell-disk-failed"), &[server]), true),
        DiskNews::Lost(what) => (with(key!("tell-disk-lost"), what), true),
    };
    Explanation { key_moment: matters, ..Explanation::of(text) }
}

/// A server has written, and goes on with what waited for it: a leader may commit.
pub(super) fn written(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    what: Unwritten,
) -> Vec<Explanation> {
    let wrote = tell(teller.texts, reaction.server, DiskNews::Wrote(what));
    let won =
        reaction.effects.won.as_ref().map(|(term, _)| election::won_alone(teller, reaction, *term));
    let then =
        won.unwrap_or_else(|| commit::committed(teller, reaction, None).into_iter().collect());
    [wrote].into_iter().chain(then).collect()
}

/// A disk event in a few words for the server's sheet.
pub(super) fn caption(texts: &Texts, news: DiskNews) -> Option<String> {
    let with = |key, it| texts.with(key, &[("what", what(texts, it))]);
    Some(match news {
        DiskNews::Writes { what, answers: true } => with(key!("cap-writes-first"), what),
        DiskNews::Writes { answers: false, .. } => return None,
        DiskNews::Wrote(what) => with(key!("cap-wrote"), what),
        DiskNews::Failed => texts.get(key!("cap-write-failed")),
        DiskNews::Lost(what) => with(key!("cap-lost-unwritten"), what),
    })
}
