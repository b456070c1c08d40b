//! Tests of the line-based format in which a workshop room streams its simulation.

use cluster::Settings;
use cluster::history::Run;
use proptest::prelude::*;
use share::lines::{CommandLines, read_header, write_header};

use super::cases;
use super::runs::runs;

proptest! {
    #![proptest_config(cases(150))]

    #[test]
    fn lines_round_trip(run in runs(0..80)) {
        let header = write_header(&run).expect("the header fits in a link");
        prop_assert!(header.starts_with("#r1."), "room protocol 1 requires an r1 header");
        let mut read_back = read_header(&header).expect("the output parses");
        let mut writer = CommandLines::after(run.settings, &[]);
        let mut reader = CommandLines::after(read_back.settings, &[]);
        for action in &run.commands {
            let line = writer.write(action).expect("the action has a script line");
            prop_assert!(!line.contains('\n'), "{}", line);
            read_back.commands.push(reader.read(&line).expect("the output parses"));
        }
        prop_assert_eq!(Run { steps: run.steps, ..read_back }, run);
    }

    #[test]
    fn arbitrary_lines_are_rejected(line in "[^0-9+r#].{0,40}") {
        prop_assert!(CommandLines::after(Settings::default(), &[]).read(&line).is_err());
        prop_assert!(read_header(&line).is_err());
    }

    #[test]
    fn a_line_with_arbitrary_text_keeps_its_position_or_is_rejected(command in ".{0,40}") {
        let mut reader = CommandLines::after(Settings::default(), &[]);
        if let Ok(action) = reader.read(&format!("3 7 {command}")) {
            prop_assert_eq!((action.after, action.at), (3, 7));
        }
    }
}
