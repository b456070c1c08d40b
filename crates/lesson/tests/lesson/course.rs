//! The course as a whole: tracks, the order of choices, redirects, the glossary and key moments.

use std::collections::BTreeSet;

use lesson::{
    Block, Catalog, CompletedLessons, FROM_A_FILE, Glossary, Inline, LessonErrorKind, Page, Plan,
    Redirects, Track, choice_order, minutes,
};
use script::{Instruction, Statement};
use text::Locale;

use super::support::catalog;

#[test]
fn the_tracks_take_as_long_as_their_names_say() {
    let catalog = catalog("en");
    for (track, name) in [(Track::Overview, 15), (Track::Core, 45), (Track::Lecture, 90)] {
        let total = minutes(&track.plan(&catalog).lessons(&catalog));
        assert!(
            total * 20 <= name * 21 && total * 4 >= name * 3,
            "{track:?} takes {total} minutes"
        );
    }
}

#[test]
fn every_lesson_of_a_track_exists() {
    let catalog = catalog("en");
    for &track in Track::ALL {
        assert_eq!(Track::from_id(track.id()), Some(track));
        let missing = track.slugs().iter().filter(|slug| catalog.get(slug).is_none());
        let missing: Vec<_> = missing.collect();
        assert!(missing.is_empty(), "{track:?}: {missing:?}");
    }
}

/// **Next lesson** follows the course order, so it stays within a topic until the topic ends.
#[test]
fn every_language_has_the_same_topics_each_of_consecutive_lessons() {
    let topics = |lang| -> Vec<(String, usize)> {
        let catalog = catalog(lang);
        let topics = catalog.lessons().chunk_by(|a, b| a.chapter == b.chapter);
        topics.map(|lessons| (lessons[0].chapter.clone(), lessons.len())).collect()
    };
    let (names, sizes): (Vec<_>, Vec<_>) = topics("en").into_iter().unzip();
    assert_eq!(names[..2], ["Leader election", "Log replication"]);
    for lang in Locale::all().map(Locale::code) {
        let (names, translated_sizes): (BTreeSet<_>, Vec<_>) = topics(lang).into_iter().unzip();
        assert_eq!(names.len(), translated_sizes.len(), "{lang} splits a topic: {names:?}");
        assert_eq!(translated_sizes, sizes, "{lang}");
    }
}

#[test]
fn the_schedules_in_the_teaching_guide_match_the_tracks() {
    let guide = include_str!("../../../../docs/teaching.md");
    let catalog = catalog("en");
    for &track in Track::ALL {
        let link = format!("Open `?track={}`", track.id());
        let (_, rest) = guide.split_once(&link).expect("the guide has a section for the track");
        let section = rest.split("\n## ").next().unwrap_or(rest);
        let cells = |row| str::split(row, '|').map(|cell| cell.trim_matches([' ', '`'])).collect();
        let rows = section.lines().filter(|row| row.starts_with("| 0:") || row.starts_with("| 1:"));
        let rows: Vec<Vec<&str>> = rows.map(cells).collect();
        let lessons: Vec<_> = rows.iter().map(|row| row[3]).filter(|id| !id.is_empty()).collect();
        assert_eq!(lessons, track.slugs());
        let mut start = 0;
        for row in rows {
            assert_eq!(row[1], format!("{}:{:02}", start / 60, start % 60), "{row:?}");
            let duration: u32 = row[2].parse().expect("the row has a duration");
            assert!(catalog.get(row[3]).is_none_or(|lesson| lesson.minutes == duration), "{row:?}");
            start += duration;
        }
    }
}

#[test]
fn the_correct_choice_is_equally_likely_in_every_position() {
    // For each position, count how often it holds the correct choice and how often it would be
    // expected to by chance.
    let mut positions = [(0.0, 0.0); lesson::MAX_CHOICES];
    for lesson in catalog("en").lessons() {
        for (index, page) in lesson.pages.iter().enumerate() {
            let choices = page.choices();
            let correct = choices.iter().filter(|choice| choice.is_correct).count() as f64;
            for (position, nth) in positions.iter_mut().zip(lesson.choice_order(index)) {
                position.0 += f64::from(u8::from(choices[nth].is_correct));
                position.1 += correct / choices.len() as f64;
            }
        }
    }
    assert!(positions[0].1 > 10.0, "{positions:?}");
    for (actual, expected) in positions {
        assert!((actual - expected).abs() <= 2.0 * f64::sqrt(expected), "{positions:?}");
    }
}

#[test]
fn every_order_of_choices_is_equally_likely() {
    let mut counts = std::collections::BTreeMap::new();
    for number in 0..6_000 {
        let order = choice_order(&format!("lesson-{}", number / 10), number % 10, 3);
        *counts.entry(order).or_insert(0) += 1;
    }
    assert!(counts.len() == 6 && counts.values().all(|it| (900..1_100).contains(it)), "{counts:?}");
}

#[test]
fn a_lesson_from_a_file_keeps_the_order_of_its_choices() {
    assert!((0..20).all(|page| choice_order(FROM_A_FILE, page, 4) == [0, 1, 2, 3]));
}

#[test]
fn retired_lessons_are_replaced_in_plans_and_progress() {
    let catalog = catalog("en");
    let (lesson, page) = catalog.replacement("start-up").expect("the lesson was merged");
    assert!(lesson.slug == "too-many-fail" && page > 0);
    assert_eq!(catalog.replacement("terms"), None);
    let (plan, omitted) = Plan::read("terms,start-up,too-many-fail", &catalog);
    assert_eq!((&*plan.to_text(), omitted.unknown.len()), ("terms,too-many-fail", 0));
    let done = CompletedLessons::from_text("start-up,terms").redirected(&catalog);
    assert_eq!(done.to_text(), "too-many-fail,terms");
}

