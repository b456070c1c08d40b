//! Tests that application logs are read in time order, however they were collected.

use trace_check::TraceReader;

use super::cases::check;

/// Ways to write a line at one of six times. The first four wrap around after the third time.
const LAYOUTS: [fn(usize, &str) -> String; 8] = [
    |nth, text| {
        format!(
            "{} 09:00:00 vm etcd[31]: {text}",
            ["Apr 28", "Apr 29", "Apr 30", "May  1", "May  2", "May 10"][nth]
        )
    },
    |nth, text| {
        format!(
            "{} 09:00:00 vm etcd[31]: {text}",
            ["Dec 29", "Dec 30", "Dec 31", "Jan 01", "Jan 02", "Jan 03"][nth]
        )
    },
    |nth, text| {
        format!(
            "I{} 09:00:00.000100 1 raft.go:7] {text}",
            ["0928", "0929", "0930", "1001", "1002", "1003"][nth]
        )
    },
    |nth, text| format!("{}:30:00 INFO: {text}", ["21", "22", "23", "00", "01", "02"][nth]),
    |nth, text| format!("2031/07/04 12:0{nth}:00 INFO: {text}"),
    |nth, text| format!(r#"{{"level":"info","ts":19400000{nth}0.125,"msg":"{text}"}}"#),
    |nth, text| format!("1.9400000{nth}e+09\tinfo\t{text}"),
    |nth, text| format!(r#"{{"__REALTIME_TIMESTAMP":"19400000{nth}0000000","MESSAGE":"{text}"}}"#),
];

/// Returns the findings and the number of events in files that hold the given lines of one log.
fn read(layout: fn(usize, &str) -> String, terms: [u64; 6], files: &[&[usize]]) -> (String, usize) {
    let line =
        |nth: &usize| layout(*nth, &format!("7f became follower at term {}", terms[*nth])) + "\n";
    let texts: Vec<String> = files.iter().map(|lines| lines.iter().map(line).collect()).collect();
    let files: Vec<(&str, &[u8])> = texts.iter().map(|text| ("f", text.as_bytes())).collect();
    let (outcome, findings) = check(TraceReader::default(), &files);
    (findings, outcome.summary.lines)
}

#[test]
fn every_layout_and_arrangement_gives_the_same_result() {
    let arrangements: [&[&[usize]]; 8] = [
        &[&[0, 1, 2, 3, 4, 5]],
        &[&[5, 4, 3, 2, 1, 0]],
        &[&[3, 4, 5], &[0, 1, 2]],
        &[&[5, 4, 3], &[2, 1, 0]],
        &[&[2, 3, 4, 5], &[0, 1, 2, 3]],
        &[&[0, 1, 2, 3, 4, 5], &[0, 1, 2, 3, 4, 5]],
        &[&[4, 5, 2, 3, 0, 1]],
        &[&[0, 1, 2, 3, 1, 2, 3, 4, 5]],
    ];
    for layout in LAYOUTS {
        for files in arrangements {
            let context = format!("{}: {files:?}", layout(0, ""));
            assert_eq!(read(layout, [4, 5, 6, 7, 8, 9], files), (String::new(), 6), "{context}");
            let (findings, _) = read(layout, [4, 5, 8, 7, 8, 9], files);
            assert!(
                findings.contains("term-never-falls") && findings.lines().count() == 1,
                "{context}: {findings}"
            );
        }
    }
}

#[test]
fn overlapping_files_keep_the_order_within_one_second() {
    let layout =
        |nth: usize, text: &str| format!("Jun 12 10:00:0{} vm etcd[31]: {text}", nth.min(1));
    let files: &[&[usize]] = &[&[2, 3, 4, 5], &[0, 1, 2, 3]];
    assert_eq!(read(layout, [4, 5, 6, 7, 8, 9], files), (String::new(), 6));
}

#[test]
fn a_clock_that_is_set_back_does_not_reorder_the_lines() {
    let layout = |nth: usize, text: &str| {
        format!(
            "2031/10/26 {}:00 {text}",
            ["01:00", "02:20", "02:50", "02:10", "02:30", "03:00"][nth]
        )
    };
    assert_eq!(read(layout, [4, 5, 6, 7, 8, 9], &[&[0, 1, 2, 3, 4, 5]]), (String::new(), 6));
}

#[test]
fn a_reversed_file_keeps_its_line_numbers() {
    let (findings, _) = read(LAYOUTS[4], [4, 3, 6, 7, 8, 9], &[&[5, 4, 3, 2, 1, 0]]);
    assert!(findings.starts_with("f:5 term-never-falls"), "{findings}");
}

#[test]
fn no_overlap_of_two_parts_splits_a_restart() {
    let log = include_str!("../verdicts/etcd-log-crash-before-vote-written/etcd.log");
    let lines: Vec<&str> = log.split_inclusive('\n').collect();
    for end in 1..=lines.len() {
        for start in 0..=end {
            let joined = lines[..end].concat() + &lines[start..].concat();
            assert_eq!(super::rules::violations(&joined), [], "{joined}");
        }
    }
}
