//! Tests that the Force split vote button produces a term without a leader.

use crate::catalog::t;
use crate::page::Page;
use crate::share::role_history;

#[test]
fn five_servers_split_their_vote() {
    let page = Page::open("seed=42&servers=5&speed=5");
    page.wait_for_leader();
    // Pause, so that no election starts between reading the term and clicking.
    page.click("Pause");
    let before = page.state().servers.iter().map(|server| server.term).max().unwrap_or(0);
    page.click("Force split vote");
    page.click("Play");

    let leader = page.wait("a leader after the split", |state| {
        let leader = state.leader()?;
        (leader.term > before + 1 && state.has_converged()).then(|| leader.clone())
    });
    let term = before + 1;
    let sentence = t!("event-vote-split", term = term);
    assert!(page.narration().contains(sentence), "{}", page.narration());
    let seen = role_history(&page);
    let candidates = seen.iter().filter(|s| s.term == term && s.role == "candidate").count();
    assert!(candidates >= 2, "term {term} had {candidates} candidates: {seen:#?}");
    let elected = seen.iter().find(|s| s.term == term && s.role == "leader");
    assert_eq!(elected, None, "term {term} had a leader");
    assert!(leader.term > term);
}
