//! Splits a trace into tests by recognizing the output of `go test` and of the test harness for
//! MIT's 6.5840 Raft labs (the "tester").

use std::collections::BTreeMap;
use std::mem;
use std::rc::Rc;

use super::search::split_around;
use super::wrappers::without_container;

/// The maximum length of a test name or failure message, in characters. Longer ones are truncated.
const MAX_CHARS: usize = 200;

/// The maximum number of server instances to remember. An instance is one run of a server, so every
/// restart creates a new one.
const MAX_INSTANCES: usize = 100_000;

/// The test to which a line belongs.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub(crate) struct TestId {
    /// The number of earlier tests in the same file.
    ordinal: usize,
    /// The name of the test function, taken from the `=== RUN` line. Only `go test -v` prints that
    /// line.
    function: Option<Rc<str>>,
}

/// The phrases by which we recognize the tester's failure messages. The tester prints some of them
/// with `log.Fatal`, which ends the program without a `--- FAIL` line.
const FAILURES: [&str; 8] = [
    "failed to reach agreement",
    "apply error",
    "apply out of order",
    "snapshot decode error",
    "snapshot Decode() error",
    "snapshot doesn't match",
    "nil snapshot",
    "WARNING: DATA RACE",
];

/// A test's result.
#[derive(Clone, Debug)]
pub(crate) enum TestResult {
    Passed,
    /// The test failed with this output.
    Failed(String),
}

/// Tracks which test the current line of a file belongs to.
#[derive(Default)]
pub(crate) struct TestTracker {
    pub(crate) id: TestId,
    /// The tester's `Test (3A): …` line.
    title: Option<Rc<str>>,
    /// Whether the current test has printed its result.
    has_ended: bool,
    /// Whether the previous line was `--- FAIL`. The reason for the failure comes right after such
    /// a line.
    expects_reason: bool,
    /// Whether any line of the current test has reported a failure.
    has_failed: bool,
    /// Whether an earlier test in the file has failed.
    has_earlier_failure: bool,
    /// The latest line that is not a trace event. If the program exits early, it may say why.
    last_output: String,
    /// Whether any server has started from an empty state during the current test.
    has_booted: bool,
    /// The latest term of each server before the current test's result.
    terms: BTreeMap<String, u64>,
    /// The ordinal of the test in which each server instance first appeared.
    instances: BTreeMap<String, usize>,
    /// For each group and server, the instance that started last and the one that it replaced.
    successions: BTreeMap<(Option<String>, String), [Option<String>; 2]>,
}

impl TestTracker {
    pub(crate) fn name(&self) -> Option<Rc<str>> {
        self.id.function.clone().or_else(|| self.title.clone())
    }

    /// Returns whether the next test may have begun: this one has ended, and no `=== RUN` line is
    /// going to mark the next.
    pub(crate) fn is_between_tests(&self) -> bool {
        self.has_ended && self.id.function.is_none()
    }

    /// Returns whether the current test has begun with a `=== RUN` line.
    pub(crate) fn has_marked_start(&self) -> bool {
        self.id.function.is_some()
    }

    /// Returns whether any line so far has begun a test.
    pub(crate) fn has_tests(&self) -> bool {
        self.id.ordinal > 0 || self.title.is_some()
    }

    /// Reads a line that is not a trace event. Returns the result that it reports, if any.
    pub(crate) fn read(&mut self, line: &str) -> Option<TestResult> {
        let line = without_container(line).trim();
        // A terminal echoes Ctrl-C at the start of the next line.
        let line = line.trim_start_matches("^C");
        let shorten = |text: &str| text::truncate(text.trim(), MAX_CHARS);
        // A title or a verdict may follow a line that was cut off.
        if let Some((_, name)) = split_around(line, "=== RUN") {
            self.start(Some(shorten(name).into()));
        } else if line.starts_with("Test (") || line.starts_with("Test: ") {
            // The tester prints the title after it has started the servers, so the first title
            // belongs to the current test. Any later title starts a new test, unless the output has
            // `=== RUN` lines to mark the tests.
            if self.id.function.is_none() && (self.has_ended || self.title.is_some()) {
                self.start(None);
            }
            self.title = Some(shorten(line.trim_end_matches(['.', ' '])).into());
        }
        let starts_with_any = |starts: &[&str]| starts.iter().any(|it| line.starts_with(it));
        let is_verdict = line.contains("--- FAIL");
        let has_passed = line == "PASS" || starts_with_any(&["--- PASS", "... Passed", "ok  \t"]);
        self.has_ended |= is_verdict || has_passed;
        let is_reason = self.expects_reason && line.contains(".go:")
            || starts_with_any(&["Fatal: ", "panic: ", "fatal error: "])
            || FAILURES.iter().any(|it| line.contains(it));
        self.expects_reason = is_verdict;
        let has_died = !self.has_failed && self.is_blamed_by(line);
        self.has_ended |= line == "FAIL";
        let result = if is_verdict || is_reason {
            Some(TestResult::Failed(shorten(line)))
        } else if has_died {
            Some(TestResult::Failed(shorten(&format!("{} ({line})", self.last_output))))
        } else {
            has_passed.then_some(TestResult::Passed)
        };
        self.has_failed |= matches!(result, Some(TestResult::Failed(_)));
        // A blank line or a row of separators explains nothing.
        if line.contains(char::is_alphanumeric) {
            line[..line.floor_char_boundary(MAX_CHARS)].clone_into(&mut self.last_output);
        }
        result
    }

