//! QR codes for links.

use layout::qr::Code;
use yew::prelude::*;

/// Renders a QR code. It is dark on white in every theme, because scanners require that.
pub(crate) fn qr_code(code: &Code, label: AttrValue) -> Html {
    html! {
        <svg viewBox={format!("0 0 {0} {0}", code.size)} role="img" shape-rendering="crispEdges" aria-label={label}>
            <rect width="100%" height="100%" fill="#fff" />
            <path d={code.path.clone()} fill="#000" />
        </svg>
    }
}
