//! The size limits of a lesson.

/// The maximum size of a lesson file: 256 KiB.
pub const MAX_LESSON_BYTES: usize = 256 << 10;

/// The maximum number of pages in a lesson.
pub const MAX_PAGES: usize = 200;

/// The maximum value of any number in the front matter.
pub const MAX_MINUTES: u32 = 9_999;

/// The maximum number of choices in a question. There is no room for more next to the page's text.
pub const MAX_CHOICES: usize = 4;
