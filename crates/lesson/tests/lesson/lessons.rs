//! Checks the lesson parser, and that every built-in lesson runs, is interactive and matches its
//! translations.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::PathBuf;

use cluster::Cluster;
use lesson::{
    Block, CardPart, Glossary, Inline, Landmark, Lesson, LessonErrorKind, Link, Page, Redirects,
    Target, read,
};
use script::{Instruction, Runner, Statement};
use text::Locale;

use super::support::inline_text;

/// The maximum number of sentences on a page.
const MAX_SENTENCES: usize = 3;

fn static_dir() -> PathBuf {
    let package = std::env::var_os("CARGO_MANIFEST_DIR").expect("Cargo runs the test");
    PathBuf::from(package).join("../../static")
}

fn glossary(lang: &str) -> Glossary {
    let text = fs::read_to_string(static_dir().join(format!("glossary/{lang}.md")));
    Glossary::read(&text.expect("the language has a glossary"))
        .unwrap_or_else(|error| panic!("glossary/{lang}.md:{error}"))
}

fn redirects() -> Redirects {
    let text = fs::read_to_string(static_dir().join("lessons/redirects.txt"));
    Redirects::read(&text.expect("the file is readable"))
        .unwrap_or_else(|line| panic!("redirects.txt:{line}: malformed"))
}

/// Returns the source of every lesson in a language, by slug.
fn files(lang: &str) -> BTreeMap<String, String> {
    let entries = fs::read_dir(static_dir().join("lessons").join(lang));
    let entries = entries.unwrap_or_else(|error| panic!("no lessons in {lang}: {error}"));
    entries
        .map(|entry| entry.expect("the folder can be read").path())
        .filter(|path| path.extension().is_some_and(|extension| extension == "md"))
        .map(|path| {
            let slug = path.file_stem().expect("a file has a name").to_string_lossy().into_owned();
            (slug, fs::read_to_string(&path).expect("a lesson is text"))
        })
        .collect()
}

/// Runs a check on every lesson in every language and returns one line per problem.
fn problems(check: impl Fn(&Lesson) -> Vec<String>) -> Vec<String> {
    let mut all = Vec::new();
    for lang in Locale::all().map(Locale::code) {
        for (slug, text) in files(lang) {
            match read(&slug, &text) {
                Ok(lesson) => all.extend(
                    check(&lesson).into_iter().map(|problem| format!("{lang}/{slug}.md:{problem}")),
                ),
                Err(error) => all.push(format!("{lang}/{slug}.md:{error}")),
            }
        }
    }
    all
}

fn assert_none(problems: &[String]) {
    assert!(problems.is_empty(), "{} problems:\n{}", problems.len(), problems.join("\n"));
}

#[test]
fn every_lesson_runs_and_its_expectations_hold() {
    let run =
        |lesson: &Lesson| lesson.check().err().map(|error| error.to_string()).into_iter().collect();
    assert_none(&problems(run));
}

#[test]
fn every_lesson_fits_into_a_workshop() {
    assert_none(&problems(|lesson| {
        let minutes = lesson.minutes;
        let is_challenge = lesson.pages.iter().any(|page| page.goal().is_some());
        let allowed = match (lesson.is_story, is_challenge) {
            (true, _) => 1..=3,
            (false, true) => 2..=30,
            (false, false) => 2..=8,
        };
        let fits = allowed.contains(&minutes);
        let long = (!fits).then(|| format!("1: takes {minutes} minutes"));
        let too_few_pages =
            (lesson.pages.len() < 3).then(|| "1: fewer than three pages".to_owned());
        let no_chapter = lesson.chapter.is_empty().then(|| "1: no chapter".to_owned());
        [long, too_few_pages, no_chapter].into_iter().flatten().collect()
    }));
}

#[test]
fn every_page_is_short_and_has_a_script_or_highlight_and_an_explanation() {
    assert_none(&problems(|lesson| {
        let page = |(nth, page): (usize, &Page)| {
            let line = format!("page {}", nth + 1);
            let sentences = page.body.iter().map(count_sentences).sum::<usize>();
            let long =
                (sentences > MAX_SENTENCES).then(|| format!("{line}: {sentences} sentences"));
            let is_static = page.lines.is_empty() && page.targets().is_empty();
            let is_static = is_static.then(|| format!("{line}: has no script and no highlight"));
            let is_unexplained = !lesson.is_story && page.explanation().is_empty();
            let missing = is_unexplained.then(|| format!("{line}: no explanation"));
            let lacks_feedback = page.choices().iter().any(|choice| choice.feedback.is_empty());
            let no_feedback = lacks_feedback.then(|| format!("{line}: a choice has no feedback"));
            [long, is_static, missing, no_feedback].into_iter().flatten()
        };
        lesson.pages.iter().enumerate().flat_map(page).collect()
    }));
}

