//! Lock inspection: the current holders, as the backend sees them. For display only: the result may
//! be stale when it arrives, and no lease depends on it.

use std::fmt;

use async_trait::async_trait;
use tokio::time::Duration;

use crate::{error::BackendError, name::Name, token::OwnerToken};

/// How many characters of a holder's token are shown.
const TOKEN_PREFIX_LEN: usize = 6;

/// A holder's identity in the backend.
#[derive(Clone, PartialEq, Eq, Hash)]
pub enum Owner {
    /// A client-chosen token. The full token is enough to release the lock.
    Token(String),
    /// The id of a database session.
    Session(i64),
    /// The lock's key is not a string, because another kind of lock uses it.
    Nameless,
}

/// Shows only the beginning of a token, and at most half of it.
impl fmt::Display for Owner {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Token(token) => {
                let shown = TOKEN_PREFIX_LEN.min(token.chars().count() / 2);
                write!(f, "{}…", token.chars().take(shown).collect::<String>())
            }
            Self::Session(id) => write!(f, "session {id}"),
            Self::Nameless => f.write_str("non-text value"),
        }
    }
}

impl fmt::Debug for Owner {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Owner({self})")
    }
}

/// When a lease expires if it is neither renewed nor released.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Expiry {
    /// After this time.
    After(Duration),
    /// When the session, the connection or the process of its holder ends.
    WithHolder,
    /// Never: the lock must be deleted.
    Never,
}

/// The holder of a lock.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Holder {
    /// The name of the holder. It is a claim of this process if [`Holders::owner`] returns the same
    /// name.
    pub owner: Owner,
    /// When its lease expires.
    pub ends: Expiry,
    /// The number of waiters in the server-side queue. `None` if the backend has no queue, or does
    /// not report it.
    pub queue: Option<u64>,
}

/// A lock whose holders can be inspected.
#[async_trait]
pub trait Holders: Send + Sync {
    /// The lock service's name for a lock. Locks with the same name at one service exclude each
    /// other.
    fn called(&self, name: &Name) -> String;

    /// The lock service's name for the owner of a claim, which is the token unless the service has
    /// another; `None` if the claim holds nothing.
    fn owner(&self, token: &OwnerToken) -> Option<Owner> {
        Some(Owner::Token(token.as_str().to_owned()))
    }

    /// Whether lookups can fail for some names only, as in a Redis Cluster. To get partial results,
    /// callers must then look up each name separately.
    fn fails_in_parts(&self) -> bool {
        false
    }

    /// Looks up the holder of each name, in order; `None` if the lock is free. Takes at most
    /// [`NAMES_MAX`] names.
    ///
    /// # Errors
    /// The backend request failed.
    ///
    /// # Cancellation
    /// Safe: nothing is changed.
    async fn held(&self, names: &[Name]) -> Result<Vec<Option<Holder>>, BackendError>;

    /// A shell command that frees the lock if `owner` holds it, and otherwise does nothing. It does
    /// not reveal a token. `None` if there is no such command, or `owner` has lost the lock.
    ///
    /// # Errors
    /// The backend request failed.
    async fn clear_command(&self, _: &Name, _: &Owner) -> Result<Option<String>, BackendError> {
        Ok(None)
    }
}

/// Quotes text as one word of a POSIX shell.
#[cfg(any(feature = "etcd", feature = "redis", feature = "zookeeper"))]
pub(super) fn shell_word(text: &str) -> String {
    format!("'{}'", text.replace('\'', r"'\''"))
}

/// The maximum number of names per lookup. etcd allows 128 operations per request.
pub const NAMES_MAX: usize = 100;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn owner_token_is_truncated() {
        let token = |text: &str| Owner::Token(text.to_owned()).to_string();
        assert_eq!(token("0123456789abcdef"), "012345…");
        assert_eq!((token("me"), token("x"), token("")), ("m…".into(), "…".into(), "…".into()));
        assert_eq!(format!("{:?}", Owner::Token("0123456789".to_owned())), "Owner(01234…)");
    }
}
