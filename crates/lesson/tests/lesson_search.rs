//! Lesson search and the suggestion of the next lesson.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use lesson::{Catalog, FoundPage, Lesson, LessonIndex, ReadLessons, read};
use raft::BreakableRule;
use text::Language;

/// Raft terms in English, Russian and Chinese, each with the lesson that must be its first search
/// result.
const WORDS: [(&str, &str, &str, &str); 38] = [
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

fn catalog(lang: &str) -> Catalog {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../static/lessons").join(lang);
    let files = fs::read_dir(folder).expect("the lessons can be listed");
    let lesson = |path: &Path| -> Lesson {
        let slug = path.file_stem().expect("a file has a name").to_string_lossy().into_owned();
        read(&slug, &fs::read_to_string(path).expect("a lesson is text"))
            .expect("the lesson is readable")
    };
    Catalog::new(files.map(|file| lesson(&file.expect("the folder can be read").path())))
}

fn index(catalog: &Catalog) -> LessonIndex {
    LessonIndex::new(catalog, &|rule: BreakableRule| rule.name().to_owned())
}

fn first(index: &LessonIndex, query: &str) -> Option<(String, usize)> {
    index.lessons(query).first().map(|FoundPage { lesson, page }| (lesson.slug.clone(), *page))
}

#[test]
fn raft_terms_find_their_lessons_in_every_language() {
    let mut failures = Vec::new();
    for lang in Language::ALL.map(Language::code) {
        let index = index(&catalog(lang));
        for (english, russian, chinese, lesson) in WORDS {
            let translated = match lang {
                "ru" => russian,
                "zh" => chinese,
                _ => english,
            };
            for word in [english, translated] {
                let found = first(&index, word).map(|(slug, _)| slug);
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
        assert_eq!(first(&english, word).map(|(slug, _)| slug).as_deref(), Some(lesson), "{word}");
    }
    let russian = index(&catalog("ru"));
    for word in ["кворума", "Кворумы", "КВОРУМ"] {
        assert_eq!(first(&russian, word), Some(("quorums".to_owned(), 0)), "{word}");
    }
}

/// A title ranks above a mention in the text. A match in a question, a rule or the text leads to
/// its page.
#[test]
fn the_best_match_comes_first() {
    let catalog = catalog("en");
    let index = index(&catalog);
    assert_eq!(first(&index, "terms"), Some(("terms".to_owned(), 0)));
    let questions = &catalog.get("redirect").expect("the lesson exists").questions;
    let question = &questions.iter().find(|it| it.page == 2).expect("page 3 has a question").text;
    assert_eq!(first(&index, question), Some(("redirect".to_owned(), 2)));
    let answers: Vec<_> = index.answers(question).map(|answer| answer.question.page).collect();
    assert_eq!(answers, [2]);
    for lesson in catalog.lessons() {
        assert_eq!(first(&index, &lesson.title), Some((lesson.slug.clone(), 0)));
    }
    let name = |rule| if rule == BreakableRule::Majority { "xylophone" } else { "" }.to_owned();
    let rule = first(&LessonIndex::new(&catalog, &name), "xylophone");
    assert_eq!(rule, Some(("problem".to_owned(), 5)));
    assert_eq!(first(&index, "xylophone"), None);
    assert_eq!(index.answers("xylophone").count(), 0);
}

#[test]
fn no_two_lessons_share_a_keyword() {
    for lang in Language::ALL.map(Language::code) {
        let mut claimed = BTreeMap::new();
        for lesson in catalog(lang).lessons() {
            for word in &lesson.words {
                let before = claimed.insert(word.to_lowercase(), lesson.slug.clone());
                assert_eq!(before, None, "{lang}: {word} in {}", lesson.slug);
            }
        }
    }
}

fn next(done: &str, catalog: &Catalog) -> Option<String> {
    ReadLessons::from_text(done).next(catalog).map(|lesson| lesson.slug.clone())
}

#[test]
fn the_suggestion_follows_the_last_finished_lesson() {
    let catalog = catalog("en");
    let slugs: Vec<&str> = catalog.lessons().iter().map(|lesson| lesson.slug.as_str()).collect();
    assert_eq!(next("", &catalog).as_deref(), Some("first-minute"));
    assert_eq!(next("first-minute", &catalog).as_deref(), Some(slugs[1]));
    assert_eq!(next("first-minute,game-1", &catalog).as_deref(), Some("game-2"));
    assert_eq!(next("game-2,game-1", &catalog).as_deref(), Some("candidate"));
    let last = slugs[slugs.len() - 1];
    assert_eq!(next(last, &catalog).as_deref(), Some("first-minute"));
    assert_eq!(next(&slugs.join(","), &catalog), None);
}

#[test]
fn invalid_stored_progress_is_tolerated() {
    let catalog = catalog("en");
    assert_eq!(next(",,gone,,<b>", &catalog).as_deref(), Some("first-minute"));
    let many = (0..9_999).map(|nth| nth.to_string()).collect::<Vec<_>>().join(",");
    let kept = ReadLessons::from_text(&many).with("terms");
    assert!(kept.contains("terms") && !kept.contains("0") && kept.contains("1"));
    assert_eq!(ReadLessons::from_text(&kept.to_text()), kept);
}
