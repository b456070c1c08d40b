//! Checks that every question has an answer and that the answer is correct.

use std::collections::BTreeMap;

use exam::{
    Attempt, CURATED_COUNT, ExamAnswer, ExamPlan, ExamQuestion, ExamScore, Justification,
    PlanError, Task, check_logs,
};
use expect_test::expect;
use raft::{EntryId, ServerId, ServerSet, Term};
use script::Runner;
use test_support::cases::seeds;

/// The number of generated questions to test after the curated ones.
const GENERATED: u64 = 300;

fn all_tasks() -> impl Iterator<Item = Task> {
    (0..CURATED_COUNT + GENERATED)
        .map(|number| exam::task(number).unwrap_or_else(|| panic!("{number}")))
}

#[test]
fn every_script_produces_the_logs_of_its_question() {
    for script in all_tasks().filter_map(|task| task.script) {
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
    let figure =
        all_tasks().find(|task| task.figure == Some("7")).expect("a question uses Figure 7");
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
    let reachable = all_tasks().filter(|task| task.script.is_some());
    for Task { term, logs, .. } in reachable {
        assert_eq!(check_logs(term, &logs), None, "{logs:?}");
    }
}

#[test]
fn in_figure_8_c_s5_can_overwrite_an_entry_that_is_on_a_majority() {
    let task = exam::task(9).expect("a curated question");
    assert_eq!((task.figure, task.answer), (Some("8 (c)"), ExamAnswer::UpTo(1)));
    let entry = EntryId { index: 2, term: 2 };
    assert_eq!(task.first_unsafe_entry(), Some((entry, ServerSet::first(3))));
    assert!(
        matches!(task.justification, Justification::Winners(_, by) if by == ServerId::new(5)),
        "{:?}",
        task.justification
    );
}

#[test]
fn the_server_that_overwrites_an_entry_can_win_and_lacks_it() {
    for task in all_tasks() {
        let Justification::Winners(winners, overwriter) = task.justification else { continue };
        assert_eq!(overwriter.is_some(), task.first_unsafe_entry().is_some());
        if let Some((server, (_, holders))) = overwriter.zip(task.first_unsafe_entry()) {
            assert!(winners.contains(server) && !holders.contains(server), "{task:?}");
        }
    }
}

#[test]
fn a_replay_starts_at_the_last_relevant_election_or_at_the_request() {
    for task in all_tasks().filter(|task| task.script.is_some()) {
        let (_, last_part) = task.split_script().expect("every script has a last part");
        let is_request = matches!(task.question, ExamQuestion::IsAnswered(_));
        assert!(last_part.starts_with(if is_request { "request" } else { "timeout" }), "{task:?}");
    }
    let figure_7 = exam::task(4).expect("a curated question");
    let (_, last_part) = figure_7.split_script().expect("its logs can occur");
    assert!(last_part.starts_with("timeout S5") && last_part.lines().count() < 12, "{last_part}");
}

fn plan(topics: &str, questions: usize, seed: u64) -> ExamPlan {
    ExamPlan::parse([topics, &questions.to_string(), &seed.to_string()]).expect("a valid plan")
}

/// Asserts that always giving the most common answer to each kind of question scores little better
/// than chance.
fn assert_balanced(tasks: impl Iterator<Item = Task>) {
    let mut counts: BTreeMap<(&str, usize), BTreeMap<_, usize>> = BTreeMap::new();
    for task in tasks {
        let kind = match task.question {
            ExamQuestion::CanWin => ("elections", 22),
            ExamQuestion::CanOccur => ("logs", 60),
            ExamQuestion::IsSafe => ("safety", 45),
            ExamQuestion::IsAnswered(copies) => {
                assert!(!copies.reelected, "questions with a restarted leader are never selected");
                ("clients", 60)
            }
        };
        *counts.entry(kind).or_default().entry(task.correct_choices()).or_default() += 1;
    }
    assert_eq!(counts.len(), 4);
    for ((kind, max_percent), answers) in counts {
        let total: usize = answers.values().sum();
        assert!(answers.values().all(|it| it * 100 <= total * max_percent), "{kind}: {answers:?}");
    }
}

#[test]
fn guessing_does_not_pay_in_an_exam() {
    let exams = seeds(1..=6).map(|seed| plan("elections,logs,safety,clients", 20, seed));
    // The selection balances only the number of winners, and randomness decides who they are. So that
    // topic needs a sample in which random variation cannot reach the limit.
    let exams = exams.chain(seeds(7..=22).map(|seed| plan("elections", 15, seed)));
    assert_balanced(exams.flat_map(|exam| exam.questions()).map(|(_, task)| task));
}

#[test]
fn guessing_does_not_pay_in_practice() {
    assert!((0..CURATED_COUNT - 1).all(|number| exam::next_number(number) == number + 1));
    let numbers =
        std::iter::successors(Some(CURATED_COUNT), |number| Some(exam::next_number(*number)));
    assert_balanced(numbers.skip(1).take(300).filter_map(exam::task));
}

#[test]
fn an_exam_has_the_requested_number_of_different_questions_on_its_topics() {
    for seed in seeds(0..5) {
        let questions = plan("clients", 15, seed).questions();
        let mut kinds: Vec<_> = questions.iter().map(|it| format!("{:?}", it.1.question)).collect();
        kinds.sort();
        kinds.dedup();
        assert_eq!(kinds.iter().filter(|kind| kind.starts_with("IsAnswered")).count(), 15);
    }
    let questions = plan("safety,elections", 30, u64::MAX).questions();
    let count = |kind| questions.iter().filter(|(_, task)| task.question == kind).count();
    assert_eq!([ExamQuestion::CanWin, ExamQuestion::IsSafe].map(count), [15, 15]);
}

/// Links and stored rooms depend on these values, so a change here breaks compatibility.
#[test]
fn links_and_numbers_always_identify_the_same_questions() {
    let questions = ExamPlan::default().questions();
    assert!(questions.iter().all(|(number, task)| exam::task(*number).as_ref() == Some(task)));
    let line = |(number, task): &(u64, Task)| format!("{number}: {:?}\n", task.logs);
    expect![[r#"
        545275734: [[1, 3, 3], [1], [1], [1, 3], [1]]
        354258025: [[1, 4, 4], [1, 4, 4], [1], [1, 1], [1]]
        710314631: [[1, 3, 3], [1, 3], [1], [1, 3], [1, 3, 3]]
        133572016: [[1], [1], [1]]
        101781411: [[1, 1, 3, 4], [1, 1, 3], [1], [1, 1, 3], [1, 1, 3]]
        966553192: [[1], [1], [1], [1], [1]]
        975731067: [[1, 1], [1], [3, 3, 3], [1], [1]]
        660523842: [[1, 2, 2, 3], [1, 2, 2], [1, 2], [1, 2, 2], [1, 2, 2]]
        42411771: [[1], [1], [1, 3], [1, 1], [1, 3]]
        344231464: [[1, 2], [1, 3], [1], [1, 2], [1, 3]]
    "#]]
    .assert_eq(&questions.iter().map(line).collect::<String>());
}

#[test]
fn a_plan_is_validated_and_normalized() {
    assert_eq!(
        plan("safety, logs,logs", 5, 7).to_string(),
        "topics=logs,safety&questions=5&seed=7"
    );
    for (values, error) in [
        (["", "5", "1"], PlanError::Topics),
        (["logs,paxos", "5", "1"], PlanError::Topics),
        (["logs", "16", "1"], PlanError::Questions(15)),
        (["logs,safety,clients", "0", "1"], PlanError::Questions(30)),
        (["logs", "5", "-1"], PlanError::Seed),
    ] {
        assert_eq!(ExamPlan::parse(values), Err(error), "{values:?}");
    }
}

#[test]
fn an_attempt_scores_exact_answers() {
    // The correct choices of these questions are S1 and S2, No, and No.
    let tasks: Vec<Task> = all_tasks().take(3).collect();
    let partial: Attempt = [[0].into(), [1].into(), [].into()].into_iter().collect();
    assert_eq!((partial.answered(), partial.score(&tasks)), (2, 1));
    let exact: Attempt = [[0, 1].into(), [1].into()].into_iter().collect();
    assert_eq!((exact.answered(), exact.score(&tasks)), (2, 2));
}

#[test]
fn the_correct_answer_is_among_the_choices() {
    for task in all_tasks() {
        let choices = task.choices();
        let correct_indexes = task.correct_choices();
        assert!(!correct_indexes.is_empty(), "an empty answer cannot be submitted");
        let correct_choices = correct_indexes.iter().map(|nth| choices[usize::from(*nth)]);
        let servers = correct_choices.clone().filter_map(|choice| match choice {
            ExamAnswer::Servers(server) => server.iter().next(),
            _ => None,
        });
        let answer = match task.answer {
            ExamAnswer::Servers(_) => Some(ExamAnswer::Servers(servers.collect())),
            _ => correct_choices.clone().next().filter(|_| correct_indexes.len() == 1),
        };
        assert_eq!(answer, Some(task.answer), "{choices:?}");
    }
}

#[test]
fn a_score_counts_each_question_once_and_survives_a_reload() {
    let score = ExamScore::default().after(true).after(false).at(7).after(false);
    assert_eq!(score, ExamScore { number: 7, correct: 1, answered: 2, verdict: Some(false) });
    assert_eq!(score.to_string().parse(), Ok(score));
    assert_eq!(score.at(8).to_string().parse(), Ok(score.at(8)));
    for text in ["", "1 2", "1 2 1", "a b c", "1 1 1 maybe"] {
        assert!(text.parse::<ExamScore>().is_err(), "{text}");
    }
}
