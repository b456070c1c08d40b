//! Feeds the log that raft-rs itself writes to the trace checker, which must find no violation.

use std::cell::RefCell;
use std::fmt::{Arguments, Write};

use proptest::prelude::*;
use slog::{Drain, KV, Key, Level, Never, OwnedKVList, Record, Serializer};
use test_support::cases::cases;

use super::driver::Driver;
use super::schedule::schedules;
use super::theirs::Theirs;

thread_local! {
    /// The log of the cluster under test, if a test has asked for it.
    static LOG: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// A destination for the log of raft-rs.
pub struct Capture;

/// Appends the fields of a record to a line, as `, name: value`.
struct Fields<'a>(&'a mut String);

impl Serializer for Fields<'_> {
    fn emit_arguments(&mut self, key: Key, value: &Arguments) -> slog::Result {
        Ok(write!(self.0, ", {key}: {value}")?)
    }
}

impl Drain for Capture {
    type Ok = ();
    type Err = Never;

    fn log(&self, record: &Record, context: &OwnedKVList) -> Result<(), Never> {
        LOG.with_borrow_mut(|log| {
            let Some(log) = log.as_mut().filter(|_| record.level().is_at_least(Level::Info)) else {
                return;
            };
            log.push_str(&record.msg().to_string());
            let written = record.kv().serialize(record, &mut Fields(log));
            written.and(context.serialize(record, &mut Fields(log))).expect("a string is writable");
            log.push('\n');
        });
        Ok(())
    }
}

proptest! {
    #![proptest_config(cases(200))]

    #[test]
    fn the_log_of_raft_rs_violates_no_rule(schedule in schedules(20..80)) {
        LOG.set(Some(String::new()));
        let mut driver = Driver::<Theirs>::new(schedule.servers, schedule.one_by_one);
        schedule.actions.iter().for_each(|action| driver.apply(action));
        let (log, mut violations) = (LOG.take().unwrap_or_default(), Vec::new());
        let summary = trace_check::check(&mut log.as_bytes(), |_, found| violations.push(found));
        prop_assert!(violations.is_empty(), "{:?}\n{}", violations, log);
        let steps = log.lines().filter(|line| line.starts_with("became ")).count();
        prop_assert!(steps > 0 && summary.is_ok_and(|summary| summary.lines >= steps));
    }
}
