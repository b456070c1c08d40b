//! The overlay that shows a trace from a file, or the course.

use std::rc::Rc;

use text::Texts;
use web_sys::File;
use yew::prelude::*;

use super::course::{Course, CourseTrace};
use super::patterns::TracePatterns;

/// The source of the traces to show.
#[derive(Clone, PartialEq)]
pub enum TraceSource {
    /// A file.
    File {
        /// The file.
        file: File,
        /// As much of it as says what it is.
        beginning: AttrValue,
    },
    /// The traces of the debugging course.
    Course {
        /// All of them.
        traces: Rc<Vec<CourseTrace>>,
        /// The name of the one that is asked for.
        first: Option<String>,
    },
}

/// Properties of [`TraceWindow`]: the source and the callbacks for leaving it.
#[derive(Clone, PartialEq, Properties)]
pub struct TraceWindowProps {
    /// The words.
    pub texts: Rc<Texts>,
    /// The file or course to show.
    pub source: TraceSource,
    /// It is closed.
    pub onclose: Callback<()>,
    /// The page goes on with this script.
    pub onplay: Callback<String>,
    /// A file is opened instead.
    pub onopen: Callback<File>,
}

/// A trace, or the course.
#[component]
pub fn TraceWindow(props: &TraceWindowProps) -> Html {
    let TraceWindowProps { texts, source, onclose, onplay, onopen } = props.clone();
    match source {
        TraceSource::File { file, beginning } => {
            html! { <TracePatterns {texts} {file} log={beginning} {onclose} {onplay} {onopen} /> }
        }
        TraceSource::Course { traces, first } => {
            html! { <Course {texts} {traces} {first} {onclose} {onopen} /> }
        }
    }
}
