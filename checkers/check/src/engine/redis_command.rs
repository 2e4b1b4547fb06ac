//! A worker's command, as far as the proxy needs to understand it.

use std::hash::{DefaultHasher, Hash, Hasher};

use redis::Value;
use serde::{Deserialize, Serialize};

use crate::engine::resp::{self, Closed};

/// How many queued commands describe a transaction.
const QUEUED_MAX: usize = 8;
pub(crate) const KEYS_MAX: usize = 100;

/// The commands that write their second key.
const MOVES: [&str; 4] = ["COPY", "RENAME", "RENAMENX", "SMOVE"];

/// The commands that remove a key, with or without a condition.
const DELETES: [&str; 5] = ["DEL", "DELEX", "DELIFEQ", "GETDEL", "UNLINK"];

/// A key's database and name.
pub(crate) type KeyId = (u8, Vec<u8>);

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Command {
    /// In upper case.
    pub name: String,
    /// Shortened for display.
    pub text: String,
    /// The first arguments, cut as key names are.
    pub arguments: Vec<Vec<u8>>,
    /// Its name with its first key and any destination, or those of each command in its transaction.
    pub keys: Vec<(String, Vec<u8>)>,
    /// The SHA-1 of its script, which is the same in `EVAL` and `EVALSHA`.
    pub script_hash: Option<String>,
    /// Identifies its script, or the commands of its transaction.
    parts: Vec<String>,
}

/// Whether the command of this upper-case name runs a script or a function.
pub(crate) fn is_script(name: &str) -> bool {
    name.starts_with("EVAL") || name.starts_with("FCALL")
}

/// Whether the command of this upper-case name removes a key.
pub(crate) fn is_delete(name: &str) -> bool {
    DELETES.contains(&name)
}

impl Command {
    /// `None` for an empty command.
    pub(crate) fn parse(value: &Value) -> Option<Self> {
        let words = resp::words(value);
        let name = words.first().filter(|_| *value != Value::Nil)?.to_uppercase();
        let arguments = resp::arguments(value);
        let script = match (name.trim_end_matches("_RO"), value) {
            ("EVAL", Value::Array(items)) => items.get(1).map(script_digest),
            ("EVALSHA" | "FCALL", _) => words.get(1).cloned(),
            _ => None,
        };
        let script_hash = match (name.trim_end_matches("_RO"), value) {
            ("EVAL", Value::Array(items)) => items.get(1).and_then(sha1),
            ("EVALSHA", _) => {
                arguments.first().map(|it| String::from_utf8_lossy(it).to_lowercase())
            }
            _ => None,
        };
        let key = arguments.get(if script.is_some() { 2 } else { 0 }).cloned().unwrap_or_default();
        let mut keys = Vec::from_iter((name != "MULTI").then(|| (name.clone(), key)));
        let destination = arguments.get(1).filter(|_| MOVES.contains(&name.as_str()));
        keys.extend(destination.map(|key| (name.clone(), key.clone())));
        Some(Self {
            name,
            text: words.join(" "),
            arguments,
            keys,
            script_hash,
            parts: Vec::from_iter(script),
        })
    }

    /// Its first keys, and the further ones among its first arguments.
    pub(crate) fn named_keys(&self) -> impl Iterator<Item = &Vec<u8>> {
        let declared = || str::from_utf8(self.arguments.get(1)?).ok()?.parse().ok();
        let (start, count, stride) = match self.name.as_str() {
            name if is_script(name) => (2, declared().unwrap_or(0), 1),
            "DEL" | "EXISTS" | "MGET" | "UNLINK" | "WATCH" => (0, usize::MAX, 1),
            "MSET" | "MSETNX" => (0, usize::MAX, 2),
            _ => (0, 0, 1),
        };
        let further = self.arguments.iter().skip(start).step_by(stride).take(count);
        self.keys.iter().map(|(_, key)| key).chain(further)
    }

    /// Adds a command to this `MULTI`.
    pub(crate) fn queue(&mut self, command: Self) {
        if self.keys.len() < KEYS_MAX {
            self.keys.extend(command.keys);
        }
        if self.parts.len() < QUEUED_MAX {
            self.text += &format!("; {}", command.text);
            self.arguments.extend(command.arguments);
            self.parts.push(command.name);
        }
    }

    /// This `MULTI` with its `EXEC`.
    pub(crate) fn executed(self) -> Self {
        Self { name: "EXEC".to_owned(), text: format!("{}; EXEC", self.text), ..self }
    }

    /// The command without tokens, times and the names of helper keys, which differ between runs.
    pub(crate) fn label(&self, lock_keys: &[KeyId]) -> String {
        let key = lock_keys.iter().position(|(_, name)| self.arguments.contains(name));
        format!("{} {:?} {key:?}", self.name, self.parts)
    }

    /// Many clients ask this when they connect, and then treat Redis as a single server.
    pub(crate) fn probes_for(&self) -> Option<&'static str> {
        match self.name.as_str() {
            "CLUSTER" => Some("Redis Cluster"),
            "SENTINEL" => Some("Redis Sentinel"),
            _ => None,
        }
    }

    pub(crate) fn check_supported(&self) -> Result<(), Closed> {
        let is_muting = self.arguments.first().is_some_and(|it| it.eq_ignore_ascii_case(b"REPLY"));
        let name = match self.name.as_str() {
            name @ ("MONITOR" | "PSYNC" | "SYNC" | "REPLICAOF" | "SLAVEOF" | "SHUTDOWN") => name,
            "CLIENT" if is_muting => "CLIENT REPLY",
            _ => return Ok(()),
        };
        Err(Closed::Unsupported(format!(
            "sent {name}, which is not supported. Connect to REDIS_URL with an ordinary \
             single-server client"
        )))
    }
}

fn sha1(script: &Value) -> Option<String> {
    let Value::BulkString(bytes) = script else { return None };
    Some(redis::Script::new(str::from_utf8(bytes).ok()?).get_hash().to_owned())
}

/// Leaves out the words with digits, in case a token or a time is part of the script.
fn script_digest(script: &Value) -> String {
    let mut hasher = DefaultHasher::new();
    if let Value::BulkString(bytes) = script {
        let words = bytes.split(|byte| !byte.is_ascii_alphanumeric());
        words
            .filter(|word| !word.iter().any(u8::is_ascii_digit))
            .for_each(|word| word.hash(&mut hasher));
    }
    format!("{:x}", hasher.finish())
}
