//! The HTTP requests of an operation, and the calls that the application makes to the outside.

use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::{app::run::ids::Slot, engine::text::shorten};

/// A request to the application, and its response.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Exchange {
    pub slot: Slot,
    /// For example, `POST /orders`.
    pub request: String,
    /// `None` while there is no response.
    pub status: Option<u16>,
    /// Whether the application closed the connection instead of responding.
    pub is_dropped: bool,
    /// The start of the response's body.
    pub body: Vec<u8>,
}

impl Exchange {
    /// For example, "POST /orders got 409: sold out".
    pub(crate) fn describe(&self) -> String {
        let body = shorten(&String::from_utf8_lossy(&self.body), 300);
        match self.status {
            Some(status) if body.is_empty() => format!("{} got {status}", self.request),
            Some(status) => format!("{} got {status}: {body}", self.request),
            None => format!("{} got no response", self.request),
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Channel {
    Http,
    Email,
}

/// A call that had an effect: not a lookup, and not the replay of an idempotency key.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Call {
    pub channel: Channel,
    /// The same in every run, such as `POST /v1/charges/*/refunds`.
    pub name: String,
    pub content: Value,
    pub idempotency_key: Option<String>,
    /// The status and the body that the stub answered with.
    pub response: (u16, String),
}
