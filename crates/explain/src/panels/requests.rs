//! Words the list of client requests.

use cluster::{Request, RequestState, WriteFate};
use text::{Texts, key};

use crate::format::elapsed_ms;
use crate::values::Values;

/// Returns the label for the requested operation.
#[must_use]
pub fn request_operation(texts: &Texts, request: &Request) -> String {
    match request.value {
        Some(value) => texts.with(key!("step-client-write"), &[("value", value.as_str().into())]),
        None => texts.get(key!("step-client-read")),
    }
}

/// Returns the label for what the client knows about its request, and how long the answer took.
#[must_use]
pub fn request_state(texts: &Texts, request: &Request) -> String {
    let with_result = |key, state| {
        let result = Values::of_state(state).shortened_as_result();
        let holds = if result.is_empty() { "nothing" } else { "something" };
        texts.with(key, &[("holds", holds.into()), result.arg(texts)])
    };
    let state = match &request.state {
        RequestState::Pending(index) => {
            texts.with(key!("step-client-pending"), &[("index", index.unwrap_or_default().into())])
        }
        RequestState::AwaitsRetry => texts.get(key!("step-client-will-retry")),
        RequestState::Committed => texts.get(key!("step-client-committed")),
        RequestState::Returned(state) => with_result(key!("step-client-returned"), state),
        RequestState::Stale(state) => with_result(key!("step-client-stale"), state),
        RequestState::Rejected => texts.get(key!("step-client-rejected")),
        RequestState::Unanswered(_) => texts.get(key!("step-client-unanswered")),
    };
    let Some(duration_us) = request.duration_us else { return state };
    texts.with(
        key!("step-client-duration"),
        &[("state", state.into()), ("ms", elapsed_ms(texts, duration_us))],
    )
}

/// Returns the label for what has become of a write, which its client does not know.
#[must_use]
pub fn write_fate(texts: &Texts, fate: WriteFate) -> String {
    match fate {
        WriteFate::Committed(index) => {
            texts.with(key!("step-fate-committed"), &[("index", index.into())])
        }
        WriteFate::NeverAppended => texts.get(key!("step-fate-never-appended")),
        WriteFate::Lost => texts.get(key!("step-fate-lost")),
        WriteFate::Superseded => texts.get(key!("step-fate-superseded")),
        WriteFate::Undecided => texts.get(key!("step-fate-undecided")),
    }
}
