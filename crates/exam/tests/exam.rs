//! Checks that every question has an answer and that the answer is correct.

use exam::{CHOSEN, ExamAnswer, ExamQuestion, ExamScore, Task, reason_against};
use raft::Term;
use script::Runner;

/// The number of generated questions to test after the curated ones.
const GENERATED: u64 = 300;

fn all() -> impl Iterator<Item = Task> {
    (0..CHOSEN + GENERATED).map(|number| exam::task(number).unwrap_or_else(|| panic!("{number}")))
}

#[test]
fn every_script_produces_the_logs_of_its_question() {
    for script in all().filter_map(|task| task.script) {
        let script = script::parse(&script).expect("the script parses");
        let mut runner = Runner::new();
        for line in &script.lines {
            runner.run_line(line, &mut Vec::new()).unwrap_or_else(|error| panic!("{error}"));
        }
        assert!(runner.cluster().violation().is_none());
    }
}

#[test]
fn figure_7_matches_the_paper() {
    let figure = all().find(|task| task.figure == Some("7")).expect("a question uses Figure 7");
    let logs = [
        "1114455666",
        "111445566",
        "1114",
        "11144556666",
        "111445566677",
        "1114444",
        "11122233333",
    ];
    let terms = |log: &str| {
        log.chars().filter_map(|term| term.to_digit(10).map(Term::from)).collect::<Vec<_>>()
    };
    assert_eq!(figure.logs, logs.map(terms));
}

#[test]
fn reachable_logs_are_never_reported_as_impossible() {
    let reachable = all().filter(|task| task.script.is_some());
    for Task { term, logs, .. } in reachable {
        assert_eq!(reason_against(term, &logs), None, "{logs:?}");
    }
}

#[test]
fn no_answer_can_be_guessed_from_the_kind_of_question() {
    let answers = |asked: fn(&Task) -> bool| {
        let right = all().filter(asked).filter(|task| task.answer == ExamAnswer::Is(true)).count();
        (right, all().filter(asked).count())
    };
    let can_arise = answers(|task| task.question == ExamQuestion::CanArise);
    let is_answered = answers(|task| matches!(task.question, ExamQuestion::IsAnswered(_)));
    for (right, of) in [can_arise, is_answered] {
        assert!((of / 4..=of * 3 / 4).contains(&right), "{right} of {of}");
    }
}

#[test]
fn the_correct_answer_is_among_the_choices() {
    for task in all() {
        let choices = task.choices();
        let chosen = task.right_choices();
        let named = chosen.iter().map(|nth| choices[usize::from(*nth)]);
        let servers = named.clone().filter_map(|choice| match choice {
            ExamAnswer::Servers(server) => server.iter().next(),
            _ => None,
        });
        let answer = match task.answer {
            ExamAnswer::Servers(_) => Some(ExamAnswer::Servers(servers.collect())),
            _ => named.clone().next().filter(|_| chosen.len() == 1),
        };
        assert_eq!(answer, Some(task.answer), "{choices:?}");
    }
}

#[test]
fn a_score_counts_each_question_once_and_survives_a_reload() {
    let score = ExamScore::default().after(true).after(false).at(7).after(false);
    assert_eq!(score, ExamScore { number: 7, right: 1, answered: 2, verdict: Some(false) });
    assert_eq!(score.to_string().parse(), Ok(score));
    assert_eq!(score.at(8).to_string().parse(), Ok(score.at(8)));
    for text in ["", "1 2", "1 2 1", "a b c", "1 1 1 maybe"] {
        assert!(text.parse::<ExamScore>().is_err(), "{text}");
    }
}