#[test]
fn malformed_redirects_report_their_line() {
    for line in ["a b", "a b 0", "a b c", "a b 1 2"] {
        assert_eq!(Redirects::read(&format!("# old new page\n{line}")), Err(2), "{line}");
    }
}

#[test]
fn the_packed_course_has_the_glossary_and_the_redirects() {
    for lang in Locale::all().map(Locale::code) {
        let catalog = catalog(lang);
        assert!(catalog.glossary().get("term").is_some(), "{lang}");
        let packed = catalog.pack();
        assert_eq!(lesson::unpack(&packed).map(|it| it.len()), Ok(catalog.lessons().len()));
        assert_eq!(Catalog::unpack(&packed), Ok(catalog), "{lang}");
    }
}

#[test]
fn a_glossary_entry_has_synonyms_and_links_to_other_entries() {
    let text = "# Title\n\n## Server {#server}\nalso: node, peer\n\nIn a [cluster](#cluster).\n";
    let glossary = Glossary::read(text).expect("the glossary is valid");
    let entry = glossary.get("server").expect("the entry exists");
    assert_eq!(
        (&*entry.term, &entry.synonyms[..]),
        ("Server", &["node".into(), "peer".into()][..])
    );
    assert_eq!(entry.definition[0].links()[0], &lesson::Link::Glossary("cluster".into()));
    let error = |rest: &str| {
        let error = Glossary::read(&format!("{text}{rest}")).expect_err("the glossary is invalid");
        (error.line, error.kind)
    };
    assert_eq!(
        error("## Node {#server}\nAgain."),
        (7, LessonErrorKind::Duplicate("server".into()))
    );
    assert_eq!(error("## Log\nNo ID."), (7, LessonErrorKind::Missing("{#id}")));
    assert_eq!(error("## Log {#log}\n"), (7, LessonErrorKind::EmptyPage));
    assert_eq!(error("## Log {#log}\n\n![a](a.png)"), (9, LessonErrorKind::Image));
}

#[test]
fn a_key_moment_is_a_page_that_changes_a_log_or_the_leader() {
    let pages = ["cluster 3\nhold", "timeout S1", "settle", "heartbeat S1", "request \"a\"", "fly"];
    let pages = pages.map(|lines| format!("Text.\n\n```raft\n{lines}\n```\n"));
    let text = test_support::lessons::lesson_file(&pages.each_ref().map(String::as_str));
    let lesson = lesson::read("t", &text.replace("fly", "expect leader S2")).expect("it parses");
    let moments = lesson.key_moments();
    assert_eq!(moments.iter().map(|(page, _)| *page).collect::<Vec<_>>(), [0, 2, 4]);
    assert_eq!(moments[2].1.nodes()[0].persistent().log.last_index(), 1);
}

/// Returns the English pages of a track, except for the tour, each with its location.
fn pages_of(track: Track) -> Vec<(String, Page)> {
    let catalog = catalog("en");
    let mut pages = Vec::new();
    for lesson in track.plan(&catalog).lessons(&catalog).iter().filter(|it| !it.is_story) {
        let locate = |(number, page)| (format!("{} {number}", lesson.slug), page);
        pages.extend((1..).zip(lesson.pages.clone()).map(locate));
    }
    pages
}

const TIMED_TRACKS: [Track; 3] = [Track::Overview, Track::Core, Track::Lecture];

#[test]
fn every_question_on_a_timed_track_is_checked() {
    let asks = |block: &Block| {
        let is_question = |part: &Inline| matches!(part, Inline::Text(text) if text.contains('?'));
        matches!(block, Block::Paragraph(line) if line.iter().any(is_question))
    };
    let assigns_server = |line: &Statement| matches!(line.command, Instruction::Ask(_));
    for (location, page) in TIMED_TRACKS.into_iter().flat_map(pages_of) {
        let is_checked = !page.choices().is_empty() || page.lines.iter().any(assigns_server);
        assert!(is_checked || !page.body.iter().any(asks), "{location}");
    }
}

#[test]
fn neither_yes_nor_no_is_a_safe_guess() {
    for track in TIMED_TRACKS {
        let pages = pages_of(track);
        let count = |word: &str| {
            let correct =
                pages.iter().flat_map(|(_, page)| page.choices()).filter(|it| it.is_correct);
            let is_word = |part: &Inline| matches!(part, Inline::Text(text) if text.split(',').next() == Some(word));
            correct.filter(|choice| is_word(&choice.answer[0])).count()
        };
        let (yes, no) = (count("Yes"), count("No"));
        assert!(yes.min(no) > 0 && yes.abs_diff(no) <= 2, "{track:?}: {yes} yes, {no} no");
    }
}

/// A `boot` line without `voted` is accepted, but the stage would show a term that has a leader's
/// entries although nobody has voted in it.
#[test]
fn a_booted_cluster_shows_the_votes_that_its_entries_imply() {
    let is_boot = |line: &Statement| line.command.to_string().starts_with("boot");
    let mut impossible = Vec::new();
    for lesson in catalog("en").lessons() {
        let pages = (1..).zip(&lesson.pages).zip(lesson.opening_states());
        for ((number, _), cluster) in pages.filter(|((_, it), _)| it.lines.iter().any(is_boot)) {
            let states = || cluster.nodes().iter().map(|node| node.persistent());
            let term = states().map(|state| state.log.last().term).max().unwrap_or(0);
            let voters = states().filter(|it| it.current_term > term || it.voted_for.is_some());
            let joined = states().filter(|it| it.current_term > 0);
            if 2 * voters.count() <= joined.count() {
                impossible.push(format!("{} {number}", lesson.slug));
            }
        }
    }
    assert_eq!(impossible, [""; 0]);
}
