//! The controls that save a picture as an SVG or PNG image for slides.

use js_sys::encode_uri_component;
use text::key;
use wasm_bindgen::prelude::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, CanvasRenderingContext2d, HtmlCanvasElement, HtmlImageElement};
use yew::prelude::*;

use super::browser;
use super::button::Button;
use super::download;
use super::shared::use_shared;

/// The factor by which a PNG is scaled up so that it looks sharp on a projector.
const PNG_SCALE: f64 = 2.0;

/// The largest canvas height that all browsers support.
const MAX_CANVAS_PX: f64 = 16_000.0;

/// The largest canvas area that iOS supports, in pixels.
const MAX_CANVAS_AREA: f64 = 4096.0 * 4096.0;

/// Properties of [`ImageOptions`].
#[derive(Clone, PartialEq, Properties)]
pub struct ImageOptionsProps {
    /// The function that returns the SVG. Its argument says whether to use the dark theme.
    pub render: Callback<bool, String>,
    /// The function that returns the name of the file, without the extension.
    pub name: Callback<(), String>,
    /// The reason why there is nothing to save, if that is the case.
    #[prop_or_default]
    pub reason: Option<AttrValue>,
    /// The controls that select what the picture shows.
    pub children: Html,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum ImageFormat {
    Svg,
    Png,
}

/// Renders the choice of theme and the buttons that save the picture.
#[component]
pub fn ImageOptions(props: &ImageOptionsProps) -> Html {
    let shared = use_shared();
    let dark = use_state_eq(browser::is_dark);
    let has_failed = use_state_eq(|| false);
    let theme = |value: bool, key| {
        let setter = dark.setter();
        html! {
            <Button name={shared.text(key)} pressed={*dark == value} onclick={move |_| setter.set(value)} />
        }
    };
    let save = |format: ImageFormat| {
        let (render, name) = (props.render.clone(), props.name.clone());
        let (dark, has_failed) = (*dark, has_failed.setter());
        Callback::from(move |_: MouseEvent| {
            has_failed.set(false);
            let (svg, name) = (render.emit(dark), name.emit(()));
            let on_error = {
                let has_failed = has_failed.clone();
                move || has_failed.set(true)
            };
            let saved = match format {
                ImageFormat::Svg => {
                    download::save_text(&svg, "image/svg+xml", &format!("{name}.svg"))
                }
                ImageFormat::Png => save_png(&svg, format!("{name}.png"), on_error.clone()),
            };
            if saved.is_err() {
                on_error();
            }
        })
    };
    html! {
        <>
            <div class="segmented" role="group" aria-label={shared.text(key!("diagram-look"))}>
                { theme(false, key!("diagram-light")) }
                { theme(true, key!("diagram-dark")) }
            </div>
            { props.children.clone() }
            <div class="panel-row">
                <Button class="main" name={shared.text(key!("diagram-save-svg"))} reason={props.reason.clone()}
                    onclick={save(ImageFormat::Svg)} />
                <Button class="main" name={shared.text(key!("diagram-save-png"))} reason={props.reason.clone()}
                    onclick={save(ImageFormat::Png)} />
            </div>
            <p class="mistake" role="status">
                if *has_failed { { shared.text(key!("diagram-not-saved")) } }
            </p>
        </>
    }
}

/// Rasterizes the SVG in the browser and downloads the result.
fn save_png(svg: &str, name: String, on_error: impl Fn() + Clone + 'static) -> Result<(), JsValue> {
    let image = HtmlImageElement::new()?;
    let on_load = {
        let (image, on_error) = (image.clone(), on_error.clone());
        Closure::once_into_js(move || {
            if rasterize(&image, name, on_error.clone()).is_err() {
                on_error();
            }
        })
    };
    image.set_onload(Some(on_load.unchecked_ref()));
    image.set_onerror(Some(Closure::once_into_js(on_error).unchecked_ref()));
    // The Content Security Policy allows `data:` images but not `blob:` images.
    let data = String::from(encode_uri_component(svg));
    image.set_src(&format!("data:image/svg+xml;charset=utf-8,{data}"));
    Ok(())
}

/// Returns the largest scale, up to [`PNG_SCALE`], at which an image fits on a canvas in every
/// browser.
fn png_scale(width: f64, height: f64) -> f64 {
    let by_area = (MAX_CANVAS_AREA / (width * height).max(1.0)).sqrt();
    PNG_SCALE.min(MAX_CANVAS_PX / height.max(1.0)).min(by_area)
}

fn rasterize(
    image: &HtmlImageElement,
    name: String,
    on_error: impl Fn() + 'static,
) -> Result<(), JsValue> {
    let (width, height) = (f64::from(image.natural_width()), f64::from(image.natural_height()));
    let scale = png_scale(width, height);
    let document = web_sys::window().and_then(|window| window.document());
    let canvas = document.ok_or(JsValue::NULL)?.create_element("canvas")?;
    let canvas: HtmlCanvasElement = canvas.dyn_into().map_err(JsValue::from)?;
    canvas.set_width((width * scale) as u32);
    canvas.set_height((height * scale) as u32);
    let context = canvas.get_context("2d")?.ok_or(JsValue::NULL)?;
    let context: CanvasRenderingContext2d = context.dyn_into().map_err(JsValue::from)?;
    context.draw_image_with_html_image_element_and_dw_and_dh(
        image,
        0.0,
        0.0,
        width * scale,
        height * scale,
    )?;
    let done = Closure::once_into_js(move |blob: Option<Blob>| {
        if blob.is_none_or(|blob| download::save(&blob, &name).is_err()) {
            on_error();
        }
    });
    canvas.to_blob(done.unchecked_ref())
}

#[cfg(test)]
mod tests {
    use super::{PNG_SCALE, png_scale};

    /// The width of an exported image.
    const WIDTH: f64 = 1500.0;

    #[test]
    fn a_png_of_any_height_fits_the_canvas_limits_of_ios() {
        for height in (100..100_000).step_by(700).map(f64::from) {
            let scale = png_scale(WIDTH, height);
            let (columns, rows) = ((WIDTH * scale) as u64, (height * scale) as u64);
            assert!(columns * rows <= 16_777_216 && rows <= 16_000, "{columns}×{rows}");
        }
    }

    #[test]
    fn a_short_png_keeps_its_full_resolution() {
        assert!(png_scale(WIDTH, 2_500.0) >= PNG_SCALE);
    }
}
