//! Lesson search and the suggestion of the next lesson.

use lesson::{Catalog, CompletedLessons, FoundPage, Glossary, LessonIndex};
use raft::BreakableRule;
use text::Locale;

use super::support::catalog;

/// Raft terms in English, Russian and Chinese, each with the lesson that must be its first search
/// result.
const TERMS: [(&str, &str, &str, &str); 38] = [
    ("heartbeat", "пульс", "心跳", "two-notes"),
    ("commitIndex", "индекс фиксации", "提交索引", "client"),
    ("commit index", "индекса фиксации", "提交索引", "client"),
    ("nextIndex", "nextIndex", "nextIndex", "log-matching"),
    ("matchIndex", "matchIndex", "matchIndex", "client"),
    ("partition", "разделение сети", "网络分区", "net-splits"),
    ("linearizable", "линеаризуемость", "线性一致", "reads"),
    ("stale read", "устаревшее чтение", "过期读", "reads"),
    ("read", "чтение", "读取", "reads"),
    ("no-op", "пустая запись", "空条目", "no-op"),
    ("byzantine", "византийский", "拜占庭", "byzantine"),
    ("truncate", "обрезать", "截断", "game-4"),
    ("check quorum", "проверка кворума", "法定人数检查", "one-way"),
    ("applied", "применить", "已应用", "state-machine-safety"),
    ("even number", "чётное число", "偶数", "quorums"),
    ("log replication", "репликация журнала", "日志复制", "game-1"),
    ("membership", "состав", "成员变更", "members"),
    ("joint consensus", "совместный консенсус", "联合共识", "game-5"),
    ("reconfiguration", "реконфигурация", "重新配置", "members"),
    ("transfer", "передача лидерства", "领导权转移", "transfer"),
    ("persist", "сохранить", "持久化", "your-sheet"),
    ("conflict", "конфликт", "冲突", "game-4"),
    ("overwrite", "перезаписать", "覆盖", "game-4"),
    ("compaction", "сжатие журнала", "日志压缩", "snapshots"),
    ("session", "сессия", "会话", "exactly-once"),
    ("liveness", "живучесть", "活性", "random-timeouts"),
    ("availability", "доступность", "可用性", "too-many-fail"),
    ("Paxos", "Паксос", "Paxos", "paxos"),
    ("learner", "участник без голоса", "学习者", "learners"),
    ("single-server change", "смена по одному", "单服务器变更", "one-at-a-time"),
    ("lease", "аренда", "租约", "reads"),
    ("split vote", "разделение голосов", "瓜分选票", "game-3"),
    ("quorum", "кворум", "法定人数", "quorums"),
    ("split brain", "расщепление мозга", "脑裂", "problem"),
    ("leader election", "выборы лидера", "领导者选举", "game-2"),
    ("two-phase commit", "двухфазная фиксация", "两阶段提交", "two-phase"),
    ("snapshots", "снимки", "快照", "snapshots"),
    ("fast backup", "быстрый откат", "快速回退", "back-up"),
];