#[test]
fn a_story_page_has_one_step_and_about_twenty_words() {
    assert_none(&problems(|lesson| {
        let is_long = |page: &Page| {
            let text = page.body.iter().map(text_of).collect::<String>();
            let words = text.split(' ').filter(|it| it.contains(char::is_alphanumeric)).count();
            words > 22 || page.lines.iter().filter(|it| lesson::is_step(&it.command)).count() > 1
        };
        let long = (1..).zip(&lesson.pages).filter(|(_, page)| lesson.is_story && is_long(page));
        long.map(|(number, _)| format!("page {number} is too long")).collect()
    }));
}

/// Pages with a goal are exempt because they always set up their own cluster. Stories are exempt
/// because their pages are too brief to mention the reset.
#[test]
fn a_page_that_resets_the_cluster_says_so() {
    let phrases = ["new cluster", "новый кластер", "новом кластере", "新集群"];
    let resets_silently = |page: &Page| {
        let text = page.body.iter().map(text_of).collect::<String>().to_lowercase();
        page.goal().is_none()
            && page.lines.iter().any(|line| matches!(line.command, Instruction::Cluster(_)))
            && !phrases.iter().any(|phrase| text.contains(phrase))
    };
    assert_none(&problems(|lesson| {
        let scripted = (1..).zip(&lesson.pages).filter(|(_, page)| !page.lines.is_empty());
        let silent = scripted.skip(1).filter(|(_, page)| !lesson.is_story && resets_silently(page));
        silent
            .map(|(number, _)| format!("page {number}: resets the cluster without saying so"))
            .collect()
    }));
}

/// Stories are exempt because they advance automatically.
#[test]
fn every_page_asks_for_an_action_or_an_answer() {
    let is_interactive = |page: &Page| page.has_task() || !page.choices().is_empty();
    assert_none(&problems(|lesson| {
        let pages = lesson.pages.iter().enumerate().filter(|_| !lesson.is_story);
        let missing = pages.filter(|(_, page)| !is_interactive(page));
        missing.map(|(nth, _)| format!("page {} asks for nothing", nth + 1)).collect()
    }));
}

/// Returns a lesson's predictions, the pages with both a question and a task, and their numbers.
fn predictions(lesson: &Lesson) -> impl Iterator<Item = (usize, &Page)> {
    (1..).zip(&lesson.pages).filter(|(_, page)| page.has_task() && !page.choices().is_empty())
}

/// The reader acts only after answering, so the text of a prediction describes the action as a
/// condition and does not point at a button.
#[test]
fn a_prediction_does_not_ask_for_its_action() {
    let is_button = |target: &Target| {
        use CardPart::{Crash, Heartbeat, More, Pause, Request, Restart, Resume, Timeout};
        let buttons = [Crash, Restart, Pause, Resume, Timeout, Heartbeat, Request, More];
        matches!(target, Target::Button(_))
            || matches!(target, Target::Server(_, Some(part)) if buttons.contains(part))
    };
    assert_none(&problems(|lesson| {
        let mut problems = Vec::new();
        for (number, page) in predictions(lesson) {
            let buttons = page.targets().into_iter().filter(is_button);
            problems.extend(buttons.map(|button| format!("page {number}: points at {button}")));
            let blocks = page.body.iter().filter(|block| !matches!(block, Block::Choices(_)));
            let text = format!(" {}", blocks.map(text_of).collect::<String>().to_lowercase());
            if ![" if ", " если ", "如果"].iter().any(|word| text.contains(word)) {
                problems.push(format!("page {number}: is not worded as a condition"));
            }
        }
        problems
    }));
}

/// A violation stops the run, and a banner then tells the reader to go back or start again.
#[test]
fn no_page_opens_on_a_stopped_run() {
    let mut stopped = Vec::new();
    for lesson in super::support::catalog("en").lessons() {
        let states = (1..).zip(lesson.opening_states());
        let pages = states.filter(|(_, cluster)| cluster.violation().is_some());
        stopped.extend(pages.map(|(number, _)| format!("{} {number}", lesson.slug)));
    }
    assert_none(&stopped);
}

