//! Tests that the printed tour makes sense without the screen.

use std::rc::Rc;

use raft_workshop::lesson::Handout;
use yew::{Callback, html};

use super::render::{Rendered, en, fragment};
use super::states::fresh;

fn printed_tour() -> Rendered {
    let text = include_str!("../../static/lessons/en/first-minute.md");
    let lessons = vec![Rc::new(lesson::read("first-minute", text).expect("the tour is valid"))];
    fragment(&fresh(3), html! { <Handout track={None} {lessons} onclose={Callback::noop()} /> })
}

#[test]
fn a_table_shows_terms_and_votes_once_the_text_has_introduced_them() {
    let (rendered, mut read) = (printed_tour(), String::new());
    assert!(rendered.has(".moment sub"));
    for number in 1..=rendered.all(".handout-pages > li").len() {
        let texts =
            |part| rendered.all_texts(&format!(".handout-pages > :nth-child({number}) {part}"));
        read += &texts(".handout-text").concat();
        let table = texts(".moment").concat();
        for word in [en!("handout-term"), en!("handout-vote"), en!("role-follower")] {
            assert!(read.contains(word) || !table.contains(word), "page {number}: {word}");
        }
        assert!(read.contains(en!("handout-term")) || texts("sub").is_empty(), "page {number}");
    }
}

#[test]
fn the_text_points_to_nothing_that_only_the_screen_shows() {
    let screen_words = ["ring", "circle", "circles", "color", "blue", "cell", "watch"];
    for text in printed_tour().all_texts(".handout-text") {
        let text = text.to_lowercase();
        let mut words = text.split(|letter: char| !letter.is_alphabetic());
        assert!(!words.any(|word| screen_words.contains(&word)), "{text}");
    }
}
