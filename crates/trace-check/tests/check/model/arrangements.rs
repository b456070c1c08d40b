//! Cuts excerpts from correct runs, and arranges their lines as buffers, log collectors and `cat` do.

use serde_json::{Value, json};
use test_support::cases::{cases, has_fresh_seeds, seeds};
use text::Texts;
use trace_check::TraceReader;

use super::lines::{Files, Form};
use super::logs::Program;
use super::server::SERVERS;
use super::world::{Dice, Storage, World};
use super::{save, verdict};
use crate::check::cases::check;

#[derive(Clone)]
struct Line {
    server: usize,
    /// The time on the server's clock.
    time: usize,
    step: Value,
}

#[derive(Clone, Copy, PartialEq, Debug)]
enum Arrangement {
    AsWritten,
    OneFilePerServer,
    Concatenated,
    /// Each server writes this many lines at once.
    Buffered(usize),
    /// Each line is written up to this many steps late.
    Delayed(usize),
    /// The files are rotated after this many steps, and then joined.
    Rotated(usize),
}

impl Arrangement {
    /// Returns the files. Each server's lines keep their order.
    fn apply(self, lines: &[Line], dice: &mut Dice) -> Vec<Vec<Line>> {
        let of_server = |id| lines.iter().filter(|line| line.server == id).cloned().collect();
        if self == Self::OneFilePerServer {
            return (0..SERVERS).map(of_server).collect();
        }
        let ranks = [(); SERVERS].map(|()| dice.below(1_000));
        let mut written_at = vec![0; lines.len()];
        for id in 0..SERVERS {
            let own: Vec<usize> = (0..lines.len()).filter(|nth| lines[*nth].server == id).collect();
            let mut previous = 0;
            for (count, &nth) in own.iter().enumerate() {
                previous = match self {
                    Self::Concatenated => 0,
                    Self::Buffered(size) => {
                        own.get(count - count % size + size - 1).copied().unwrap_or(usize::MAX)
                    }
                    Self::Delayed(steps) => previous.max(nth + dice.below(steps + 1)),
                    Self::Rotated(steps) => nth / steps,
                    _ => nth,
                };
                written_at[nth] = previous;
            }
        }
        let mut order: Vec<usize> = (0..lines.len()).collect();
        order.sort_by_key(|nth| (written_at[*nth], ranks[lines[*nth].server], lines[*nth].server));
        vec![order.into_iter().map(|nth| lines[nth].clone()).collect()]
    }

    /// Returns whether a file is in order, or shows that it is not. `skew` is set if it has times.
    fn is_shown(self, file: &[Line], skew: Option<usize>) -> bool {
        matches!(self, Self::AsWritten | Self::OneFilePerServer)
            || self == Self::Concatenated && has_long_block(file)
            || skew.is_some_and(|skew| skew == 1 || has_stale_time(file))
            || has_stale_term(file)
    }
}

/// Returns a part of a run, and a way to arrange it.
fn excerpt(whole: &[Line], dice: &mut Dice) -> (Vec<Line>, Arrangement) {
    use Arrangement::{AsWritten, Buffered, Concatenated, Delayed, OneFilePerServer, Rotated};
    let start = if dice.one_in(4) { 0 } else { dice.below(whole.len()) };
    let length = dice.pick(&[5, 15, 50, 200, usize::MAX]);
    let mut lines: Vec<Line> = whole.iter().skip(start).take(length).cloned().collect();
    let size = dice.pick(&[2, 5, 40]);
    let shared = [AsWritten, Buffered(size), Delayed(size), Rotated(4 * size)];
    let separate = [OneFilePerServer, Concatenated];
    let arrangement = dice.pick(&[&shared[..], &separate].concat());
    // The file of one server can also start or end apart from the others.
    if separate.contains(&arrangement) && dice.one_in(2) {
        let (id, end) = (dice.below(SERVERS), lines[dice.below(lines.len())].time);
        let keeps_start = dice.one_in(2);
        lines.retain(|line| line.server != id || (line.time < end) == keeps_start);
    }
    (lines, arrangement)
}

/// Sets each server's clock ahead by less than `skew` steps.
fn skew_clocks(lines: &mut [Line], skew: usize, dice: &mut Dice) {
    let clocks = [(); SERVERS].map(|()| dice.below(skew));
    lines.iter_mut().for_each(|line| line.time += clocks[line.server]);
}

