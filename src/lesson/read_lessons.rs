//! Which lessons somebody has read to their end, as this browser keeps it.

use std::cell::RefCell;
use std::rc::Rc;

use app_state::{AppState, Reading};
use lesson::ReadLessons;
use yew::prelude::*;

use crate::ui::browser::local_storage;

/// Under which name they are kept.
const KEPT: &str = "raft-workshop-done";

/// The lessons that have been read. Whoever only comes by at the end of one has not read it.
#[hook]
pub fn use_read_lessons(session: &AppState) -> Rc<ReadLessons> {
    let done = use_state_eq(Rc::<ReadLessons>::default);
    let before = use_memo((), |()| RefCell::new(None));
    let setter = done.setter();
    use_effect_with((), move |()| setter.set(kept().into()));
    let setter = done.setter();
    let place = session.reading().map(|reading| (reading.lesson().slug.clone(), is_done(reading)));
    use_effect_with(place, move |place| {
        let before = before.replace(place.clone());
        let Some((slug, true)) = place else { return };
        if before == Some((slug.clone(), false)) {
            // Another tab may have kept more in the meantime.
            let done = kept().with(slug);
            if let Some(storage) = local_storage() {
                // Without room it is known for this visit.
                let _ = storage.set_item(KEPT, &done.to_text());
            }
            setter.set(done.into());
        }
    });
    (*done).clone()
}

/// Whether a lesson has come to its end; a story does as well when somebody leaves it.
pub(super) fn is_done(reading: &Reading) -> bool {
    reading.is_over() || (reading.lesson().is_story && reading.is_shut())
}

fn kept() -> ReadLessons {
    let text = local_storage().and_then(|storage| storage.get_item(KEPT).ok()?);
    ReadLessons::from_text(&text.unwrap_or_default())
}
