//! A run line by line.

use cluster::history::Run;
use proptest::prelude::*;
use share::lines::{ActLines, read_beginning, write_beginning};

use super::cases;
use super::runs::runs;

proptest! {
    #![proptest_config(cases(150))]

    #[test]
    fn what_is_written_line_by_line_comes_back(run in runs(0..80)) {
        let beginning = write_beginning(&run).expect("it begins shortly");
        let mut read_back = read_beginning(&beginning).expect("it was just written");
        let mut writer = ActLines::behind(run.settings, &[]);
        let mut reader = ActLines::behind(read_back.settings, &[]);
        for act in &run.acts {
            let line = writer.write(act).expect("there are words for it");
            prop_assert!(!line.contains('\n'), "{}", line);
            read_back.acts.push(reader.read(&line).expect("it was just written"));
        }
        prop_assert_eq!(Run { moments: run.moments, ..read_back }, run);
    }

    #[test]
    fn strangers_lines_are_errors_in_a_sentence(line in ".{0,40}") {
        let run = Run { settings: cluster::Settings::default(), start: None, acts: Vec::new(), moments: 0 };
        let _ = ActLines::behind(run.settings, &[]).read(&line);
        let _ = read_beginning(&line);
    }
}