fn lines_of(world: &World, form: Form, dice: &mut Dice) -> Vec<Line> {
    let trace = Form { files: Files::One, has_times: true, ..form }.write(world, dice).concat();
    let line = |text: &str| {
        let step: Value = serde_json::from_str(text).expect("the line is JSON");
        let number = |field: &str| step[field].as_u64().expect("the field is a number") as usize;
        Line { server: number("server"), time: number("time"), step }
    };
    trace.lines().map(line).collect()
}

fn text_of(file: &[Line], has_times: bool) -> String {
    let text = |Line { time, step, .. }: &Line| {
        let mut step = step.clone();
        step["time"] = has_times.then_some(*time).into();
        format!("{step}\n")
    };
    file.iter().map(text).collect()
}

/// Returns whether a server's line is older than a line that was written before its previous one.
fn has_stale_time(file: &[Line]) -> bool {
    file.iter().enumerate().any(|(nth, line)| {
        let previous = file[..nth].iter().rposition(|other| other.server == line.server);
        previous.is_some_and(|end| file[..end].iter().any(|other| other.time > line.time))
    })
}

/// Returns whether a server has yet to reach the term of a message that was received from it.
fn has_stale_term(file: &[Line]) -> bool {
    let (mut reached, mut heard) = ([0; SERVERS], [0; SERVERS]);
    file.iter().any(|Line { server, step, .. }| {
        if let Some((from, term)) = step["from"].as_u64().zip(step["message"]["term"].as_u64()) {
            heard[from as usize] = term.max(heard[from as usize]);
        }
        let Some(term) = step["term"].as_u64() else { return false };
        reached[*server] = term.max(reached[*server]);
        reached[*server] < heard[*server]
    })
}

/// Returns whether a server that follows another has more than two lines in a row.
fn has_long_block(file: &[Line]) -> bool {
    file.chunk_by(|one, other| one.server == other.server).skip(1).any(|block| block.len() > 2)
}

/// Returns whether a server's first line is the first request of a new cluster, which hides the cut.
fn looks_whole(excerpt: &[Line]) -> bool {
    let shows_term = |step: &Value| step["term"].is_u64() || step["event"] == "send";
    let first_line = |id| excerpt.iter().find(|line| line.server == id && shows_term(&line.step));
    (0..SERVERS).filter_map(first_line).map(|line| &line.step["message"]).any(|message| {
        message["term"] == 1 && (message["prevLogIndex"] == 0 || message["type"] == "RequestVote")
    })
}

/// Returns a form in which every step of a synchronous run has a line.
fn complete_form(form: Form) -> Form {
    Form { has_requests: true, has_replies: true, ..form }
}

#[test]
fn no_excerpt_of_a_correct_run_is_accused_in_any_order_that_its_lines_show() {
    use Storage::{Background, CopiedBeforeKill, DiesBeforeLine, Synchronous};
    let mut accused = Vec::new();
    for seed in seeds(0..u64::from(cases(60).cases)) {
        let mut dice = Dice::new(!seed);
        let storage = dice.pick(&[Synchronous, DiesBeforeLine, Background, CopiedBeforeKill]);
        let world = World::run(seed, storage);
        let (form, is_complete) = (Form::random(&mut dice, &world), dice.one_in(2));
        let is_complete = is_complete && storage == Synchronous;
        let form = if is_complete { complete_form(form) } else { form };
        let mut whole = lines_of(&world, form, &mut dice);
        whole.iter_mut().for_each(|line| line.step["complete"] = is_complete.into());
        for nth in 0..30 {
            let (mut lines, arrangement) = excerpt(&whole, &mut dice);
            if lines.len() < whole.len() && looks_whole(&lines) {
                continue;
            }
            let skew = dice.pick(&[1, 1, 3, 40, 5_000]);
            skew_clocks(&mut lines, skew, &mut dice);
            let (files, has_times) = (arrangement.apply(&lines, &mut dice), !dice.one_in(3));
            let is_shown = arrangement.is_shown(&files[0], has_times.then_some(skew));
            let files: Vec<_> = files.iter().map(|file| text_of(file, has_times)).collect();
            if is_shown
                && files.iter().any(|file| !file.is_empty())
                && let (1.., findings) = verdict(&files)
            {
                let path = save(&format!("arranged-{seed}-{nth}"), &files);
                let first = findings.lines().next().unwrap_or_default();
                accused
                    .push(format!("{path}: {storage:?} {arrangement:?} {is_complete}\n  {first}"));
            }
        }
    }
    assert!(accused.is_empty(), "{}", accused.join("\n"));
}

