//! A link as a picture, to be scanned.

use layout::qr::Code;
use yew::prelude::*;

/// A QR code, dark on white in every theme: readers need it so.
pub(crate) fn qr_code(code: &Code, label: AttrValue) -> Html {
    html! {
        <svg viewBox={format!("0 0 {0} {0}", code.size)} role="img" shape-rendering="crispEdges" aria-label={label}>
            <rect width="100%" height="100%" fill="#fff" />
            <path d={code.path.clone()} fill="#000" />
        </svg>
    }
}