/// Queries that learners and operators type, each with the lesson that answers it.
const QUERIES: &[(&str, &str)] = &[
    ("what is consensus", "consensus"),
    ("agreement validity termination", "consensus"),
    ("FLP", "consensus"),
    ("safety versus liveness", "consensus"),
    ("deterministic state machine", "consensus"),
    ("FLP timeouts", "consensus"),
    ("majority counted among live servers", "consensus"),
    ("single point of failure", "problem"),
    ("GFS master", "problem"),
    ("VMware FT", "problem"),
    ("Chubby", "problem"),
    ("does Raft need TCP", "two-notes"),
    ("log start at index 1", "game-1"),
    ("commit rule", "old-term"),
    ("invariant", "one-at-a-time"),
    ("performance", "operations"),
    ("throughput", "operations"),
    ("datacenter", "operations"),
    ("two datacenters", "operations"),
    ("cluster size", "operations"),
    ("replace failed node", "operations"),
    ("permanent loss of quorum", "operations"),
    ("rejoin with empty disk", "operations"),
    ("slow disk", "operations"),
    ("disjoint majorities", "membership-failures"),
    ("leader crashes during membership change", "membership-failures"),
    ("configuration entry overwritten", "membership-failures"),
    ("removed server", "membership-failures"),
    ("snapshot metadata", "snapshot-failures"),
    ("lastIncludedIndex", "snapshot-failures"),
    ("duplicate InstallSnapshot", "snapshot-failures"),
    ("log compaction", "snapshots"),
    ("add a server", "members"),
    ("non-voting member", "learners"),
    ("single-server change", "one-at-a-time"),
    ("prevote", "pre-vote"),
    ("shut down the leader", "transfer"),
    ("Kubernetes", "uses"),
    ("commitIndex disk", "your-sheet"),
    ("How long does a follower wait before it becomes a candidate?", "candidate"),
    ("Why does a server vote only once per term?", "game-2"),
    ("What happens if two candidates get the same number of votes?", "game-3"),
    ("When can the leader commit an entry?", "client"),
    ("Is an old entry on a majority committed?", "old-term"),
    ("can a stale leader serve reads", "reads"),
];

fn index(catalog: &Catalog) -> LessonIndex {
    LessonIndex::new(catalog, &|rule: BreakableRule| rule.name().to_owned())
}

fn top_result(index: &LessonIndex, query: &str) -> Option<(String, usize)> {
    index.lessons(query).first().map(|FoundPage { lesson, page }| (lesson.slug.clone(), *page))
}

