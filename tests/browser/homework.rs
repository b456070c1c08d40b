//! Tests an exam with a fixed set of questions: its link, its score, the saved review and the
//! printouts. Also tests that homework outlasts other tabs, later visits and a full store.

use std::fs;
use std::path::Path;

use exam::{ExamAnswer, ExamPlan};

use crate::accessibility::check_now;
use crate::catalog::{lesson, t};
use crate::page::Page;
use crate::share::drop_file;

/// A script that leaves no room in the storage that all tabs share.
const FILL: &str = "let text = '';
    for (let size = 1 << 23; size > 0; size >>= 1) {
        try {
            localStorage.setItem('other', text + 'x'.repeat(size));
            text += 'x'.repeat(size);
        } catch {}
    }";

fn wait_for_text(page: &Page, text: &str) {
    page.until(text, |page| page.body().contains(text));
}

/// Clicks a download button, and returns the content of the downloaded file `name`.
pub(crate) fn download(page: &Page, button: &str, name: &str) -> String {
    let dir = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("download-{name}"));
    // Remove any files from an earlier test run.
    let _ = fs::remove_dir_all(&dir);
    fs::create_dir_all(&dir).expect("the directory is writable");
    page.set_download_dir(&dir);
    page.click(button);
    page.wait(name, |_| fs::read_to_string(dir.join(name)).ok().filter(|it| !it.is_empty()))
}

#[test]
fn a_link_defines_an_exam_that_ends_with_a_score_and_a_review() {
    let plan = ExamPlan::parse(["logs,clients", "3", "7"]).expect("the plan is valid");
    let questions = plan.questions();
    let label = |yes: bool| if yes { t!("exam-yes") } else { t!("exam-no") };
    let is_yes = |nth: usize| questions[nth].1.answer == ExamAnswer::Is(true);
    let page = Page::open(&format!("exam&{plan}"));
    wait_for_text(&page, t!("exam-position", number = 1, total = 3));
    page.click(label(is_yes(0)));
    wait_for_text(&page, t!("exam-position", number = 2, total = 3));
    page.reload();
    wait_for_text(&page, t!("exam-position", number = 2, total = 3));
    page.click(t!("exam-previous"));
    page.until("the answer is kept", |page| page.button(label(is_yes(0))).is_pressed());
    assert_eq!(page.count(".exam-verdict"), 0, "nothing is graded before the end");
    page.click(t!("exam-forward"));
    wait_for_text(&page, t!("exam-position", number = 2, total = 3));
    page.click(label(!is_yes(1)));
    wait_for_text(&page, t!("exam-position", number = 3, total = 3));
    page.click(t!("exam-skip"));
    wait_for_text(&page, t!("exam-answered", answered = 2, total = 3));
    page.click(t!("exam-finish"));
    let score = t!("exam-result", right = 1, total = 3);
    wait_for_text(&page, score);
    check_now(&page, "the review");

    let review = download(&page, t!("exam-save"), "raft-exam-7.txt");
    let wrong = t!("exam-wrong", answer = label(is_yes(1)));
    for part in [score, &plan.to_string(), wrong, t!("exam-unanswered")] {
        assert!(review.contains(part), "{part} is not in {review}");
    }
    page.click(t!("exam-retake"));
    wait_for_text(&page, t!("exam-position", number = 1, total = 3));
}

