//! The election experiment's export buttons, which copy a link to the experiment or save its
//! results as an SVG or CSV file.

use std::rc::Rc;

use experiment::{CSV_HEADER, Setup};
use text::key;
use yew::prelude::*;

use super::lab::{Lab, Series};
use super::{session, svg};
use crate::ui::button::Button;
use crate::ui::clipboard::{copy, select_all, use_copy_status};
use crate::ui::link_address::{self, use_link_address};
use crate::ui::shared::use_shared;
use crate::ui::{csv, download};

/// The query parameter that opens the experiment.
pub(super) const URL_PARAMETER: &str = "experiment";

#[derive(Clone, PartialEq, Properties)]
pub(super) struct ExportsProps {
    pub(super) series: Vec<Rc<Series>>,
    /// The setup to encode in the link.
    pub(super) setup: Setup,
}

/// Renders the buttons that export or clear the results.
#[component]
pub(super) fn Exports(props: &ExportsProps) -> Html {
    let shared = use_shared();
    let setup = props.setup;
    let status = use_copy_status(setup);
    let address = use_link_address();
    let link = format!("{address}?{URL_PARAMETER}&{setup}");
    let oncopy = {
        let (status, link) = (status.setter(), link.clone());
        move |_: MouseEvent| copy(status.clone(), link.clone(), key!("share-not-copied"))
    };
    let save = |extension: &'static str, kind: &'static str| {
        let (texts, series, status) = (shared.texts.clone(), props.series.clone(), status.setter());
        move |_: MouseEvent| {
            let text = match extension {
                "svg" => svg::file(&texts, &series),
                _ => csv::from_numbers(plain_csv(&series), csv::separator(&texts)),
            };
            let saved = download::save_text(&text, kind, &format!("raft-experiment.{extension}"));
            status.set(saved.err().map(|_| key!("experiment-not-saved")));
        }
    };
    html! {
        <div class="experiment-row experiment-exports">
            <Button name={shared.text(key!("share-copy"))} onclick={oncopy} />
            <Button name={shared.text(key!("experiment-save-svg"))} onclick={save("svg", "image/svg+xml")} />
            <Button name={shared.text(key!("experiment-save-csv"))} onclick={save("csv", "text/csv")} />
            <Button name={shared.text(key!("experiment-clear"))} onclick={session::callback(Lab::clear)} />
            <p role="status">{ status.map(|key| shared.text(key)) }</p>
            if *status == Some(key!("share-copied")) { { link_address::warning(&shared, &address) } }
            if *status == Some(key!("share-not-copied")) {
                <input readonly=true value={link} aria-label={shared.text(key!("experiment-link"))} onfocus={select_all} />
            }
        </div>
    }
}

/// Returns the CSV that `raft-workshop experiment --format csv` prints.
fn plain_csv(series: &[Rc<Series>]) -> String {
    let mut csv = CSV_HEADER.to_owned();
    for series in series {
        csv += &series.results.csv_rows(&series.setup);
    }
    csv
}
