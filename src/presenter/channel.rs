//! The `BroadcastChannel` between the stage (the window that the audience sees) and the presenter's
//! windows.

use gloo_events::EventListener;
use presenter_protocol::message::PresenterMessage;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{BroadcastChannel, MessageEvent};

/// The channel's name.
const NAME: &str = "raft-workshop-presenter";

/// An open end of the channel, which closes when it is dropped.
pub struct Channel {
    channel: BroadcastChannel,
    _listener: EventListener,
}

impl Channel {
    /// Opens the channel and passes each valid message to `on_message`. Returns `None` if the
    /// browser does not support `BroadcastChannel`.
    pub fn open(on_message: impl Fn(PresenterMessage) + 'static) -> Option<Self> {
        let channel = BroadcastChannel::new(NAME).ok()?;
        let listener = EventListener::new(&channel, "message", move |event| {
            let text = event.dyn_ref::<MessageEvent>().and_then(|event| event.data().as_string());
            if let Some(message) = text.and_then(|text| PresenterMessage::from_text(&text)) {
                on_message(message);
            }
        });
        Some(Self { channel, _listener: listener })
    }

    /// Sends a message to all other windows.
    pub fn send(&self, message: &PresenterMessage) {
        // Posting a string cannot fail while the channel is open.
        let _ = self.channel.post_message(&JsValue::from_str(&message.to_text()));
    }
}

impl Drop for Channel {
    fn drop(&mut self) {
        self.channel.close();
    }
}