/// Cuts a file into parts, which may overlap, and joins them in a random order.
fn shuffle_parts(file: &[Line], dice: &mut Dice) -> Vec<Line> {
    let (size, overlap) = (dice.pick(&[1, 4, 30, 80]), dice.pick(&[0, 0, 2, 10]));
    let part = |start: usize| &file[start..file.len().min(start + size + overlap)];
    let mut parts: Vec<&[Line]> = (0..file.len()).step_by(size).map(part).collect();
    for _ in 0..dice.pick(&[1, 2, 10]) {
        let moved = parts.remove(dice.below(parts.len()));
        parts.insert(dice.below(parts.len() + 1), moved);
    }
    parts.concat()
}

#[test]
fn no_correct_run_is_accused_however_its_parts_are_joined() {
    for seed in seeds(0..u64::from(cases(40).cases)).chain([1_676]) {
        let (mut dice, world) = (Dice::new(!seed), World::run(seed, Storage::Background));
        let whole = lines_of(&world, Form::random(&mut dice, &world), &mut dice);
        for nth in 0..5 {
            let start = if nth == 0 { 0 } else { dice.below(whole.len()) };
            let lines = &whole[start..whole.len().min(start + 200)];
            if start > 0 && looks_whole(lines) {
                continue;
            }
            let files = [text_of(&shuffle_parts(lines, &mut dice), true)];
            let (violations, findings) = verdict(&files);
            assert!(violations == 0, "{}\n{findings}", save(&format!("joined-{seed}"), &files));
        }
    }
}

#[test]
fn no_correct_run_is_accused_wherever_its_shared_file_is_rotated() {
    for seed in seeds(0..u64::from(cases(30).cases)).chain([2_340]) {
        let (mut dice, world) = (Dice::new(!seed), World::run(seed, Storage::Background));
        let mut lines = lines_of(&world, Form::random(&mut dice, &world), &mut dice);
        lines.truncate(300);
        let mut coarse = lines.clone();
        coarse.iter_mut().for_each(|line| line.time /= 40);
        skew_clocks(&mut lines, dice.pick(&[1, 5, 60]), &mut dice);
        let arrangement = dice.pick(&[Arrangement::AsWritten, Arrangement::Buffered(5)]);
        let mut file = arrangement.apply(&lines, &mut dice).concat();
        file.iter_mut().for_each(|line| line.time += 1_800_000_000);
        for _ in 0..4 {
            let (cut, overlap) = (dice.below(file.len()), dice.pick(&[0, 0, 3, 20]));
            let parts = |file: &[Line]| {
                [&file[..file.len().min(cut + overlap)], &file[cut..]]
                    .map(|part| text_of(part, true))
            };
            let [older, newer] = parts(&file);
            for files in [vec![newer, older], vec![parts(&coarse).concat()]] {
                let (violations, findings) = verdict(&files);
                assert!(
                    violations == 0,
                    "{}\n{findings}",
                    save(&format!("rotated-{seed}"), &files)
                );
            }
        }
    }
}

#[test]
fn no_correct_run_is_accused_if_buffers_end_inside_its_lines() {
    for seed in seeds(0..u64::from(cases(40).cases)) {
        let (mut dice, world) = (Dice::new(!seed), World::run(seed, Storage::Synchronous));
        let size = dice.pick(&[1_024, 4_096, 8_192]);
        let (mut file, mut buffers) = (String::new(), vec![String::new(); SERVERS]);
        for line in lines_of(&world, Form::random(&mut dice, &world), &mut dice) {
            let buffer = &mut buffers[line.server];
            *buffer += &text_of(&[line], true);
            if buffer.len() >= size {
                file.extend(buffer.drain(..size));
            }
        }
        let files = [file + &buffers.concat()];
        let (violations, findings) = verdict(&files);
        assert!(violations == 0, "{}\n{findings}", save(&format!("spliced-{seed}"), &files));
    }
}

