//! Tests the lesson format, and every lesson in every language.

mod lesson {
    mod support;

    mod choices;
    mod course;
    mod lesson_search;
    mod lessons;
    mod notes;
    mod packed;
    mod plan;
    mod seat;
    mod warnings;
}
