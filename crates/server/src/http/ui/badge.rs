//! The badge in the navigation that counts the active problems.

use maud::{Html, html};

/// The active problems, without the expected ones.
#[derive(Debug, Clone, Copy, Default)]
pub struct Badge {
    pub count: usize,
    pub is_critical: bool,
}

impl Badge {
    /// The element ids on the Live tab and on the Problems tab.
    pub const IDS: [&str; 2] = ["badge-live", "badge-problems"];

    /// Without problems, the element is empty, so that an update can replace it.
    pub fn render(self, id: &str) -> Html {
        html! {
            span.badge.critical[self.is_critical] #(id) {
                @if self.count > 0 {
                    (self.count)
                    span.unseen { @if self.count == 1 { " problem" } @else { " problems" } }
                }
            }
        }
    }

    /// Both badges, for an event stream.
    pub fn update(self) -> Html {
        html! { @for id in Self::IDS { (self.render(id)) } }
    }
}