#[test]
fn a_clock_that_goes_back_hides_no_later_violation() {
    for seed in seeds(0..u64::from(cases(20).cases)) {
        let (mut dice, world) = (Dice::new(!seed), World::run(seed, Storage::Synchronous));
        let mut lines = lines_of(&world, Form::FULL, &mut dice);
        let Line { server, time, .. } = lines[lines.len() - 1];
        for (later, event, vote) in [(99, "state", json!(0)), (100, "restart", Value::Null)] {
            let step = json!({ "server": server, "event": event, "term": 999, "votedFor": vote });
            lines.push(Line { server, time: time + later, step });
        }
        let (mut set_back, mut from_start) = (lines.clone(), lines);
        let (moment, step) = (dice.below(time / 2 + 1), dice.pick(&[1, 5, 50]));
        set_back.iter_mut().filter(|line| line.time < moment).for_each(|line| line.time += step);
        let mut started = [0; SERVERS];
        for line in &mut from_start {
            if line.step["event"] == "restart" {
                started[line.server] = line.time;
            }
            line.time -= started[line.server];
        }
        // A second start in term 0 may be a copy of the first, so what follows it is only a guess.
        let is_boot = |line: &&Line| line.step["event"] == "restart" && line.step["term"] == 0;
        let boots = from_start.iter().filter(is_boot).filter(|line| line.server == server).count();
        for file in [Some(set_back), (boots == 1).then_some(from_start)].into_iter().flatten() {
            let (violations, findings) = verdict(&[text_of(&file, true)]);
            assert!(violations == 1 && findings.contains("forgets its vote"), "{seed}: {findings}");
        }
    }
}

#[test]
fn no_correct_run_is_accused_if_a_logger_repeats_a_field_with_a_stale_value() {
    let fields = [
        ("term", "currentTerm", "0"),
        ("role", "state", "\"leader\""),
        ("commit", "commitIndex", "0"),
        ("votedFor", "votedFor", "null"),
        ("log", "log", "[]"),
        ("logFrom", "logFrom", "1"),
        ("members", "members", "[0]"),
    ];
    for seed in seeds(0..u64::from(cases(30).cases)) {
        let (mut dice, world) = (Dice::new(!seed), World::run(seed, Storage::Synchronous));
        let (field, synonym, stale) = dice.pick(&fields);
        let key = format!("\"{}\":", dice.pick(&[field, synonym]));
        let places = dice.pick(&[[1, 0], [0, 1], [0, 2], [1, 1]]);
        let [before, after] = places.map(|count| format!("{key}{stale},").repeat(count));
        let text = |Line { mut step, .. }: Line| {
            let value = step.as_object_mut().and_then(|step| step.remove(field));
            let own = value.map_or_default(|value| format!("{before}{key}{value},{after}"));
            format!("{{{own}{}\n", &step.to_string()[1..])
        };
        let file = lines_of(&world, Form::FULL, &mut dice).into_iter().map(text).collect();
        let (violations, findings) = verdict(&[file]);
        assert!(violations == 0, "seed {seed}: {key}\n{findings}");
    }
}

#[test]
fn no_time_in_a_field_of_the_users_own_changes_a_report() {
    for seed in seeds(0..u64::from(cases(20).cases)) {
        let (mut dice, world) = (Dice::new(!seed), World::run(seed, Storage::RepliesEarly));
        let mut lines = lines_of(&world, Form::FULL, &mut dice);
        lines.truncate(dice.pick(&[4, 300]));
        let has_times = dice.one_in(2);
        let report = |lines: &[Line]| {
            let text = |Line { time, step, .. }: &Line| {
                let mut step = step.clone();
                step["time"] = has_times.then(|| format!("10:00:00.{time:04}")).into();
                format!("{step}\n")
            };
            let file: String = lines.iter().map(text).collect();
            let (outcome, findings) = check(TraceReader::default(), &[("f", file.as_bytes())]);
            (findings, outcome.report.remarks(&Texts::english()))
        };
        let plain = report(&lines);
        let key = dice.pick(&["time", "ts", "timestamp"]);
        let (is_nested, is_number) = (dice.one_in(2), dice.one_in(2));
        for Line { time, step, .. } in &mut lines {
            let falling = 9_999 - *time;
            let value = match is_number {
                true => json!(1_800_000_000 + falling),
                false => json!(format!("2031-07-04T10:00:00.{falling:04}Z")),
            };
            step["deadline"] = if is_nested { json!({ key: value }) } else { value };
        }
        assert_eq!(report(&lines), plain, "seed {seed}");
    }
}

