//! Small lessons for use in tests. A lesson is a Markdown file that is divided into pages. Each
//! page may have a multiple-choice question and a simulator script.

/// Joins these pages into the text of a lesson file, with placeholder front matter.
pub fn lesson_file(pages: &[&str]) -> String {
    let front = "---\ntitle: T\nsummary: S\nminutes: 2\norder: 1\n---\n";
    format!("{front}\n{}", pages.join("\n---\n\n"))
}

/// Three quiz pages. In each, the first answer is wrong and the second is right. S1 is the leader
/// from the second page on.
pub const QUESTIONS: [&str; 3] = [
    "Who leads?

- [ ] S1
  Not yet.
- [x] Nobody
  Nobody has asked for votes.

```raft
cluster 3
hold
```
",
    "Who leads now?

- [ ] Nobody
  S1 has two votes.
- [x] S1

```raft
timeout S1
settle
expect leader S1
```
",
    "And who follows?

- [ ] S1
  It leads.
- [x] S2
- [x] S3
",
];

/// Two pages: a task that can be solved in several ways, and a closing remark.
pub const TASK: [&str; 2] = [
    "Make S3 the leader.

```raft
cluster 3
hold
goal leader S3
timeout S3
deliver S3->S1
deliver S1->S3
```
",
    "Well done.\n",
];