    /// Returns whether a line says that the test program failed, and the current test is the cause.
    fn is_blamed_by(&self, line: &str) -> bool {
        if is_package_failure(line) {
            // A test can also hang while it cleans up, after the tester has printed "Passed".
            !self.has_ended || !self.has_earlier_failure
        } else if line == "FAIL" {
            // The program ran to its end. Without `-v`, a test that passes prints no result.
            !self.has_ended && !self.has_earlier_failure
        } else {
            !self.has_ended && line.starts_with("exit status ")
        }
    }

    /// Records that a server has started from an empty state. If the current test has already
    /// printed its result, we take this as the start of the next test.
    pub(crate) fn record_boot(&mut self) {
        if self.has_ended {
            self.start(None);
        }
        self.has_booted = true;
    }

    /// Records a server's term. After a test's result, its servers may keep logging until they are
    /// killed, but a lower term comes from a server of the next test.
    pub(crate) fn record_term(&mut self, server: &str, term: u64) {
        if self.is_between_tests() && self.terms.get(server).is_some_and(|last| term < *last) {
            self.start(None);
        }
        if self.has_ended {
            return;
        }
        if let Some(last) = self.terms.get_mut(server) {
            *last = term;
        } else if self.terms.len() < MAX_INSTANCES {
            self.terms.insert(server.to_owned(), term);
        }
    }

    /// Returns whether a server instance belongs to an earlier test. When a test times out, the
    /// tester leaves its servers running alongside those of the following tests.
    pub(crate) fn is_leftover(&mut self, instance: &str) -> bool {
        let has_own_servers = self.has_booted || self.id.function.is_some();
        if let Some(ordinal) = self.instances.get(instance) {
            return *ordinal < self.id.ordinal && has_own_servers;
        }
        if self.instances.len() < MAX_INSTANCES {
            self.instances.insert(text::truncate(instance, MAX_CHARS), self.id.ordinal);
        }
        false
    }

    /// Returns whether a line comes from an instance that the server's latest restart has replaced.
    pub(crate) fn is_replaced(
        &mut self,
        server: (Option<String>, String),
        instance: &str,
        is_restart: bool,
    ) -> bool {
        if is_restart && self.successions.len() < MAX_INSTANCES {
            let [latest, replaced] = self.successions.entry(server).or_default();
            *replaced = latest.replace(instance.to_owned()).filter(|earlier| earlier != instance);
            return false;
        }
        self.successions
            .get(&server)
            .is_some_and(|[_, replaced]| replaced.as_deref() == Some(instance))
    }

    fn start(&mut self, function: Option<Rc<str>>) {
        let id = TestId { ordinal: self.id.ordinal + 1, function };
        *self = Self {
            id,
            has_earlier_failure: self.has_earlier_failure || self.has_failed,
            instances: mem::take(&mut self.instances),
            ..Self::default()
        };
    }
}

/// Returns whether a line is one with which any Go program dies, whether or not it is a test.
pub(crate) fn is_crash(output: &str) -> bool {
    ["panic: ", "fatal error: "].iter().any(|start| output.starts_with(start))
        || output.contains("exit status ")
}

/// Returns whether a line is like `FAIL 6.5840/raft 7.929s`, which `go test` prints however the test
/// program ended.
fn is_package_failure(line: &str) -> bool {
    let mut words = line.split_whitespace();
    words.next() == Some("FAIL")
        && words
            .nth(1)
            .and_then(|it| it.strip_suffix('s'))
            .is_some_and(|it| it.parse::<f64>().is_ok())
}
