//! The size limits of a lesson.

/// The most bytes of a lesson: 256 KB.
pub const MAX_LESSON_BYTES: usize = 256 << 10;

/// The most pages of a lesson.
pub const MAX_PAGES: usize = 200;

/// The most that a number in the front block can be.
pub const MAX_MINUTES: u32 = 9_999;

/// The most answers to choose from: as many as fit on a page beside its text.
pub const MAX_CHOICES: usize = 4;
