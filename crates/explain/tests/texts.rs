//! Tests of which text is shown for which event.

mod texts {
    mod anything;
    mod back_up;
    mod broken;
    mod changes;
    mod evidence;
    mod mistakes;
    mod reasons;
    mod stories;
    mod tasks;
    mod vocabulary;
}
