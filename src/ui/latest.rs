//! Hooks that remember a value from the last render. They are useful for callbacks that run between
//! renders, and for values that should temporarily stop updating.

use std::cell::RefCell;
use std::rc::Rc;

use yew::prelude::*;

/// Returns the result of `make`, or the previous result while `is_live` is false.
#[hook]
pub fn use_frozen_unless<T, F>(is_live: bool, make: F) -> T
where
    T: Clone + 'static,
    F: FnOnce() -> T,
{
    let value = use_mut_ref(|| None);
    let mut value = value.borrow_mut();
    if is_live {
        *value = None;
    }
    value.get_or_insert_with(make).clone()
}

/// Returns a cell that holds `value` as of the latest render. Use it in callbacks that outlive a
/// render, such as animation frame callbacks and window listeners.
#[hook]
pub fn use_latest<T: Clone + 'static>(value: &T) -> Rc<RefCell<T>> {
    let latest = use_mut_ref(|| value.clone());
    let (cell, value) = (latest.clone(), value.clone());
    use_effect(move || *cell.borrow_mut() = value);
    latest
}