fn count_sentences(block: &Block) -> usize {
    match block {
        Block::Heading(_) => 0,
        Block::Paragraph(line) => count_sentence_ends(&inline_text(line)).max(1),
        Block::List(_, items) => {
            let count_in_item = |item: &Vec<Block>| {
                item.iter().map(|block| count_sentence_ends(&text_of(block))).sum::<usize>()
            };
            items.iter().map(count_in_item).sum::<usize>().max(1)
        }
        Block::Code(_) => 1,
        Block::Quote(blocks) => blocks.iter().map(count_sentences).sum(),
        // Choices do not count, because their feedback is shown only after one has been selected.
        Block::Choices(_) => 0,
    }
}

fn count_sentence_ends(text: &str) -> usize {
    let chars: Vec<char> = text.chars().collect();
    let is_end = |&(at, c): &(usize, &char)| match c {
        '。' | '！' | '？' => true,
        '.' | '!' | '?' | '…' => {
            let next = chars[at + 1..].iter().find(|c| !"\"'”»)".contains(**c));
            next.is_none_or(|next| next.is_whitespace())
        }
        _ => false,
    };
    chars.iter().enumerate().filter(is_end).count()
}

fn text_of(block: &Block) -> String {
    match block {
        Block::Heading(line) | Block::Paragraph(line) => inline_text(line),
        Block::List(_, items) => items.iter().flatten().map(text_of).collect::<Vec<_>>().join(" "),
        Block::Code(code) => code.clone(),
        Block::Quote(blocks) => blocks.iter().map(text_of).collect::<Vec<_>>().join(" "),
        Block::Choices(choices) => {
            let lines =
                choices.iter().flat_map(|it| [inline_text(&it.answer), inline_text(&it.feedback)]);
            lines.collect::<Vec<_>>().join(" ")
        }
    }
}

/// Runs script lines and returns whether all of them succeed.
fn run(runner: &mut Runner, lines: &[Statement]) -> bool {
    lines.iter().all(|line| runner.run_line(line, &mut Vec::new()).is_ok())
}

/// Returns whether the target exists in this cluster.
fn exists(target: &Target, cluster: &Cluster) -> bool {
    match target {
        Target::Server(server, part) => cluster.node(*server).is_some_and(|node| match part {
            Some(CardPart::Entry(index)) => node.persistent().log.get(*index).is_some(),
            Some(CardPart::Crash) => !node.is_crashed(),
            Some(CardPart::Restart) => node.is_crashed(),
            Some(CardPart::Pause) => !node.is_paused(),
            Some(CardPart::Resume) => node.is_paused(),
            _ => true,
        }),
        Target::Leader => cluster.leader().is_some(),
        Target::Messages(from, to, kind) => {
            let mut envelopes = cluster.network().envelopes().iter();
            envelopes.any(|envelope| {
                let kind_matches = kind.is_none_or(|kind| kind == envelope.message.kind());
                kind_matches && (envelope.from, envelope.to) == (*from, *to)
            })
        }
        Target::Landmark(Landmark::Messages) => !cluster.network().envelopes().is_empty(),
        Target::Button(_) | Target::Property(_) | Target::Landmark(_) => true,
    }
}

/// The elements that a page's text highlights must exist when the page opens. Those that its
/// explanation highlights must exist when the page ends.
#[test]
fn highlighted_targets_exist_when_they_are_shown() {
    assert_none(&problems(|lesson| {
        let mut runner = Runner::new();
        let mut problems = Vec::new();
        for (nth, page) in lesson.pages.iter().enumerate() {
            let (opening, rest) = page.lines.split_at(page.setup_len());
            if !run(&mut runner, opening) {
                break;
            }
            let cluster = runner.cluster();
            let missing = page.targets().into_iter().filter(|target| !exists(target, cluster));
            problems.extend(missing.map(|target| format!("page {}: no {target}", nth + 1)));
            if !run(&mut runner, rest) {
                break;
            }
            let targets = page.explanation_targets().into_iter();
            let missing = targets.filter(|target| !exists(target, runner.cluster()));
            problems.extend(missing.map(|it| format!("page {}: no {it} at the end", nth + 1)));
        }
        problems
    }));
}