#[test]
fn an_invalid_link_opens_the_form_where_the_exam_can_be_corrected_printed_and_started() {
    let page = Page::open("exam&topics=clients&questions=99&seed=7");
    wait_for_text(&page, t!("exam-error-questions", max = 15));
    assert!(!page.button(t!("exam-start")).is_enabled());
    let questions = page.find("textbox", t!("exam-questions"));
    questions.clear();
    questions.type_text("2");
    check_now(&page, "the form for a new exam");
    page.script::<()>("window.prints = 0; window.print = () => { window.prints += 1; };", &[]);
    for (prints, button, answers) in [(1, t!("exam-print"), 0), (2, t!("exam-print-key"), 2)] {
        page.click(button);
        page.until("the dialog", |page| page.script::<u32>("return window.prints;", &[]) == prints);
        assert_eq!(page.count(".exam-paper .exam-logs"), 2);
        assert_eq!(page.count(".exam-paper .exam-verdict"), answers);
        let paper: String =
            page.script("return document.querySelector('.exam-paper').textContent;", &[]);
        assert_eq!(paper.contains(t!("exam-version", total = 2, seed = 7)), answers > 0);
    }
    page.click(t!("exam-start"));
    wait_for_text(&page, t!("exam-position", number = 1, total = 2));
    let query: String = page.script("return location.search;", &[]);
    assert!(query.contains("topics=clients&questions=2&seed=7"), "{query}");

    page.click(t!("exam-new"));
    page.click(t!("exam-print-key"));
    page.until("the key is ready", |page| page.count(".exam-key") == 1);
    page.click(t!("exam-new-seed"));
    page.until("the previous exam cannot be printed", |page| page.count(".exam-paper") == 0);
}

/// Opens the same URL in a second tab and switches to it. Returns the handles of both tabs.
fn open_second_tab(page: &Page) -> [String; 2] {
    let first = page.window();
    page.script::<()>("window.open(location.href);", &[]);
    page.until("there are two tabs", |page| page.windows().len() == 2);
    let second = page.windows().into_iter().find(|window| *window != first);
    let second = second.expect("there is a second tab");
    page.switch_to_window(&second);
    [first, second]
}

#[test]
fn the_selection_is_the_answer_and_a_score_outlasts_other_tabs_and_a_new_attempt() {
    let page = Page::open("exam&topics=elections&questions=1&seed=42");
    page.click("S1");
    page.click(t!("exam-answer"));
    page.click(t!("exam-previous"));
    page.click("S2");
    let [first, second] = open_second_tab(&page);
    page.click(t!("exam-previous"));
    page.until("the other tab has the selection", |page| page.button("S2").is_pressed());
    page.switch_to_window(&first);
    page.click(t!("exam-forward"));
    page.click(t!("exam-finish"));
    page.switch_to_window(&second);
    page.click(t!("exam-retake"));
    page.click("S3");
    page.reload();
    page.click(t!("exam-last-review"));
    let review = download(&page, t!("exam-save"), "raft-exam-42.txt");
    assert!(review.contains(t!("exam-yours", answer = "S1, S2")), "{review}");
    page.click(t!("exam-continue"));
    wait_for_text(&page, t!("exam-answered", answered = 1, total = 1));
}

#[test]
fn a_double_click_answers_one_question() {
    let page = Page::open("exam&topics=clients&questions=6&seed=3");
    page.button(t!("exam-yes"));
    let double_click = "for (const detail of [1, 2]) {
        const yes = document.querySelector('.exam-answers button');
        yes.dispatchEvent(new MouseEvent('click', { detail, bubbles: true }));
        await drawn();
    }";
    page.script::<()>(double_click, &[]);
    assert_eq!(page.texts(".exam output"), [t!("exam-position", number = 2, total = 6)]);
}

#[test]
fn answers_that_do_not_fit_are_reported_survive_a_reload_and_move_by_file() {
    let (query, second) =
        ("exam&topics=clients&questions=6&seed=3", t!("exam-position", number = 2, total = 6));
    let page = Page::open(query);
    page.script::<()>(FILL, &[]);
    page.click(t!("exam-yes"));
    wait_for_text(&page, t!("progress-unsaved"));
    check_now(&page, "with unsaved progress");
    page.reload();
    wait_for_text(&page, second);
    // The browser logs an error if it cannot ask before it unloads a page that nobody has used.
    page.click(t!("exam-previous"));
    page.click(t!("exam-forward"));
    page.go_to("?trace");
    page.until("the viewer is open", |page| page.count(".app[inert]") == 1);
    let file = download(&page, t!("progress-save"), "raft-progress.json");
    let drop_twice = "const dataTransfer = new DataTransfer();
        for (const name of ['a.json', 'b.json']) dataTransfer.items.add(new File([arguments[0]], name));
        const drop = new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true });
        document.querySelector('.trace').dispatchEvent(drop);";
    page.script::<()>(drop_twice, &[file.as_str().into()]);
    page.until("the page opens the file", |page| page.status() == t!("progress-opened"));
    drop(page);

    let other_device = Page::open("seed=1");
    drop_file(&other_device, &file);
    other_device.until("the file is opened", |page| page.status() == t!("progress-opened"));
    other_device.go_to(&format!("?{query}"));
    wait_for_text(&other_device, second);
}

