//! Lessons for tests: pages, and what makes a lesson of them.

/// The file of a lesson with these pages.
pub fn lesson_file(pages: &[&str]) -> String {
    let front = "---\ntitle: T\nsummary: S\nminutes: 2\norder: 1\n---\n";
    format!("{front}\n{}", pages.join("\n---\n\n"))
}

/// Three questions; the first answer is wrong, the second one right. S1 leads from the second page on.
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

/// A task that there are several ways to do, and a page behind it.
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
