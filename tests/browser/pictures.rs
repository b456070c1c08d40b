//! Takes the pictures in `docs/images/` from the real page. `cargo xtask animation` runs it.

use std::fs::File;
use std::io::Cursor;

use color_quant::NeuQuant;
use serde_json::json;

use crate::catalog::t;
use crate::host::RoomHost;
use crate::page::{LAPTOP, PHONE, Page, REDUCED_MOTION, Screen};
use crate::role_play::{PLAY, start, titles, wait_for_screen};
use crate::room::{join, open_room, wait_for_participants};

/// Outlines each element, and puts its name at the given percentages of its width and height.
const LABEL: &str = "
    for (const [selector, name, x, y] of arguments[0]) {
        const { left, top, width, height } = document.querySelector(selector).getBoundingClientRect();
        const frame = document.body.appendChild(document.createElement('div'));
        frame.style.cssText = `position: fixed; z-index: 99; left: ${left + 2}px; top: ${top + 1}px;
            width: ${width - 4}px; height: ${height - 2}px; border: 2px solid #b0206a; border-radius: 6px`;
        const label = frame.appendChild(document.createElement('b'));
        label.textContent = name;
        label.style.cssText = `position: absolute; left: ${x}%; top: ${y}%; translate: ${-x}% ${-y}%;
            padding: 0 8px; font-size: 18px; color: white; background: #b0206a`;
    }";

/// Returns a screenshot as RGBA pixels.
pub fn pixels(page: &Page) -> Vec<u8> {
    let png = page.screenshot().expect("the browser takes a screenshot");
    let mut reader =
        png::Decoder::new(Cursor::new(png)).read_info().expect("the screenshot is a PNG");
    let mut pixels = vec![0; reader.output_buffer_size().expect("the image fits in memory")];
    let samples = reader.next_frame(&mut pixels).expect("the PNG is complete").color_type.samples();
    pixels.chunks(samples).flat_map(|it| [it[0], it[1], it[2], 255]).collect()
}

/// Saves pages of equal height side by side, as a PNG with a palette.
fn save(name: &str, pages: &[&Page]) {
    const DIVIDER: [u8; 4] = [60, 60, 60, 255];
    let height = pages[0].screen().height as usize;
    let shots: Vec<Vec<u8>> = pages.iter().map(|page| pixels(page)).collect();
    let row = |y| {
        let parts = shots.iter().filter_map(|shot| shot.chunks(shot.len() / height).nth(y));
        parts.collect::<Vec<_>>().join(&DIVIDER.repeat(8)[..])
    };
    let pixels: Vec<u8> = (0..height).flat_map(row).collect();
    let colors = NeuQuant::new(1, 256, &pixels);
    let indexes: Vec<u8> = pixels.chunks(4).map(|pixel| colors.index_of(pixel) as u8).collect();
    let path = format!("{}/../../docs/images/{name}.png", env!("CARGO_MANIFEST_DIR"));
    let file = File::create(path).expect("the file can be created");
    let mut encoder = png::Encoder::new(file, (indexes.len() / height) as u32, height as u32);
    encoder.set_color(png::ColorType::Indexed);
    encoder.set_palette(colors.color_map_rgb());
    encoder.set_filter(png::Filter::NoFilter);
    encoder
        .write_header()
        .and_then(|mut it| it.write_image_data(&indexes))
        .expect("the PNG is writable");
}

#[test]
#[ignore = "rewrites a picture in docs/"]
fn presenting() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "seed=3&theme=light");
    page.wait_for_leader();
    page.press(&["Space"]);
    page.click(t!("button-present"));
    page.press(&["r"]);
    while !page.state().message_ids().is_empty() {
        page.click(t!("flight-deliver-all"));
    }
    page.point_at(".narration-strip");
    page.press(&["r", "PageDown"]);
    let labels = json!([
        [".stage", "Stage", 0, 70],
        [".narration-strip", "Narration", 0, 0],
        [".logs", "Logs", 100, 100],
        ["[data-inspector]", "Inspector", 100, 100],
        [".flight", "Messages", 100, 100],
        [".timeline", "Timeline", 87, 100],
    ]);
    page.script::<()>(LABEL, &[labels]);
    save("presenting", &[&page]);
}

#[test]
#[ignore = "rewrites a picture in docs/"]
fn room() {
    let host = RoomHost::behind("https://raft.example.org/");
    let (presenter, code) = open_room(&host, "seed=7&theme=light");
    let phones = [""; 3].map(|name| join(&host, &code, name));
    wait_for_participants(&presenter, phones.len());
    start(&presenter, titles()[0]);
    phones.iter().for_each(|phone| phone.click(t!("game-begin")));
    let (leader, followers): (Vec<_>, Vec<_>) =
        phones.iter().partition(|phone| phone.texts(".room-identity").concat().contains("S1"));
    leader[0].script::<()>(PLAY, &[]);
    wait_for_screen(followers[0], "turn");
    presenter.resize(Screen { width: 1000, height: 600, ..LAPTOP });
    followers[0].resize(Screen { height: 600, ..PHONE });
    save("room", &[&presenter, followers[0]]);
}

#[test]
#[ignore = "rewrites a picture in docs/"]
fn experiment() {
    let page = Page::open_on(LAPTOP, "experiment&theme=light");
    page.click("Vary the randomness");
    for count in 1..=6 {
        page.until("a series ends", |page| page.count("[data-series=finished]") >= count);
    }
    save("experiment", &[&page]);
}

#[test]
#[ignore = "rewrites a picture in docs/"]
fn trace() {
    let page = Page::open_on(LAPTOP, "seed=7&theme=light&trace=vote-not-persisted");
    page.button(t!("trace-this"));
    page.press(&["Enter", "End", "Enter"]);
    page.click(t!("trace-show"));
    page.click(t!("trace-rule-vote-once"));
    save("trace", &[&page]);
}