#[test]
fn the_exam_form_keeps_its_seed() {
    let page = Page::open("exam");
    let seed = || page.find("textbox", t!("exam-seed"));
    seed().clear();
    seed().type_text("4711");
    page.click(t!("exam-start"));
    page.click(t!("exam-new"));
    assert_eq!(seed().property("value"), "4711");
    page.go_to("?exam");
    assert_eq!(seed().property("value"), "4711");
}

#[test]
fn continue_stays_in_the_track_on_a_later_visit() {
    let page = Page::open("track=45&lesson=game-2&page=2");
    page.until("the lesson is open", |page| page.lesson_position().is_some());
    let resume = |title: &str| {
        page.click(t!("button-lessons"));
        page.until("the button continues the track", |page| {
            page.texts(".lessons-next").concat().contains(title)
        });
        page.script::<()>("document.querySelector('.lessons-next').click();", &[]);
        page.until("the track is active", |page| page.count(".lesson-plan") == 1);
    };
    page.go_to("?seed=1");
    resume(&lesson("game-2").title);
    page.go_to("?track=45&lesson=reads");
    // A lesson that opens later would close the list.
    page.find("heading", &lesson("reads").title);
    resume(&lesson("game-2").title);
}

#[test]
fn tabs_share_the_answers_that_do_not_fit_and_ask_before_they_close() {
    const CLOSE: &str = "return !dispatchEvent(new Event('beforeunload', { cancelable: true }));";
    let position = |number: usize| t!("exam-position", number = number, total = 6);
    let page = Page::open("exam&topics=clients&questions=6&seed=3");
    page.button(t!("exam-yes"));
    let [first, second] = open_second_tab(&page);
    page.script::<()>(FILL, &[]);
    assert!(!page.script::<bool>(CLOSE, &[]));
    page.click(t!("exam-yes"));
    wait_for_text(&page, position(2));
    page.switch_to_window(&first);
    page.click(t!("exam-forward"));
    wait_for_text(&page, position(2));
    page.click(t!("exam-no"));
    page.switch_to_window(&second);
    page.until("the other tab's answer is here", |page| page.button(t!("exam-no")).is_pressed());
    assert!(page.script::<bool>(CLOSE, &[]));
    page.script::<()>("HTMLAnchorElement.prototype.click = () => {};", &[]);
    page.click(t!("progress-save"));
    assert!(!page.script::<bool>(CLOSE, &[]));
}

#[test]
fn a_custom_lesson_continues_from_its_address_and_a_double_click_turns_one_page() {
    let question = "---\n\nWhich?\n\n- [x] This\n  Yes.\n- [ ] That\n  No.\n\n";
    let front = "---\ntitle: Mine\nsummary: S\nminutes: 1\norder: 1\n---\n\nStart.\n\n";
    let page = Page::open("seed=1");
    drop_file(&page, &format!("{front}{question}---\n\nEnd.\n"));
    page.button(t!("lesson-turn")).double_click();
    page.click("This");
    page.click(t!("lesson-turn"));
    let query = || page.script::<String>("return location.search;", &[]);
    page.until("the address names the last page", |_| query().contains("page=3"));
    let address = query();
    page.script::<()>("addEventListener('pagehide', () => sessionStorage.clear());", &[]);
    page.go_to(&address);
    wait_for_text(&page, t!("lesson-first-tries", right = 1, count = 1));
}