/// Returns the links that point to no lesson or glossary entry.
fn broken_links<'a>(
    blocks: impl Iterator<Item = &'a Block>,
    known: &BTreeSet<String>,
) -> Vec<String> {
    let broken = |link: &Link| match link {
        Link::Glossary(id) if !known.contains(&format!("glossary#{id}")) => {
            Some(format!("1: broken link to glossary#{id}"))
        }
        Link::Lesson(to) if !known.contains(to) => Some(format!("1: broken link to {to}")),
        _ => None,
    };
    blocks.flat_map(Block::links).filter_map(broken).collect()
}

/// Returns every valid destination of a link to a lesson or to the glossary.
fn destinations() -> BTreeSet<String> {
    let (glossary, redirects) = (glossary("en"), redirects());
    let terms = glossary.entries().iter().map(|entry| format!("glossary#{}", entry.id));
    let retired = redirects.iter().map(|redirect| redirect.from.clone());
    files("en").into_keys().chain(terms).chain(retired).collect()
}

#[test]
fn lesson_links_resolve() {
    let known = destinations();
    assert_none(&problems(|lesson| {
        let blocks = lesson.pages.iter().flat_map(|page| page.body.iter().chain(&page.notes));
        broken_links(blocks, &known)
    }));
}

#[test]
fn the_glossary_has_the_same_entries_in_every_language() {
    let ids = |glossary: &Glossary| -> BTreeSet<String> {
        glossary.entries().iter().map(|entry| entry.id.clone()).collect()
    };
    let (english, known) = (glossary("en"), destinations());
    for lang in Locale::all().map(Locale::code) {
        let glossary = glossary(lang);
        assert_eq!(ids(&glossary), ids(&english), "glossary/{lang}.md");
        let blocks = glossary.entries().iter().flat_map(|entry| &entry.definition);
        assert_eq!(broken_links(blocks, &known), [""; 0], "glossary/{lang}.md");
    }
}

#[test]
fn redirects_lead_from_retired_lessons_to_existing_pages() {
    let files = files("en");
    for redirect in redirects().iter() {
        assert!(!files.contains_key(&redirect.from), "{redirect:?}: the lesson still exists");
        let target = files.get(&redirect.to).and_then(|text| read(&redirect.to, text).ok());
        assert!(target.is_some_and(|it| redirect.page < it.pages.len()), "{redirect:?}");
    }
}

#[test]
fn no_two_lessons_share_a_keyword() {
    let mut all = Vec::new();
    for lang in Locale::all().map(Locale::code) {
        let mut owners = BTreeMap::new();
        for (slug, text) in files(lang) {
            for word in read(&slug, &text).map_or_default(|lesson| lesson.keywords) {
                let other = owners.insert(word.to_lowercase(), slug.clone());
                all.extend(other.map(|it| format!("{lang}/{slug}.md: {word} is also in {it}")));
            }
        }
    }
    assert_none(&all);
}

#[test]
fn every_cited_section_is_linked() {
    assert_none(&problems(|lesson| {
        let page = |page: &Page| page.body.iter().chain(&page.notes).map(unlinked_text).collect();
        let texts: Vec<String> = lesson.pages.iter().map(page).collect();
        let unlinked = texts.iter().enumerate().filter(|(_, text)| text.contains('§'));
        unlinked.map(|(nth, text)| format!("page {}: {text}", nth + 1)).collect()
    }));
}

/// Returns the text of a block outside its links.
fn unlinked_text(block: &Block) -> String {
    let word = |part: &Inline| match part {
        Inline::Link(..) | Inline::Strong(_) | Inline::Emphasis(_) => String::new(),
        part => inline_text(std::slice::from_ref(part)),
    };
    match block {
        Block::Paragraph(line) => line.iter().map(word).collect(),
        Block::Choices(choices) => choices.iter().flat_map(|it| &it.feedback).map(word).collect(),
        Block::Quote(blocks) => blocks.iter().map(unlinked_text).collect(),
        Block::List(_, items) => items.iter().flatten().map(unlinked_text).collect(),
        block => text_of(block),
    }
}

