//! Checks that the catalogs are complete in every language and that our formatter agrees with
//! Fluent.

mod texts {
    mod case;
    mod fluent;
    mod keys;
    mod parsing;
    mod plurals;
    mod table;
    mod translations;
}
