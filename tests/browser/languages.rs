//! Tests the page in languages other than English.

use crate::catalog::t;
use crate::page::{Element, Page};

/// Returns the document's `lang` attribute.
fn document_language(page: &Page) -> String {
    page.script("return document.documentElement.lang", &[])
}

/// Waits until the page's texts and `lang` attribute are in the given language.
fn wait_for(page: &Page, lang: &str) {
    let tag = if lang == "zh" { "zh-Hans" } else { lang };
    page.wait_until("the language is applied", |_| document_language(page) == tag);

    page.button(t!(lang => "button-step"));
    let title: String = page.script("return document.title", &[]);
    assert_eq!(title, t!(lang => "app-title"));
}

fn language_picker<'a>(page: &'a Page, lang: &str) -> Element<'a> {
    page.open_menu();
    page.find("combobox", t!(lang => "language-label"))
}

/// Returns the URLs of all loaded resources.
fn loaded(page: &Page) -> Vec<String> {
    page.script("return performance.getEntriesByType('resource').map((it) => it.name)", &[])
}

/// Without a Chinese font, the browser draws empty boxes that are narrower than the real
/// characters. The Chinese layout tests could then pass by mistake.
#[test]
fn a_chinese_font_is_installed() {
    let page = Page::open("lang=zh&seed=42");
    let width: f64 = page.script(
        "const pen = document.createElement('canvas').getContext('2d');
         pen.font = `100px ${getComputedStyle(document.body).fontFamily}`;
         return pen.measureText('领导者').width;",
        &[],
    );
    assert_eq!(width.round(), 300.0, "this machine needs a Chinese font");
}

#[test]
fn the_url_selects_the_language() {
    for lang in ["en", "ru", "zh"] {
        let page = Page::open(&format!("lang={lang}&seed=42"));
        wait_for(&page, lang);
        let origin: String = page.script("return location.origin", &[]);
        let loaded = loaded(&page);
        assert!(loaded.iter().all(|file| file.starts_with(&origin)), "{loaded:?}");
        // Each language loads its own texts and fonts, and no others.
        let count = |part: &str| loaded.iter().filter(|file| file.contains(part)).count();
        assert_eq!((count("/texts/"), count(&format!("/texts/{lang}"))), (2, 2), "{loaded:?}");
        assert_eq!(count("-cyrillic-"), usize::from(lang == "ru"), "{loaded:?}");
        assert_eq!(page.browser_errors(), [""; 0]);
    }
}

#[test]
fn an_unsupported_language_falls_back() {
    let page = Page::open("lang=xx&seed=42");
    wait_for(&page, "en");
    let page = Page::open("lang=zh-TW&seed=42");
    wait_for(&page, "zh");
}

#[test]
fn the_browser_language_is_the_default() {
    let page = Page::open("seed=42");
    for (languages, lang) in [("'zh-CN', 'en'", "zh"), ("'xx', 'ru-RU'", "ru"), ("'xx'", "en")] {
        page.add_init_script(&format!(
            "Object.defineProperty(navigator, 'languages', {{
                 configurable: true, get: () => [{languages}],
             }});"
        ));
        page.go_to("?seed=42");
        wait_for(&page, lang);
    }
}

#[test]
fn switching_languages_keeps_the_run() {
    let page = Page::open("seed=42&speed=5");
    page.wait_for_leader();
    page.press(&["Space"]);
    let before = page.state();
    let history = page.narration();
    let (down, up) = ("\u{e015}", "\u{e013}");
    for (from, lang, key) in
        [("en", "ru", down), ("ru", "zh", down), ("zh", "ru", up), ("ru", "en", up)]
    {
        language_picker(&page, from).type_text(key);
        wait_for(&page, lang);
        assert_eq!(page.state(), before);
        assert_eq!(page.browser_errors(), [""; 0]);
        // The event history stays open and is translated too.
        let title = t!(lang => "explanation-title");
        assert_eq!(page.find("log", title).text() == history, lang == "en");
    }
}

#[test]
fn the_choice_survives_a_reload_and_overrides_the_url() {
    let page = Page::open("seed=42");
    language_picker(&page, "en").type_text("Р");
    wait_for(&page, "ru");
    page.reload();
    wait_for(&page, "ru");
    page.go_to("?lang=en&seed=42");
    wait_for(&page, "en");
    language_picker(&page, "en").type_text("中");
    wait_for(&page, "zh");
    page.reload();
    wait_for(&page, "zh");
}

#[test]
fn missing_texts_are_reported_and_fall_back_to_english() {
    let page = Page::open("seed=42");
    page.add_init_script(
        "const load = window.fetch;
         window.fetch = (what, how) => /texts.(ru|zh)/.test(what)
             ? Promise.reject(new TypeError('gone')) : load(what, how);",
    );
    page.go_to("?lang=ru&seed=42");
    wait_for(&page, "en");
    let error = |name: &str| t!("notice-no-texts", language = name);
    assert_eq!(page.status(), error("Русский"));
    language_picker(&page, "en").type_text("中");
    page.wait_until("the error is reported", |_| page.status() == error("中文"));
    wait_for(&page, "en");
    assert_eq!(language_picker(&page, "en").property("value"), "en");
}

#[test]
fn late_texts_are_still_applied() {
    let page = Page::open("seed=42");
    // The first request hangs until it is aborted.
    page.add_init_script(
        "const load = window.fetch;
         let asked = 0;
         window.fetch = (what, how) => String(what).endsWith(deployed('texts/ru.txt')) && asked++ === 0
             ? new Promise((_, no) => how.signal.onabort = () => no(how.signal.reason))
             : load(what, how);",
    );
    page.go_to("?lang=ru&seed=42");
    wait_for(&page, "ru");
    assert_eq!(page.status(), "");
    // Russian came from the URL rather than from the language picker, so it is not saved. The next
    // visit uses the browser's language again.
    page.go_to("?seed=42");
    wait_for(&page, "en");
}

#[test]
fn shortcuts_work_on_a_russian_keyboard() {
    let page = Page::open("lang=ru&seed=42");
    page.script::<()>(
        "document.body.dispatchEvent(new KeyboardEvent('keydown',
             { key: 'р', code: 'KeyH', bubbles: true }));",
        &[],
    );
    page.wait_until("hold mode is on", |state| state.mode == "hold");
}
