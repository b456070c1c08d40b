//! The keys of a presentation clicker in the projector view, where they take precedence over the
//! page's shortcuts.

/// The effect of a clicker's key on the audience's screen.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ScreenKey {
    /// Blanks the screen, or restores it.
    ToggleBlank,
    /// Enters full screen.
    FullScreen,
}

impl ScreenKey {
    /// Returns the effect of a key, or `None` if the key keeps its usual meaning. On a blank screen,
    /// the keys that navigate only restore the picture, so that the audience misses nothing.
    #[must_use]
    pub fn of(key: &str, is_blank: bool) -> Option<Self> {
        match key {
            "F5" => Some(Self::FullScreen),
            "b" | "B" | "." => Some(Self::ToggleBlank),
            "PageDown" | "PageUp" | "ArrowRight" | "ArrowLeft" | "Escape" if is_blank => {
                Some(Self::ToggleBlank)
            }
            _ => None,
        }
    }
}
