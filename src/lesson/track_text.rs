//! The localized name, topic and learning objectives of each track. A track is a built-in lesson
//! plan.

use lesson::Track;
use text::{Key, Texts, key};
use yew::prelude::*;

/// The translation keys for a track's name, its topic and its objectives.
type TrackKeys = (Key, Key, [Key; 3]);

fn keys(track: Track) -> TrackKeys {
    match track {
        Track::Overview => (
            key!("track-overview"),
            key!("track-overview-topic"),
            [key!("track-overview-1"), key!("track-overview-2"), key!("track-overview-3")],
        ),
        Track::Core => (
            key!("track-core"),
            key!("track-core-topic"),
            [key!("track-core-1"), key!("track-core-2"), key!("track-core-3")],
        ),
        Track::Lecture => (
            key!("track-lecture"),
            key!("track-lecture-topic"),
            [key!("track-lecture-1"), key!("track-lecture-2"), key!("track-lecture-3")],
        ),
        Track::Workshop => (
            key!("track-workshop"),
            key!("track-workshop-topic"),
            [key!("track-workshop-1"), key!("track-workshop-2"), key!("track-workshop-3")],
        ),
    }
}

/// Returns the translation key for a track's name. A typical name is "45 minutes".
pub(super) fn track_name(track: Track) -> Key {
    keys(track).0
}

/// Returns the translation key for the short description of what a track covers.
pub(super) fn track_topic(track: Track) -> Key {
    keys(track).1
}

/// Renders a track's learning objectives.
pub(super) fn objectives(texts: &Texts, track: Track) -> Html {
    html! {
        <ul class="objectives" aria-label={texts.get(key!("track-objectives"))}>
            { for keys(track).2.into_iter().map(|key| html! { <li>{ texts.get(key) }</li> }) }
        </ul>
    }
}