#[test]
fn only_known_sections_become_links() {
    let text = "§5.4.2, §6.2. §99 §§7 §.§";
    let lesson = read("t", &format!("{FRONT_MATTER}\n{text}")).expect("the lesson is valid");
    let [Block::Paragraph(line)] = &lesson.pages[0].body[..] else { panic!("{lesson:?}") };
    let link = |part: &Inline| match part {
        Inline::Link(Link::Web(to), of) => Some((inline_text(of), to.clone())),
        _ => None,
    };
    let links: Vec<_> = line.iter().filter_map(link).collect();
    let [(rule, to_rule), (quorum, to_quorum), (compaction, _)] = &links[..] else {
        panic!("{links:?}")
    };
    assert_eq!([rule, quorum, compaction], ["§5.4.2", "§6.2", "§7"]);
    assert_eq!(to_rule, "https://raft.github.io/raft.pdf#page=8");
    assert!(to_quorum.contains("dissertation"), "{to_quorum}");
    assert_eq!(inline_text(line), text);
}

/// Returns the parts of a lesson that must be the same in every language.
fn structure(lesson: &Lesson) -> Vec<String> {
    let page = |page: &Page| {
        let commands: Vec<String> =
            page.lines.iter().map(|line| line.command.to_string()).collect();
        let names = |targets: Vec<Target>| -> BTreeSet<String> {
            targets.iter().map(Target::to_string).collect()
        };
        let targets = [page.targets(), page.explanation_targets()].map(names);
        let choices: Vec<bool> = page.choices().iter().map(|choice| choice.is_correct).collect();
        let is_explained = !page.explanation().is_empty();
        format!("{targets:?}, choices {choices:?}, explained: {is_explained}, {commands:?}")
    };
    let questions: Vec<usize> = lesson.questions.iter().map(|question| question.page).collect();
    let metadata = (lesson.minutes, lesson.order, lesson.is_story);
    let front = format!("{metadata:?}, questions on {questions:?}, {} pages", lesson.pages.len());
    [front].into_iter().chain(lesson.pages.iter().map(page)).collect()
}

#[test]
fn translations_have_the_same_commands_and_targets() {
    let english = files("en");
    let mut all = Vec::new();
    for lang in Locale::all().map(Locale::code) {
        let translated = files(lang);
        if translated.is_empty() {
            continue;
        }
        let missing = english.keys().filter(|slug| !translated.contains_key(*slug));
        all.extend(missing.map(|slug| format!("{lang}/{slug}.md is missing")));
        for (slug, text) in translated {
            let lessons =
                english.get(&slug).map(|english| (read(&slug, english), read(&slug, &text)));
            match lessons {
                Some((Ok(english), Ok(lesson))) if structure(&english) == structure(&lesson) => {
                    // People search for the paper's English terms in every language.
                    let missing =
                        english.keywords.iter().filter(|it| !lesson.keywords.contains(it));
                    all.extend(missing.map(|word| format!("{lang}/{slug}.md lacks {word}")));
                }
                Some((Ok(english), Ok(lesson))) => {
                    let parts = structure(&english).into_iter().zip(structure(&lesson)).enumerate();
                    all.extend(parts.filter(|(_, (ours, theirs))| ours != theirs).map(
                        |(page, (en, it))| {
                            format!("{lang}/{slug}.md: page {page}:\n  {en}\n  {it}")
                        },
                    ));
                }
                Some((_, Err(error)) | (Err(error), _)) => {
                    all.push(format!("{lang}/{slug}.md:{error}"))
                }
                None => all.push(format!("{lang}/{slug}.md has no English lesson")),
            }
        }
    }
    assert_none(&all);
}

const FRONT_MATTER: &str = "---\ntitle: T\nsummary: S\nminutes: 2\norder: 1\n---\n";

fn parse_error(rest: &str) -> (usize, LessonErrorKind) {
    let error = read("slip", &format!("{FRONT_MATTER}{rest}")).expect_err("the lesson is invalid");
    (error.line, error.kind)
}

