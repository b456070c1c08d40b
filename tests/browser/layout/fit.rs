//! The check for text that is clipped, covered or spills out of its box.
//!
//! The narration, the stage and the inspector's outcome are *essential*: they must be whole without
//! scrolling. The parameter `essential` is a CSS selector for more such text, and may be empty.

use std::hash::{DefaultHasher, Hash, Hasher};

use test_support::cases::{has_fresh_seeds, seeds};

use super::CUT_OFF;
use crate::page::{LAPTOP, PHONE, PHONE_SIDEWAYS, PROJECTOR, Page, Screen, TABLET};

/// Returns a screen with a mouse.
pub const fn window(width: u32, height: u32) -> Screen {
    Screen { width, height, touch: false }
}

const UPRIGHT_TABLET: Screen = Screen { width: 820, height: 1100, touch: true };

/// A 1366×650 window at 125% zoom.
const SHORT_LAPTOP: Screen = window(1093, 520);

/// Returns projectors, laptops, tablets and phones, and random sizes between them.
pub fn screens() -> Vec<Screen> {
    screens_for("")
}

/// Returns the screens of [`screens`], with the random sizes that `seed` determines. Fuzzing varies them.
pub fn screens_for(seed: &str) -> Vec<Screen> {
    let mut hasher = DefaultHasher::new();
    if has_fresh_seeds() {
        seeds(0..1_u64).for_each(|fresh| fresh.hash(&mut hasher));
    }
    let mut random = |min: u32, max: u32| {
        seed.hash(&mut hasher);
        min + (hasher.finish() % u64::from(max - min)) as u32
    };
    let mut between = |small: Screen, large: Screen| Screen {
        width: random(small.width, large.width),
        height: random(small.height, large.height),
        ..small
    };
    vec![
        PROJECTOR,
        LAPTOP,
        window(1024, 768),
        window(1366, 650),
        SHORT_LAPTOP,
        between(SHORT_LAPTOP, PROJECTOR),
        UPRIGHT_TABLET,
        PHONE,
        between(PHONE, UPRIGHT_TABLET),
        PHONE_SIDEWAYS,
        between(PHONE_SIDEWAYS, TABLET),
    ]
}

/// Returns the problems at the page's current size.
pub fn problems(page: &Page, essential: &str) -> Vec<String> {
    page.state();
    page.script(CUT_OFF, &[essential.into()])
}

/// Returns the problems on each of the screens, and then restores the page's size.
pub fn problems_on(page: &Page, screens: &[Screen], essential: &str) -> Vec<String> {
    on_each(page, screens, || problems(page, essential))
}

/// Collects the results of `find` on each of the screens, and then restores the page's size.
pub fn on_each(page: &Page, screens: &[Screen], find: impl Fn() -> Vec<String>) -> Vec<String> {
    let original = page.screen();
    let mut all = Vec::new();
    for &screen @ Screen { width, height, .. } in screens {
        page.resize(screen);
        all.extend(find().iter().map(|problem| format!("{width}×{height}: {problem}")));
    }
    page.resize(original);
    page.state();
    all
}

/// Asserts that no screen has a problem. `when` names the state, and seeds the random sizes.
pub fn assert_fits(page: &Page, when: &str, essential: &str) {
    let problems = problems_on(page, &screens_for(when), essential);
    assert!(problems.is_empty(), "{when}: {problems:#?}");
}
