//! Checks that the labels of the clients are whole on small laptops and projectors.

use crate::page::{LAPTOP, Page, REDUCED_MOTION, Screen};
use crate::share::drop_file;

const CUT_LABELS: &str = "return [...document.querySelectorAll('.client li')]
    .filter((label) => label.scrollWidth > label.clientWidth + 1).map((label) => label.textContent);";

#[test]
fn no_client_label_is_cut_off() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "seed=3");
    for last in ["transfer S1 S2\nrequest S1 \"a\"", "members S1 S2 S3"] {
        let script = format!(
            "cluster 5\nseed 3\ntimeout S1\nuntil agreed\nsplit S1 S2 S3 | S4 S5\nhold\n\
             request \"longest-value-16\"\nrequest \"x=1\"\nread\n{last}"
        );
        drop_file(&page, &script);
        page.until("the script is loaded", |page| page.state().events == 0);
        page.repeat("ArrowRight", script.lines().count() - 2);
        page.until("the requests are listed", |page| page.count(".client-pending") == 3);
        for (width, height) in [(1280, 800), (1024, 768)] {
            page.resize(Screen { width, height, touch: false });
            assert_eq!(page.script::<Vec<String>>(CUT_LABELS, &[]), [""; 0], "{width} × {height}");
        }
    }
}