#[test]
fn parse_errors_report_their_line() {
    assert_eq!(
        read("a", "# Text").map_err(|error| error.kind),
        Err(LessonErrorKind::NoFrontMatter)
    );
    let front = read("a", "---\ntitle: T\nminutes: soon\n---\n\nText").expect_err("no number");
    assert_eq!((front.line, front.kind), (3, LessonErrorKind::InvalidNumber("soon".into())));
    let front = read("a", "---\ntitle: T\nspeed: 1\n---\n\nText").expect_err("no such key");
    assert_eq!((front.line, front.kind), (3, LessonErrorKind::UnknownKey("speed".into())));
    let script = parse_error("\nText\n\n```raft\ncluster 5\n\nfly\n```\n");
    assert!(matches!(script, (13, LessonErrorKind::Script(_))), "{script:?}");
    assert_eq!(parse_error("\nText\n\n```raft\nhold\n"), (10, LessonErrorKind::UnclosedFence));
    assert_eq!(parse_error("\nOne\n\n---\n\n\n"), (11, LessonErrorKind::EmptyPage));
    assert_eq!(parse_error("\nOne\n\n???\n\nA\n\n???\n"), (14, LessonErrorKind::DuplicateNotes));
    assert_eq!(parse_error("\nOne\n\n???\n\n```raft\n"), (12, LessonErrorKind::CommandsInNotes));
    let link = parse_error("\nOne\nand [two](javascript:alert(1)).\n");
    assert_eq!(link, (9, LessonErrorKind::Link("javascript:alert(1)".into())));
    let target = parse_error("\nOne\n\n[two](#S0)\n");
    assert_eq!(target, (10, LessonErrorKind::NoSuchTarget("#S0".into())));
    assert_eq!(parse_error("\n![pic](https://a.example/x.png)\n").1, LessonErrorKind::Image);
    assert_eq!(parse_error(&">".repeat(4_000)).1, LessonErrorKind::TooDeep);
    let question =
        read("a", "---\nquestion 4: Why?\ntitle: T\nsummary: S\nminutes: 2\norder: 1\n---\n\nA");
    let question = question.expect_err("there is one page");
    assert_eq!((question.line, question.kind), (2, LessonErrorKind::NoSuchPage(4)));
}

/// Parses a one-page lesson whose question has these choices.
#[test]
fn a_question_is_all_of_the_text_before_the_choices() {
    let page = "# Terms\n\n> Who *leads*\n> term 2?\n\n- S1 is down\n\nThink first.\n\n- [x] S2\n- [ ] S1\n  No.\n\nAfterwards.\n";
    let lesson =
        read("test", &test_support::lessons::lesson_file(&[page])).expect("the lesson is valid");
    assert_eq!(lesson.pages[0].question(), "Terms Who leads term 2? S1 is down Think first.");
}

fn question(choices: &str) -> Result<Lesson, (usize, LessonErrorKind)> {
    let text = format!("{FRONT_MATTER}\nWho?\n\n{choices}\n");
    read("q", &text).map_err(|error| (error.line, error.kind))
}

#[test]
fn a_task_list_becomes_choices_with_explanations() {
    let tight = question("- [ ] S1: a\n  Its log is short,\n  see §5.4.1.\n- [x] S2");
    let loose = question("* [ ] S1: a\n  Its log is short,\n  see §5.4.1.\n\n* [x] S2\n");
    assert_eq!(tight, loose);
    let lesson = tight.expect("the lesson is valid");
    let choices = lesson.pages[0].choices().iter();
    let choices: Vec<_> = choices
        .map(|it| (inline_text(&it.answer), inline_text(&it.feedback), it.is_correct))
        .collect();
    let first = ("S1: a".to_owned(), "Its log is short, see §5.4.1.".to_owned(), false);
    assert_eq!(choices, [first, ("S2".to_owned(), String::new(), true)]);
}

#[test]
fn errors_in_choices_report_their_line() {
    let error_in = |choices: &str| question(choices).expect_err("the lesson is invalid");
    assert_eq!(error_in("- [x] S1"), (10, LessonErrorKind::ChoiceCount));
    assert_eq!(error_in("- [ ] S1\n  No.\n- [ ] S2\n  No."), (10, LessonErrorKind::ChoiceCount));
    assert_eq!(error_in(&"- [x] S1\n".repeat(5)), (10, LessonErrorKind::ChoiceCount));
    assert_eq!(error_in("- [x] S1\n- [ ] S2"), (10, LessonErrorKind::MissingFeedback));
    assert_eq!(error_in("- [x] S1\n- S2"), (10, LessonErrorKind::ChoicesMixed));
    assert_eq!(
        error_in("- [x] S1\n- [x] S2\n\nOr\n\n- [x] S1\n- [x] S2").1,
        LessonErrorKind::ChoicesMixed
    );
    assert_eq!(error_in("> - [x] S1\n> - [x] S2").1, LessonErrorKind::ChoicesMixed);
}

