//! Runs the election experiment's trials on all cores, and shows a progress line if standard error
//! is a terminal.

use std::io::{self, IsTerminal, Write};
use std::num::NonZero;
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::mpsc;
use std::thread;
use std::time::{Duration, Instant};

use experiment::{Error, Results, Setup, Trial};

/// The minimum time between two updates of the progress line.
const PROGRESS_INTERVAL: Duration = Duration::from_millis(100);

/// Runs every trial of the setup.
///
/// # Errors
/// Fails as soon as any trial fails.
pub(super) fn run_trials(setup: &Setup) -> Result<Results, Error> {
    let threads = thread::available_parallelism().map_or(1, NonZero::get);
    let next = &AtomicU32::new(1);
    thread::scope(|scope| {
        let (sender, receiver) = mpsc::channel();
        for sender in vec![sender; threads] {
            scope.spawn(move || {
                loop {
                    let number = next.fetch_add(1, Ordering::Relaxed);
                    // If any trial fails, the receiver is dropped and `send` returns an error.
                    if number > setup.trials || sender.send(setup.trial(number)).is_err() {
                        return;
                    }
                }
            });
        }
        collect(setup, receiver)
    })
}

fn collect(setup: &Setup, trials: mpsc::Receiver<Result<Trial, Error>>) -> Result<Results, Error> {
    let is_terminal = io::stderr().is_terminal();
    let (mut updated, mut width) = (Instant::now(), 0);
    let show_progress = |(done, trial): (usize, _)| {
        if is_terminal && updated.elapsed() >= PROGRESS_INTERVAL {
            let line = format!("{}: trial {} of {}", setup.timeout, done + 1, setup.trials);
            let _ = write!(io::stderr(), "\r{line}");
            (updated, width) = (Instant::now(), line.len());
        }
        trial
    };
    let results = trials.into_iter().enumerate().map(show_progress).collect();
    if width > 0 {
        let _ = write!(io::stderr(), "\r{:width$}\r", "");
    }
    results
}
