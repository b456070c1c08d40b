//! The trace viewer's root component: an overlay that shows a trace file or the debugging
//! exercises.

use std::rc::Rc;

use text::Texts;
use web_sys::File;
use yew::prelude::*;

use super::course::{Course, CourseTrace};
use super::patterns::TracePatterns;

/// The source of the traces to show.
#[derive(Clone, PartialEq)]
pub enum TraceSource {
    /// The files of one trace.
    Files {
        files: Vec<File>,
        /// The beginning of one of the files, decoded as text. It is used to detect the format.
        prefix: AttrValue,
    },
    /// The debugging exercises.
    Course {
        traces: Rc<Vec<CourseTrace>>,
        /// The name of the exercise to open.
        first: Option<String>,
    },
}

/// Properties of [`TraceWindow`]: the traces to show and the callbacks for leaving the viewer.
#[derive(Clone, PartialEq, Properties)]
pub struct TraceWindowProps {
    pub texts: Rc<Texts>,
    pub source: TraceSource,
    pub onclose: Callback<()>,
    /// Runs a script in the simulator.
    pub onplay: Callback<String>,
    /// Opens another file.
    pub onopen: Callback<Vec<File>>,
}

/// Shows a trace file or the exercises.
#[component]
pub fn TraceWindow(props: &TraceWindowProps) -> Html {
    let TraceWindowProps { texts, source, onclose, onplay, onopen } = props.clone();
    match source {
        TraceSource::Files { files, prefix } => {
            html! { <TracePatterns {texts} {files} log={prefix} {onclose} {onplay} {onopen} /> }
        }
        TraceSource::Course { traces, first } => {
            html! { <Course {texts} {traces} {first} {onclose} {onopen} /> }
        }
    }
}