/// Returns a line of another program with its time.
fn stamped(program: Program, Line { time, step, .. }: &Line) -> String {
    let text = step["text"].as_str().expect("the line has a text");
    let stamp = format!("2031-07-04T10:{:02}:{:02}.{}Z", time / 600, time / 10 % 60, time % 10);
    match program {
        Program::EtcdTrace => format!("{{\"ts\":\"{stamp}\",{}\n", &text[1..]),
        Program::Ccf => format!("{{\"h_ts\":{time},{}\n", &text[1..]),
        _ => format!("{stamp} INFO {text}\n"),
    }
}

#[test]
fn no_excerpt_of_another_programs_log_is_accused_in_any_order_that_its_lines_show() {
    use Program::{Ccf, Consul, Etcd, EtcdTrace, RaftRs};
    let mut accused = Vec::new();
    for seed in seeds(0..u64::from(cases(20).cases)) {
        let (mut dice, world) = (Dice::new(!seed), World::run(seed, Storage::Synchronous));
        for program in [Etcd, Consul, RaftRs, EtcdTrace, Ccf] {
            let line =
                |(time, (server, text))| Line { server, time, step: json!({ "text": text }) };
            let whole: Vec<Line> =
                program.lines(&world).into_iter().enumerate().map(line).collect();
            for nth in 0..10 {
                let (mut lines, arrangement) = excerpt(&whole, &mut dice);
                let skew = dice.pick(&[1, 1, 3, 40, 5_000]);
                skew_clocks(&mut lines, skew, &mut dice);
                let files = arrangement.apply(&lines, &mut dice);
                let text =
                    |file: &Vec<Line>| file.iter().map(|line| stamped(program, line)).collect();
                let texts: Vec<String> = files.iter().map(text).collect();
                let named: Vec<_> = texts.iter().map(|text| ("f", text.as_bytes())).collect();
                let (outcome, findings) = check(TraceReader::default(), &named);
                if outcome.summary.violations > 0 && arrangement.is_shown(&files[0], Some(skew)) {
                    let path = save(&format!("arranged-{program:?}-{seed}-{nth}"), &texts);
                    accused.push(format!("{path}: {arrangement:?}\n{findings}"));
                }
            }
        }
    }
    assert!(accused.is_empty(), "{}", accused.join("\n"));
}

/// Returns the number of violations in a file, and whether the report doubts its order.
fn verdict_and_doubt(file: &[Line]) -> (usize, bool) {
    let (outcome, _) = check(TraceReader::default(), &[("f", text_of(file, true).as_bytes())]);
    let remarks = outcome.report.remarks(&Texts::english());
    (outcome.summary.violations, remarks.iter().any(|remark| remark.contains("out of order")))
}

#[test]
fn only_a_file_that_shows_a_wrong_order_is_checked_less_and_the_report_says_so() {
    let mut caught = 0;
    for seed in seeds(0..u64::from(cases(30).cases)) {
        let (mut dice, world) = (Dice::new(!seed), World::run(seed, Storage::RepliesEarly));
        let lines = lines_of(&world, Form::FULL, &mut dice);
        let (violations, is_doubted) = verdict_and_doubt(&lines);
        assert!(!is_doubted, "seed {seed}");

        // Two servers read the clock in one order, and write their first lines in the other.
        let mut racing = lines.clone();
        if racing[0].server != racing[1].server {
            (racing[0].time, racing[1].time) = (racing[1].time, racing[0].time);
        }
        assert_eq!(verdict_and_doubt(&racing), (violations, false), "seed {seed}");
        caught += violations;

        let buffered = &Arrangement::Buffered(40).apply(&lines, &mut dice)[0];
        assert!(verdict_and_doubt(buffered).1 || !has_stale_time(buffered), "seed {seed}");
    }
    assert!(caught > 0 || has_fresh_seeds());
}
