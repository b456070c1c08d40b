//! The clients at the edge of the stage, with their requests and the replies.

use std::rc::Rc;

use layout::{ClientNews, ClientSpeech, Layout, Point, Rect};
use text::{Key, key};
use yew::prelude::*;

use crate::ui::icon::Icon;
use crate::ui::shared::{Shared, use_shared};

/// Properties of [`Client`]: the clients' recent traffic.
#[derive(Clone, PartialEq, Properties)]
pub struct ClientProps {
    /// The recent requests and replies, the latest first.
    pub news: Vec<ClientNews>,
    /// How many wait for an answer.
    pub waiting: usize,
    /// Where everything lies.
    pub layout: Rc<Layout>,
}

/// The clients.
#[component]
pub fn Client(props: &ClientProps) -> Html {
    let shared = use_shared();
    let layout = &*props.layout;
    let spot = layout.client;
    let Point { x, y } = spot.corner();
    let style = format!(
        "left: {x:.1}px; top: {y:.1}px; width: {:.1}px; height: {:.1}px",
        spot.width, spot.height
    );
    let waiting = [("count", props.waiting.into())];
    let idle = !props.news.iter().any(|news| news.is_new) && props.waiting == 0;
    html! {
        <>
            <svg class="threads" aria-hidden="true">
                { for props.news.iter().take(1).filter(|news| news.is_new).filter_map(|news| thread(layout, &spot, news)) }
            </svg>
            <section class={classes!("client", idle.then_some("idle"),
                    props.news.is_empty().then_some("silent"),
                    layout.has_small_client().then_some("small"))} {style}
                aria-label={shared.text(key!("client-label"))}
                data-client="" data-waiting={props.waiting.to_string()}>
                <div class="client-who">
                    { Icon::Person.draw() }
                    <b>{ shared.text(key!("client-name")) }</b>
                    if props.waiting > 0 {
                        <span class="client-waits">{ shared.texts.with(key!("client-waits"), &waiting) }</span>
                    }
                </div>
                <ul>{ for props.news.iter().map(|news| line(&shared, layout, &spot, news)) }</ul>
            </section>
        </>
    }
}

/// A line from the server to its client, with an arrow the way that something went.
fn thread(layout: &Layout, spot: &Rect, news: &ClientNews) -> Option<Html> {
    let server = layout.places.get(news.server.slot())?.center;
    let client = spot.center;
    let answer = news.said.is_answer();
    let (from, to) = if answer { (server, client) } else { (client, server) };
    let class = if answer { "answer" } else { "question" };
    Some(html! {
        <line class={classes!("thread", class)} x1={from.x.to_string()} y1={from.y.to_string()}
            x2={to.x.to_string()} y2={to.y.to_string()} />
    })
}

/// Renders one request or reply. A reply moves in from its server, unless motion is reduced.
fn line(shared: &Shared, layout: &Layout, spot: &Rect, news: &ClientNews) -> Html {
    let text = text(shared, news);
    let from = layout.places.get(news.server.slot()).map_or(spot.center, |place| place.center);
    let style = format!(
        "--client--x: {:.0}px; --client--y: {:.0}px",
        from.x - spot.center.x,
        from.y - spot.center.y
    );
    let class = if news.said.is_answer() { "answer" } else { "question" };
    let (step, nth) = news.key;
    html! {
        <li key={format!("{step}-{nth}")} class={classes!("client-line", class, news.is_new.then_some("new"))} {style}
            title={text.clone()} data-said={news.said.name()}>{ text }</li>
    }
}

fn text(shared: &Shared, news: &ClientNews) -> String {
    let server = ("server", news.server.into());
    let say = |key: Key, name: &str, value: String| {
        shared.texts.with(key, &[server.clone(), (name, value.into())])
    };
    match &news.said {
        ClientSpeech::Asks(value) => say(key!("client-asks"), "value", value.clone()),
        ClientSpeech::AsksAgain(_, value) => say(key!("client-asks-again"), "value", value.clone()),
        ClientSpeech::Reads => say(key!("client-reads"), "value", String::new()),
        ClientSpeech::SentOn(leader) => say(key!("client-sent-on"), "leader", leader.to_string()),
        ClientSpeech::NoLeader => say(key!("client-no-leader"), "value", String::new()),
        ClientSpeech::Answered(value) => say(key!("client-answered"), "value", value.clone()),
        ClientSpeech::ReadAnswered(text) if text.is_empty() => {
            say(key!("client-read-nothing"), "value", String::new())
        }
        ClientSpeech::ReadAnswered(text) => {
            say(key!("client-read-answered"), "value", text.clone())
        }
        ClientSpeech::ReadStale(text) => say(key!("client-read-stale"), "value", text.clone()),
        ClientSpeech::Unanswered => say(key!("client-unanswered"), "value", String::new()),
    }
}
