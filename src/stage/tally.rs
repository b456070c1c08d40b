//! Renders the tallies on a card. Votes and copies are counted alike: one circle per voter, and a bar
//! after the circle that completes a majority.

use diagnosis::Count;
use layout::{Copies, CopiesState, Tally, short_value, text_length};
use raft::ServerId;
use text::{Key, Texts, key};
use yew::prelude::*;

use super::entry::payload_entry;

/// The largest number of voters for which a tally has room for names.
const MAX_NAMED_VOTERS: usize = 5;

/// The largest number of voters for which a tally has room for check marks and crosses.
const MAX_MARKED_VOTERS: usize = 6;

/// The length of the longest value that has room beside a tally.
const MAX_VALUE_LENGTH: usize = 5;

/// Renders the votes that a server has received. The tally of a `rival` in a contested election names
/// its voters, starting with itself.
pub(crate) fn votes(texts: &Texts, tallies: &[Tally], rival: Option<ServerId>) -> Html {
    let mut names = Vec::new();
    if let ([Tally { count, agreed, .. }], Some(rival)) = (tallies, rival)
        && count.all <= MAX_NAMED_VOTERS
    {
        names.extend(agreed.contains(rival).then_some(rival));
        names.extend(agreed.without(rival).iter());
    }
    html! {
        <span class={classes!("card-vote", "tallies", (tallies.len() > 1).then_some("joint"))}>
            { for tallies.iter().map(|tally| circles(texts, key!("card-tally"), tally, &names)) }
        </span>
    }
}

/// Renders the copies that a leader knows of, after their entry. The entry is left out if it is long, or if
/// there are two tallies.
pub(crate) fn copies(texts: &Texts, copies: &Copies) -> Html {
    let Copies { index, entry, state, tallies } = copies;
    let name = match state {
        CopiesState::Pending | CopiesState::Superseded => "pending",
        CopiesState::Committed => "committed",
        CopiesState::EarlierThan(_) => "earlier-term",
    };
    let class = classes!((*state == CopiesState::Committed).then_some("committed"));
    let has_room =
        tallies.len() == 1 && text_length(&short_value(&entry.payload)) <= MAX_VALUE_LENGTH;
    html! {
        <>
            <span class={classes!("card-copies", "tallies", (tallies.len() > 1).then_some("joint"))}
                data-copies={name} data-copies-of={index.to_string()}>
                if has_room { { payload_entry(&entry.payload, entry.term, MAX_VALUE_LENGTH, class) } }
                { for tallies.iter().map(|tally| circles(texts, key!("card-copies"), tally, &[])) }
            </span>
            if let Some(remark) = copies.remark(texts) {
                <b class="card-remark" data-copies-of={index.to_string()}>{ remark }</b>
            }
        </>
    }
}

/// Renders one tally. Its first circles have `names` in place of check marks.
fn circles(texts: &Texts, description: Key, tally: &Tally, names: &[ServerId]) -> Html {
    let Tally { count: Count { set, have, needed, all }, denied, .. } = *tally;
    let args = [("count", have.into()), ("all", all.into()), ("needed", needed.into())];
    let label =
        set.label().map_or_default(|set| format!("{set}. ")) + &texts.with(description, &args);
    let circle = |nth: usize| {
        let name = names.get(nth - 1).map(ToString::to_string);
        let (class, symbol) = match &name {
            Some(name) => (Some("granted named"), name.as_str()),
            _ if nth <= have => (Some("granted"), "✓"),
            _ if nth + denied > all => (Some("denied"), "✕"),
            _ => (None, ""),
        };
        html! { <i class={classes!(class, (nth == needed).then_some("majority"))}>{ symbol.to_owned() }</i> }
    };
    html! {
        <span class={classes!("pips", (all > MAX_MARKED_VOTERS).then_some("many"))} role="img" aria-label={label}>
            if let Some(set) = set.label() { <b>{ set }</b> }
            { for (1..=all).map(circle) }
        </span>
    }
}
