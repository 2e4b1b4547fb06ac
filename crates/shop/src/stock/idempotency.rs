//! Stored results of orders with an idempotency key: the first result is replayed on every retry.
//!
//! The store saves the result atomically with the sale, so a sale never exists without its result.
//! If the order is executed again, on any server, that step rejects it and returns the first
//! result. The semantics and the header follow the IETF draft "The Idempotency-Key HTTP Header
//! Field" (draft-ietf-httpapi-idempotency-key-header).

use std::{fmt, str::FromStr};

use async_trait::async_trait;
use serde::{Deserialize, Serialize};
use tokio::time::Duration;

use crate::{
    outcome::Outcome,
    product::Product,
    stock::ledger::{Generation, ItemResult},
};
use locklab_locks::{error::BackendError, token::OwnerToken};

/// How long a result is kept at most. A reset of the product invalidates it earlier.
pub const ANSWER_TTL: Duration = Duration::from_secs(3_600);
/// The longest idempotency key, in bytes.
pub const KEY_MAX: usize = 128;
/// The accepted keys, for error messages.
pub const KEY_VALID: &str = "1 to 128 visible ASCII characters, optionally in double quotes";

/// A client's identifier for one purchase, which it repeats with every retry.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct IdempotencyKey(String);

impl From<&OwnerToken> for IdempotencyKey {
    fn from(token: &OwnerToken) -> Self {
        Self(token.as_str().to_owned())
    }
}

impl IdempotencyKey {
    /// The key as text, without quotes.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl fmt::Display for IdempotencyKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// The text is not an idempotency key; [`KEY_VALID`] says what is.
#[derive(Debug, thiserror::Error)]
#[error("expected {KEY_VALID}")]
pub struct InvalidKey;

impl FromStr for IdempotencyKey {
    type Err = InvalidKey;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        // The draft wants a quoted string; most clients send it bare.
        let quoted = text.strip_circumfix('"', '"');
        let key = quoted.unwrap_or(text);
        let visible = key.bytes().all(|c| c.is_ascii_graphic() && c != b'"');
        if visible && (1..=KEY_MAX).contains(&key.len()) {
            Ok(Self(key.to_owned()))
        } else {
            Err(InvalidKey)
        }
    }
}

/// Where one order's result is stored, and the metadata stored with it.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct IdempotencyRecord {
    /// The idempotency key that the client sent.
    pub name: IdempotencyKey,
    /// The index of the item whose product stores the result: the first product by name, in
    /// whatever order the items are locked.
    pub item: usize,
    /// The product that stores the result. The tickets of earlier versions do not say it.
    #[serde(default)]
    pub product: Product,
    /// The generation of that product when the order began. A reset makes it, and its results,
    /// void.
    pub generation: Generation,
    /// The id of the request that executes the order.
    pub claim: OwnerToken,
    /// What was ordered, as text. A key that was used for another order is rejected.
    pub order: String,
    /// The order id that the sale will have.
    pub order_id: OwnerToken,
    /// How long the result is kept.
    pub ttl: Duration,
}

/// The stored result of an order. It has no timings, because they differ between the requests that
/// get it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoredResult {
    /// What was ordered.
    pub order: String,
    /// How the order ended.
    pub outcome: Outcome,
    /// Whether the outcome is `conflict` because the product was reset.
    #[serde(default)]
    pub reset: bool,
    /// The order id of the sale, if units were sold.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub order_id: Option<String>,
    /// What happened to each item; empty if the store has not said.
    pub lines: Vec<ItemResult>,
}

/// The name of the result in Redis: it begins with the generation, so a reset invalidates the
/// result.
impl fmt::Display for IdempotencyRecord {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.generation.0, self.name)
    }
}

impl IdempotencyRecord {
    /// The stored result for a sale of these items.
    #[must_use]
    pub fn sold(&self, lines: Vec<ItemResult>) -> StoredResult {
        let order = self.order.clone();
        let order_id = Some(self.order_id.as_str().to_owned());
        StoredResult { order, outcome: Outcome::Sold, reset: false, order_id, lines }
    }

    /// Whether a stored result is about this order, and not about another one with the same key.
    #[must_use]
    pub fn is_answered_by(&self, answer: &StoredResult) -> bool {
        self.order == answer.order
    }
}

/// What the store knows of an order with a key when it begins.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum IdempotencyState {
    /// The order has not been executed yet, so the caller may execute it.
    First,
    /// Another request is carrying out the order.
    UnderWay,
    /// The order has a stored result.
    Answered(StoredResult),
}

/// A store that keeps results. It keeps only the first result for each key.
#[async_trait]
pub trait IdempotencyStore: Send + Sync {
    /// Marks the order as in flight, for `ttl` at most. This only saves others the work: even
    /// without it, no order is sold twice, because the sale and its result are one step.
    ///
    /// # Errors
    /// The store did not respond, or rejected the request.
    async fn begin(
        &self,
        key: &IdempotencyRecord,
        ttl: Duration,
    ) -> Result<IdempotencyState, BackendError>;

    /// Stores the result of an order that sold nothing, unless there is a result already. Returns
    /// the stored one.
    ///
    /// # Errors
    /// [`BackendError::Unknown`]: the result may have been kept.
    async fn conclude(
        &self,
        key: &IdempotencyRecord,
        answer: StoredResult,
    ) -> Result<StoredResult, BackendError>;

    /// Removes the in-flight marker of [`Self::begin`], because the order got no result: it may be
    /// retried immediately.
    ///
    /// # Errors
    /// The store did not respond, or rejected the request. The marker then expires after the `ttl`
    /// of [`Self::begin`].
    async fn abandon(&self, key: &IdempotencyRecord) -> Result<(), BackendError>;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn idempotency_keys_are_parsed() {
        for good in ["8e03978e-40d5-43e8-bc93-6894a57f9324", "a", &"x".repeat(128)] {
            assert_eq!(good.parse::<IdempotencyKey>().unwrap().to_string(), good);
            let quoted = format!("\"{good}\"");
            assert_eq!(quoted.parse::<IdempotencyKey>().unwrap().to_string(), good);
        }
        for bad in ["", "\"\"", "a b", "a\n", "ü", "\"a", "a\"b", &"x".repeat(129)] {
            assert!(bad.parse::<IdempotencyKey>().is_err(), "{bad:?}");
        }
    }
}