#[test]
fn quotes_are_curly_except_in_code() {
    let text = "---\ntitle: T\nsummary: S\nminutes: 2\norder: 1\n---\n\nIt's \"a\", `\"b\"`.";
    let lesson = read("t", text).expect("the lesson is valid");
    assert_eq!(text_of(&lesson.pages[0].body[0]), "It’s “a”, \"b\".");
}

#[test]
fn a_page_has_text_notes_and_commands() {
    let text = "\n# Head\n\nA **bold** [link](https://raft.github.io) to [S1](#S1-log).\n\n```raft\nhold\n```\n\n???\n\nSay *it*.\n\n---\n\n<b>no markup</b>\n\n```\n---\n```\n";
    let lesson = read("ok", &format!("{FRONT_MATTER}{text}")).expect("the lesson is valid");
    let [first, second] = &lesson.pages[..] else { panic!("two pages: {lesson:?}") };
    assert_eq!(first.lines.iter().map(|line| line.number).collect::<Vec<_>>(), [13]);
    assert_eq!(first.targets().len(), 1);
    assert_eq!(first.notes.len(), 1);
    assert!(matches!(&first.body[..], [Block::Heading(_), Block::Paragraph(_)]), "{first:?}");
    let texts: Vec<String> = second.body.iter().map(text_of).collect();
    assert_eq!(texts, ["<b>no markup</b>", "---"]);
}

#[test]
fn an_explanation_is_separate_from_the_text_and_the_speaker_notes() {
    for marker in ["[!EXPLANATION]\n>", "[!explanation]\n>\n>", "[!EXPLANATION]"] {
        let quotes = format!("> A quote.\n\n```raft\nhold\n```\n\n> {marker} [S2](#S2) wins.");
        let text =
            format!("{FRONT_MATTER}\nWho wins, [S1](#S1)?\n\n{quotes}\n\n???\n\nPoll the class.\n");
        let lesson = read("t", &text).expect("the lesson is valid");
        let page = &lesson.pages[0];
        let texts = |blocks: &[Block]| blocks.iter().map(text_of).collect::<Vec<_>>();
        assert_eq!(texts(&page.body), ["Who wins, S1?", "A quote."]);
        assert_eq!(texts(page.explanation()), ["S2 wins."]);
        assert_eq!(texts(page.speaker_notes()), ["Poll the class."]);
        let targets = [page.targets(), page.explanation_targets()].concat();
        assert_eq!(targets.iter().map(Target::to_string).collect::<Vec<_>>(), ["S1", "S2"]);
    }
    assert_eq!(parse_error("\n> [!EXPLANATION]\n> Alone.\n").1, LessonErrorKind::EmptyPage);
}

#[test]
fn a_link_can_point_to_the_glossary() {
    let text = format!("{FRONT_MATTER}\nA [term](glossary.md#term) and [terms](terms.md).");
    let lesson = read("t", &text).expect("the lesson is valid");
    let links = lesson.pages[0].body[0].links();
    assert!(matches!(links[..], [Link::Glossary(id), Link::Lesson(_)] if id == "term"));
    assert_eq!(
        parse_error("\n[a](glossary.md#A!)").1,
        LessonErrorKind::Link("glossary.md#A!".into())
    );
}

#[test]
fn a_section_of_the_dissertation_links_to_the_dissertation() {
    let text = "Dissertation §5.1, §5.1 of the dissertation, 博士论文 §5.1, §4.2.2 and §5.1.";
    let lesson = read("t", &format!("{FRONT_MATTER}\n{text}")).expect("the lesson is valid");
    let is_dissertation =
        |link: &Link| matches!(link, Link::Web(to) if to.contains("dissertation"));
    let links: Vec<_> = lesson.pages[0].body[0].links().into_iter().map(is_dissertation).collect();
    assert_eq!(links, [true, true, true, true, false]);
}

#[test]
fn both_spellings_of_a_target_name_the_same_element() {
    for (documented, original) in [
        ("timeline", "tape"),
        ("messages", "notes"),
        ("inspector", "why"),
        ("properties", "lamps"),
        ("S3-volatile", "S3-head"),
        ("button-branches", "button-futures"),
    ] {
        let find = |name| Target::from_name(name).expect(name);
        assert_eq!(find(documented), find(original));
    }
}
