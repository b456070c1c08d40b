//! Shuffles the choices of a multiple-choice question for display.
//!
//! Only the display order changes. Answers and poll votes always refer to a choice by its index in
//! the lesson file, so stored answers and votes do not depend on the display order.

/// The slug of a lesson that the user opened from a file.
pub const FROM_A_FILE: &str = "from-a-file";

/// The start of a custom lesson's [ID](crate::Lesson::progress_id), which goes on with its title.
pub(crate) const CUSTOM_PREFIX: &str = "custom: ";

/// Returns the indices of a question's `count` choices in display order. The order depends only on
/// the arguments, so it is the same in every language and for every participant in a workshop.
///
/// A lesson from a file keeps its author's order, because its choices may refer to each other.
#[must_use]
pub fn choice_order(slug: &str, page: usize, count: usize) -> Vec<usize> {
    let mut order: Vec<usize> = (0..count).collect();
    if slug == FROM_A_FILE || slug.starts_with(CUSTOM_PREFIX) {
        return order;
    }
    let mut state = slug.bytes().fold(mix(page as u64), |state, byte| mix(state ^ u64::from(byte)));
    for last in (1..count).rev() {
        state = mix(state);
        order.swap(last, (state % (last as u64 + 1)) as usize);
    }
    order
}

/// Scrambles a number with one step of SplitMix64.
pub(crate) fn mix(number: u64) -> u64 {
    let number = number.wrapping_add(0x9e37_79b9_7f4a_7c15);
    let number = (number ^ (number >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let number = (number ^ (number >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    number ^ (number >> 31)
}
