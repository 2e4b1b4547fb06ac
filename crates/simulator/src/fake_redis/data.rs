//! The keyspace of the fake Redis: values, expiry times, and versions for WATCH.

use std::collections::{BTreeMap, VecDeque};

use super::resp::Reply;

const WRONG_TYPE: &str = "WRONGTYPE Operation against a key holding the wrong kind of value";

/// The value of a key.
#[derive(Debug, Clone, PartialEq)]
pub enum Value {
    /// A string, which may be a number.
    Text(String),
    /// A hash.
    Fields(BTreeMap<String, String>),
    /// A list.
    List(VecDeque<String>),
    /// A sorted set: the score of each member.
    Ranked(BTreeMap<String, f64>),
}

/// A type of value that commands change in place.
pub trait Kind: Default {
    /// This value, if it is of this type.
    fn of(value: &mut Value) -> Option<&mut Self>;
    fn into_value(self) -> Value;
    /// Whether the value is empty, so that its key is deleted.
    fn is_gone(&self) -> bool;
}

macro_rules! kind {
    ($kind:ty, $variant:ident, $is_gone:expr) => {
        impl Kind for $kind {
            fn of(value: &mut Value) -> Option<&mut Self> {
                if let Value::$variant(it) = value { Some(it) } else { None }
            }

            fn into_value(self) -> Value {
                Value::$variant(self)
            }

            fn is_gone(&self) -> bool {
                $is_gone(self)
            }
        }
    };
}

kind!(String, Text, |_: &Self| false);
kind!(BTreeMap<String, String>, Fields, Self::is_empty);
kind!(VecDeque<String>, List, Self::is_empty);
kind!(BTreeMap<String, f64>, Ranked, Self::is_empty);

#[derive(Debug, Clone)]
struct Entry {
    value: Value,
    expires_ms: Option<u64>,
}

/// All keys of a server.
#[derive(Debug, Clone, Default)]
pub struct Data {
    entries: BTreeMap<String, Entry>,
    /// The version of each key, for WATCH.
    changes: BTreeMap<String, u64>,
    changed: u64,
    /// The time by the clock of this server.
    pub now_ms: u64,
}

impl Data {
    /// The key, if it exists and has not expired.
    fn entry(&mut self, key: &str) -> Option<&mut Entry> {
        let expires_ms = self.entries.get(key)?.expires_ms;
        if expires_ms.is_some_and(|expires_ms| expires_ms < self.now_ms) {
            self.remove(key);
        }
        self.entries.get_mut(key)
    }

    fn touch(&mut self, key: &str) {
        self.changed += 1;
        self.changes.insert(key.to_owned(), self.changed);
    }

    /// The version of a key. It also changes on expiry.
    pub fn last_change(&mut self, key: &str) -> u64 {
        self.has(key);
        self.changes.get(key).copied().unwrap_or_default()
    }

    pub fn has(&mut self, key: &str) -> bool {
        self.entry(key).is_some()
    }

    /// Deletes a key. Returns whether it existed.
    pub fn remove(&mut self, key: &str) -> bool {
        let existed = self.entries.remove(key).is_some();
        if existed {
            self.touch(key);
        }
        existed
    }

    /// The value of a key.
    ///
    /// # Errors
    /// The value is of another type.
    pub fn read<T: Kind>(&mut self, key: &str) -> Result<Option<&mut T>, String> {
        let Some(entry) = self.entry(key) else { return Ok(None) };
        T::of(&mut entry.value).map(Some).ok_or_else(|| WRONG_TYPE.to_owned())
    }

    /// Changes the value of a key, creating it if needed.
    ///
    /// # Errors
    /// The value is of another type, or `change` fails.
    pub fn change<T: Kind, R>(
        &mut self,
        key: &str,
        change: impl FnOnce(&mut T) -> Result<R, String>,
    ) -> Result<R, String> {
        let (result, is_gone) = match self.read::<T>(key)? {
            Some(value) => {
                let result = change(value)?;
                (result, value.is_gone())
            }
            None => {
                let mut value = T::default();
                let result = change(&mut value)?;
                if value.is_gone() {
                    return Ok(result);
                }
                let entry = Entry { value: value.into_value(), expires_ms: None };
                self.entries.insert(key.to_owned(), entry);
                (result, false)
            }
        };
        if is_gone {
            self.remove(key);
        } else {
            self.touch(key);
        }
        Ok(result)
    }

    /// Sets a key to a string, replacing any value.
    pub fn set(&mut self, key: &str, text: &str, ttl_ms: Option<u64>) {
        let expires_ms = ttl_ms.map(|ttl_ms| self.now_ms + ttl_ms);
        let entry = Entry { value: Value::Text(text.to_owned()), expires_ms };
        self.entries.insert(key.to_owned(), entry);
        self.touch(key);
    }

    /// Sets a key's TTL. Returns whether the key exists.
    pub fn expire(&mut self, key: &str, ttl_ms: i64) -> bool {
        let expires_ms = self.now_ms.saturating_add_signed(ttl_ms);
        let Some(entry) = self.entry(key) else { return false };
        entry.expires_ms = Some(expires_ms);
        if ttl_ms <= 0 {
            return self.remove(key);
        }
        self.touch(key);
        true
    }

    /// The reply to PTTL.
    pub fn left_ms(&mut self, key: &str) -> Reply {
        let now_ms = self.now_ms;
        Reply::Number(match self.entry(key) {
            None => -2,
            Some(Entry { expires_ms: None, .. }) => -1,
            Some(Entry { expires_ms: Some(expires_ms), .. }) => (*expires_ms - now_ms) as i64,
        })
    }
}
