//! One printed page of role-play materials, with the pieces to cut out and their cut marks.

use std::rc::Rc;

use layout::props::{Area, Cast, CutMark, Piece, PrintedPage, PropKind, Tenths};
use raft::ServerId;
use text::Texts;
use yew::prelude::*;

use super::{note, rules, sheet, sign};

#[derive(Clone, PartialEq, Properties)]
pub(super) struct PaperPageProps {
    pub(super) texts: Rc<Texts>,
    pub(super) page: PrintedPage,
    pub(super) players: usize,
    /// Whether to leave the page empty because the preview has not reached it yet. The preview
    /// renders its pages in batches.
    pub(super) blank: bool,
    /// The page's label for screen readers.
    pub(super) label: AttrValue,
}

/// Renders a page at the size of its paper.
#[component]
pub(super) fn PaperPage(props: &PaperPageProps) -> Html {
    let PrintedPage { kind, paper, pieces } = &props.page;
    let (width, height) = paper.size();
    let cast = Cast { players: props.players };
    let piece = |piece: &Piece| {
        html! {
            <div class="props-piece" style={position_style(piece.area)}>
                { render_piece(&props.texts, *kind, piece.number, cast) }
            </div>
        }
    };
    html! {
        <article class="props-page" aria-label={props.label.clone()}
            style={format!("width: {}; height: {}", mm(width), mm(height))}>
            if !props.blank {
                { for pieces.iter().map(piece) }
                <svg class="props-marks" viewBox={format!("0 0 {width} {height}")} aria-hidden="true">
                    { for kind.marks(*paper).into_iter().map(mark) }
                </svg>
            }
        </article>
    }
}

fn render_piece(texts: &Texts, kind: PropKind, number: usize, cast: Cast) -> Html {
    match kind {
        PropKind::Rules => rules::rules(texts, number, cast),
        PropKind::Help => rules::help(texts),
        PropKind::Lots => {
            let server = ServerId::new(number + 1).expect("there is one lot per player");
            sign::lot(texts, server)
        }
        PropKind::Signs => sign::sign(texts),
        PropKind::StateSheets => sheet::state_sheet(texts, cast),
        PropKind::RequestVote => note::request_vote(texts),
        PropKind::RequestVoteReply => note::request_vote_reply(texts),
        PropKind::AppendEntries => note::append_entries(texts),
        PropKind::AppendEntriesReply => note::append_entries_reply(texts),
    }
}

fn mm(length: Tenths) -> String {
    format!("{}.{}mm", length / 10, length % 10)
}

fn position_style(Area { left, top, width, height }: Area) -> String {
    let [left, top, width, height] = [left, top, width, height].map(mm);
    format!("left: {left}; top: {top}; width: {width}; height: {height}")
}

fn mark(CutMark { from, to }: CutMark) -> Html {
    html! { <path d={format!("M{} {}L{} {}", from.0, from.1, to.0, to.1)} /> }
}
