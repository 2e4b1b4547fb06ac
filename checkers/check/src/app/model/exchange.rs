//! The HTTP requests of an operation, and the calls that the application makes to the outside.

use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::{
    app::model::{ids::Slot, rpc},
    engine::text::shorten,
};

/// How much of a response is kept. An error page with a stack trace is long.
pub(crate) const BODY_MAX: usize = 512 << 10;
/// The reply of the stub to a call that repeats an idempotency key.
pub(crate) const REPLAYED: &str = "replayed";

/// A request to the application, and its response.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Exchange {
    pub slot: Slot,
    /// For example, `POST /orders`.
    pub request: String,
    /// `None` while there is no response.
    pub status: Option<u16>,
    pub location: Option<String>,
    /// Whether the application closed the connection instead of responding.
    pub is_dropped: bool,
    #[serde(default)]
    pub is_graphql: bool,
    /// Whether the response sets a cookie, and does not only remove one.
    #[serde(default)]
    pub sets_cookie: bool,
    /// The start of the response's body.
    pub body: Vec<u8>,
}

impl Exchange {
    /// Whether its status is 2xx.
    pub(crate) fn is_ok(&self) -> bool {
        matches!(self.status, Some(200..300))
    }

    /// The errors with which GraphQL or JSON-RPC has refused it.
    pub(crate) fn rpc_errors(&self) -> Vec<Value> {
        rpc::errors(&self.body, self.is_graphql)
    }

    /// For example, "POST /orders got 409: sold out".
    pub(crate) fn describe(&self) -> String {
        let body = shorten(&String::from_utf8_lossy(&self.body), 300);
        if let (Some(status @ 300..400), Some(location)) = (self.status, &self.location) {
            return format!(
                "{} got {status}, with the location {}",
                self.request,
                shorten(location, 200)
            );
        }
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
    /// That of its URL.
    #[serde(default)]
    pub query: String,
    pub idempotency_key: Option<String>,
    /// A hash of its credentials, if it has any.
    #[serde(skip)]
    pub account: Option<u64>,
    /// The status and the body that the stub answered with.
    pub response: (u16, String),
}

impl Call {
    /// Whether both have one idempotency key at one service. All services share the stub's address,
    /// so only the endpoint or the credentials tell them apart.
    pub(crate) fn shares_key(&self, other: &Self) -> bool {
        self.idempotency_key.is_some()
            && self.idempotency_key == other.idempotency_key
            && (self.name == other.name || self.account.is_some() && self.account == other.account)
    }
}