#[test]
fn raft_terms_find_their_lessons_in_every_language() {
    let mut failures = Vec::new();
    for lang in Locale::all().map(Locale::code) {
        let index = index(&catalog(lang));
        for (english, russian, chinese, lesson) in TERMS {
            let translated = match lang {
                "ru" => russian,
                "zh" => chinese,
                _ => english,
            };
            for word in [english, translated] {
                let found = top_result(&index, word).map(|(slug, _)| slug);
                if found.as_deref() != Some(lesson) {
                    failures.push(format!("{lang}: {word} leads to {found:?}, not to {lesson}"));
                }
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn inflected_and_incomplete_words_match() {
    let english = index(&catalog("en"));
    for word in ["heartb", "Heartbeats", "no op", "NO-OP", "linearizab", "  stale   reads "] {
        let lesson = if word.to_lowercase().contains("heart") { "two-notes" } else { "reads" };
        let lesson = if word.to_lowercase().contains("no") { "no-op" } else { lesson };
        assert_eq!(
            top_result(&english, word).map(|(slug, _)| slug).as_deref(),
            Some(lesson),
            "{word}"
        );
    }
    let russian = index(&catalog("ru"));
    for word in ["кворума", "Кворумы", "КВОРУМ"] {
        assert_eq!(top_result(&russian, word), Some(("quorums".to_owned(), 0)), "{word}");
    }
}

/// A title ranks above a mention in the text. A match in a question, a rule or the text leads to
/// its page.
#[test]
fn full_width_characters_count_as_ascii() {
    let index = index(&catalog("zh"));
    for (wide, ascii) in
        [("图８", "图8"), ("ｎｅｘｔＩｎｄｅｘ", "nextIndex"), ("ｎｏ－ｏｐ", "no-op")]
    {
        assert!(top_result(&index, ascii).is_some(), "{ascii}");
        assert_eq!(top_result(&index, wide), top_result(&index, ascii), "{wide}");
    }
}

#[test]
fn the_best_match_comes_first() {
    let catalog = catalog("en");
    let index = index(&catalog);
    assert_eq!(top_result(&index, "terms"), Some(("terms".to_owned(), 0)));
    let questions = &catalog.get("redirect").expect("the lesson exists").questions;
    let question = &questions.iter().find(|it| it.page == 2).expect("page 3 has a question").text;
    assert_eq!(top_result(&index, question), Some(("redirect".to_owned(), 2)));
    let answers: Vec<_> = index.answers(question).map(|answer| answer.question.page).collect();
    assert_eq!(answers, [2]);
    for lesson in catalog.lessons() {
        assert_eq!(top_result(&index, &lesson.title), Some((lesson.slug.clone(), 0)));
    }
    let name = |rule| if rule == BreakableRule::Majority { "xylophone" } else { "" }.to_owned();
    let rule = top_result(&LessonIndex::new(&catalog, &name), "xylophone");
    assert_eq!(rule, Some(("problem".to_owned(), 5)));
    assert_eq!(top_result(&index, "xylophone"), None);
    assert_eq!(index.answers("xylophone").count(), 0);
}

#[test]
fn a_question_finds_its_answer_among_the_first_three_results() {
    let index = index(&catalog("en"));
    let mut failures = Vec::new();
    for (query, lesson) in QUERIES {
        let found: Vec<_> = index.lessons(query).iter().map(|it| it.lesson.slug.clone()).collect();
        if !found.iter().take(3).any(|slug| slug == lesson) {
            failures.push(format!("{query} leads to {found:?}, not to {lesson}"));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn a_question_with_unknown_words_finds_the_closest_lessons() {
    for (lang, query) in [
        ("en", "why would my two candidates deadlock with a split vote?"),
        ("ru", "почему бывает злополучное разделение голосов у кандидатов?"),
        ("zh", "为什么会选票瓜分？"),
    ] {
        let found = index(&catalog(lang)).lessons(query);
        let found: Vec<_> = found.iter().take(3).map(|it| it.lesson.slug.as_str()).collect();
        assert!(found.contains(&"game-3"), "{query}: {found:?}");
    }
}

fn top_three(index: &LessonIndex, query: &str) -> Vec<String> {
    index.lessons(query).iter().take(3).map(|it| it.lesson.slug.clone()).collect()
}

#[test]
fn synonyms_and_loanwords_find_the_lesson() {
    let failures = &["replica-fails", "leader-fails", "too-many-fail"][..];
    let queries = [
        ("en", "node crashes", failures),
        ("en", "add a node", &["members"]),
        ("en", "the primary is failing", &["leader-fails"]),
        ("ru", "репликация лога", &["game-1"]),
        ("ru", "нода упала", failures),
        ("ru", "превоут", &["pre-vote"]),
        ("ru", "стейт машина", &["state-machine"]),
        ("zh", "节点宕机", failures),
        ("zh", "leader宕机", &["leader-fails"]),
    ];
    let mut missed = Vec::new();
    for lang in Locale::all().map(Locale::code) {
        let index = index(&catalog(lang));
        for (_, query, lessons) in queries.iter().filter(|(it, ..)| *it == lang) {
            let found = top_three(&index, query);
            if !found.iter().any(|slug| lessons.contains(&slug.as_str())) {
                missed.push(format!("{query} leads to {found:?}"));
            }
        }
    }
    assert_eq!(missed, [""; 0]);
}

/// Indexes lessons with these slugs and pages, and a glossary in which a seal is a pinniped.
fn index_of(lessons: &[(&str, &[&str])]) -> LessonIndex {
    let read = |(slug, pages): &(&str, &[&str])| {
        let text = test_support::lessons::lesson_file(pages);
        lesson::read(slug, &text).expect("the lesson is valid")
    };
    let glossary = Glossary::read("## Seal {#seal}\nsynonyms: pinniped\n\nAn animal.\n");
    let glossary = glossary.expect("the glossary is valid");
    index(&Catalog::new(lessons.iter().map(read)).with_glossary(glossary))
}

#[test]
fn one_page_with_all_the_words_outranks_scattered_words_and_near_matches_follow() {
    let index = index_of(&[
        ("a-scattered", &["A walrus.\n", "An otter.\n", "A walrus.\n", "An otter.\n"]),
        ("b-partial", &["An otter.\n"]),
        ("c-together", &["Nothing.\n", "A walrus meets an otter.\n"]),
        ("d-unrelated", &["Nothing.\n"]),
    ]);
    assert_eq!(top_three(&index, "walrus otter"), ["c-together", "a-scattered", "b-partial"]);
    assert_eq!(top_result(&index, "walrus otter"), Some(("c-together".to_owned(), 1)));
    assert_eq!(index.lessons("walrus otter xylophone").len(), 3);
    for query in ["", "?!", "§", "…"] {
        assert_eq!(index.lessons(query), [], "{query}");
    }
}

#[test]
fn a_synonym_finds_a_page_that_does_not_link_its_glossary_entry() {
    let index = index_of(&[("seals", &["Otters swim. Seals dive.\n"])]);
    let found = index.lessons("pinnipeds");
    assert_eq!(found.len(), 1);
    assert_eq!(index.excerpt(&found[0], "pinnipeds"), "Seals dive.");
}

#[test]
fn the_glossary_is_searched_by_term_and_by_synonym() {
    for lang in Locale::all().map(Locale::code) {
        let catalog = catalog(lang);
        let index = index(&catalog);
        for entry in catalog.glossary().entries() {
            assert_eq!(index.terms(&entry.term).first(), Some(&entry), "{lang}");
        }
        for (synonym, id) in [("node", "server"), ("invariant", "safety"), ("quorum", "majority")] {
            assert_eq!(index.terms(synonym).first().map(|it| &*it.id), Some(id), "{lang}");
            assert!(lang != "en" || !index.lessons(synonym).is_empty(), "{synonym}");
        }
    }
}

fn next_slug(finished: &str, catalog: &Catalog) -> Option<String> {
    CompletedLessons::from_text(finished).next(catalog).map(|lesson| lesson.slug.clone())
}

#[test]
fn the_suggestion_follows_the_last_finished_lesson() {
    let catalog = catalog("en");
    let slugs: Vec<&str> = catalog.lessons().iter().map(|lesson| lesson.slug.as_str()).collect();
    assert_eq!(next_slug("", &catalog).as_deref(), Some("first-minute"));
    assert_eq!(next_slug("first-minute", &catalog).as_deref(), Some(slugs[1]));
    assert_eq!(next_slug("first-minute,game-2", &catalog).as_deref(), Some("terms"));
    assert_eq!(next_slug("terms,game-2", &catalog).as_deref(), Some("candidate"));
    let last = slugs[slugs.len() - 1];
    assert_eq!(next_slug(last, &catalog).as_deref(), Some("first-minute"));
    assert_eq!(next_slug(&slugs.join(","), &catalog), None);
}

#[test]
fn invalid_stored_progress_is_tolerated() {
    let catalog = catalog("en");
    assert_eq!(next_slug(",,gone,,<b>", &catalog).as_deref(), Some("first-minute"));
    let many = (0..9_999).map(|nth| nth.to_string()).collect::<Vec<_>>().join(",");
    let progress = CompletedLessons::from_text(&many).with("terms");
    assert!(progress.contains("terms") && !progress.contains("0") && progress.contains("1"));
    assert_eq!(CompletedLessons::from_text(&progress.to_text()), progress);
}

#[test]
fn a_result_shows_the_sentence_that_matches() {
    let page = "See §5.3 first. A walrus votes. 海象投票。别的。\n\n- [x] A narwhal\n- [x] An otter\n\n\
        > [!EXPLANATION]\n> Seals vote. A walrus commits too.\n";
    let lesson = lesson::read("t", &test_support::lessons::lesson_file(&[page]));
    let found = lesson::FoundPage { lesson: lesson.expect("the lesson is valid").into(), page: 0 };
    let index = index_of(&[]);
    for (query, sentence) in [
        ("walrus", "A walrus votes."),
        ("When does a walrus commit?", "A walrus commits too."),
        ("first", "See §5.3 first."),
        ("海象", "海象投票。"),
        ("narwhal", &found.lesson.summary),
    ] {
        assert_eq!(index.excerpt(&found, query), sentence, "{query}");
    }
}
