//! Tests that links, files, rooms and scripts keep the latency of single servers.

use cluster::{Command, Settings};
use proptest::collection::vec;
use proptest::prelude::*;
use share::lines::{CommandLines, read_header, write_header};
use share::{Attachments, Saved, file, link, to_script};
use test_support::s;

use super::cases;
use super::runs::{Recorder, shown_at_the_end};

fn settings() -> impl Strategy<Value = Settings> {
    vec(prop::option::of((0..200_000_u64, 0..50_000_u64)), 9).prop_map(|ranges| {
        let mut settings = Settings { latency_min_us: 5_000, ..Settings::default() };
        for (slot, range) in ranges.into_iter().enumerate() {
            let range = range.map(|(min, spread)| (min, min + spread));
            settings.server_latencies = settings.server_latencies.with(s(slot + 1), range);
        }
        settings
    })
}

proptest! {
    #![proptest_config(cases(50))]

    #[test]
    fn every_format_keeps_them(first in settings(), later in vec(settings(), 0..4)) {
        let mut recorder = Recorder::new(first);
        recorder.run_for(400_000);
        for settings in later {
            prop_assert!(recorder.apply(&Command::set(settings)));
            recorder.run_for(200_000);
        }
        let run = recorder.run();
        let (shown, attachments) = (shown_at_the_end(&run), Attachments::default());
        let (bookmarks, other_branches) = (Vec::new(), Vec::new());
        let saved = Saved { run: run.clone(), shown, bookmarks, other_branches, name: None, attachments };
        let fragment = link::to_fragment(&saved).expect("a short run has a link");
        prop_assert_eq!(link::from_fragment(&fragment), Ok(saved.clone()));
        let json = file::to_json(&saved).expect("the run can be saved");
        prop_assert_eq!(file::from_json(json.as_bytes()), Ok(saved));

        let header = write_header(&run).expect("the run has a header");
        prop_assert_eq!(read_header(&header).map(|run| run.settings), Ok(first));
        let (mut writer, mut reader) = (CommandLines::after(first, &[]), CommandLines::after(first, &[]));
        for command in &run.commands {
            let line = writer.write(command).expect("the command has a line");
            prop_assert_eq!(reader.read(&line), Ok(command.clone()));
        }

        let mut runner = script::Runner::new();
        for line in script::lines(&to_script(&run).expect("the run has a script")) {
            runner.run_line(&line.expect("it parses"), &mut Vec::new()).expect("it runs");
        }
        prop_assert_eq!(runner.cluster().checksum(), recorder.cluster.checksum());
    }
}

#[test]
fn a_stored_command_cannot_name_the_leader() {
    let mut reader = CommandLines::after(Settings::default(), &[]);
    assert!(reader.read("3 7 crash leader").is_err() && reader.read("3 7 crash S1").is_ok());
}
