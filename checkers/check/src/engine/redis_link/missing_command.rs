//! Recognizes a command that the embedded Redis lacks. The user's production server may have it, so
//! the error says nothing about their code.

use std::collections::BTreeSet;

use redis::{InfoDict, Value};

use super::{Link, SETUP};
use crate::engine::{
    resp::{self, Closed},
    text::shorten,
};

/// The options of `SET` that came with `DELEX` and `DELIFEQ`. An older server reports a syntax error.
const SET_CONDITIONS: [&str; 4] = ["IFDEQ", "IFDNE", "IFEQ", "IFNE"];
/// How many names of commands are kept from the scripts of one connection.
const SCRIPTED_MAX: usize = 256;

impl Link {
    /// Must see each command of the client with its reply. Clients probe with the commands that set
    /// up a connection, so those may be missing.
    ///
    /// # Errors
    /// The server lacks the command, or one that its script calls.
    pub(crate) async fn require_known(
        &mut self,
        command: &Value,
        reply: &Value,
    ) -> Result<(), Closed> {
        let words = Vec::from_iter(resp::words(command).iter().map(|word| word.to_uppercase()));
        let Some(name) = words.first() else { return Ok(()) };
        if name.starts_with("EVAL") || ["FUNCTION", "SCRIPT"].contains(&name.as_str()) {
            let room = SCRIPTED_MAX.saturating_sub(self.scripted.len());
            self.scripted.extend(called_names(command).into_iter().take(room));
        }
        let Value::ServerError(error) = reply else { return Ok(()) };
        let error = error.details().unwrap_or_default().to_lowercase();
        let condition = words.iter().skip(3).find(|word| SET_CONDITIONS.contains(&word.as_str()));
        let missing = if SETUP.contains(&name.as_str()) {
            return Ok(());
        } else if error.starts_with("unknown command '") || error.starts_with("unknown command `") {
            name.clone()
        } else if error.contains("unknown") && error.contains("command called from") {
            self.missing_in_scripts().await?
        } else if let Some(option) = condition.filter(|_| name == "SET" && error == "syntax error")
        {
            format!("SET with {option}")
        } else {
            return Ok(());
        };

        if self.in_transaction() {
            self.query(b"DISCARD\r\n").await?;
        }
        let info = redis::from_redis_value::<InfoDict>(self.query(b"INFO server\r\n").await?);
        let server = info.ok().as_ref().and_then(product).unwrap_or_else(|| "Redis".to_owned());
        Err(Closed::Unsupported(format!(
            "sent {missing}, which the embedded {server} does not have. Put the `redis-server` of \
             the version that you run in production first on PATH, as in \
             `PATH=/opt/redis/bin:$PATH locklab …`"
        )))
    }

    /// The error of a script does not name the command, so the server is asked about each.
    async fn missing_in_scripts(&mut self) -> Result<String, Closed> {
        for name in self.scripted.clone() {
            let question = redis::cmd("COMMAND").arg("INFO").arg(&name).get_packed_command();
            if self.query(&question).await? == Value::Array(vec![Value::Nil]) {
                return Ok(format!("a script that calls {name}"));
            }
        }
        Ok("a script that calls a command".to_owned())
    }
}

/// The name and the version of a server, such as `Valkey 9.0.1`, from its `INFO server`.
pub(crate) fn product(info: &InfoDict) -> Option<String> {
    let fields = [("Valkey", "valkey_version"), ("Redis", "redis_version")];
    fields
        .into_iter()
        .find_map(|(name, field)| Some(format!("{name} {}", info.get::<String>(field)?)))
}

/// The literal names that the scripts among these arguments pass to `redis.call` or `redis.pcall`.
fn called_names(command: &Value) -> BTreeSet<String> {
    let arguments = command.as_sequence().unwrap_or_default().iter();
    let scripts = arguments.filter_map(|argument| match argument {
        Value::BulkString(bytes) => str::from_utf8(bytes).ok(),
        _ => None,
    });
    let name = |rest: &str| {
        let literal = rest.trim_start().strip_prefix(['\'', '"'])?;
        Some(shorten(literal.split(['\'', '"']).next()?, 40).to_uppercase())
    };
    scripts.flat_map(|script| script.split("call(").skip(1)).filter_map(name).collect()
}
