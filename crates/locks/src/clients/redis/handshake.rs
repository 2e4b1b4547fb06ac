//! The connection handshake: authenticates, selects the database, and identifies the server.
//!
//! redis-rs could authenticate too, but it discards the server's error message, and assumes that
//! any peer that replies is Redis.

use std::{io, sync::Arc};

use redis::{Cmd, InfoDict, RedisConnectionInfo, RedisError};
use tokio::io::{AsyncBufReadExt, AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, BufReader};

use super::errors::{self, ServerErrorClass};
use crate::clients::{status::ServerStatus, tls};

/// The longest reply that is read while greeting, in bytes.
const REPLY_MAX: u64 = 64 * 1_024;
/// How many characters of a non-Redis server's reply are quoted.
const QUOTE_MAX: usize = 80;
/// A server that expects TLS begins its answer with these two bytes.
const TLS_ALERT: [u8; 2] = [0x15, 0x03];
pub(super) const WANTS_TLS: &str = "the server requires TLS. Use rediss:// in the URL. If the URL \
                                    lists several hosts, append ?tls instead";

/// Why there is no connection.
#[derive(Debug, Clone, thiserror::Error)]
pub(super) enum ConnectError {
    /// No reply, or an incomplete one.
    #[error("{0}")]
    Away(Arc<str>),
    /// A transient error: the server cannot serve any client for now.
    #[error("{0}")]
    Unfit(Arc<str>),
    /// A permanent error: the server denies access, or is not Redis.
    #[error("{0}")]
    Refused(Arc<str>),
}

impl ConnectError {
    /// Adds who has named the server, and its address.
    pub(super) fn at(self, named: Option<String>) -> Self {
        let Some(named) = named else { return self };
        let whole = |why: Arc<str>| -> Arc<str> { format!("{named}: {why}").into() };
        match self {
            Self::Away(why) => Self::Away(whole(why)),
            Self::Unfit(why) => Self::Unfit(whole(why)),
            Self::Refused(why) => Self::Refused(whole(why)),
        }
    }
}

impl From<io::Error> for ConnectError {
    fn from(error: io::Error) -> Self {
        // A cluster connector queries its nodes first, and they may have denied access.
        let error = match error.downcast::<Self>() {
            Ok(why) => return why,
            Err(error) => error,
        };
        match tls::explain(&error) {
            Some(why) => Self::Refused(why.into()),
            None => Self::Away(error.to_string().into()),
        }
    }
}

impl From<RedisError> for ConnectError {
    fn from(error: RedisError) -> Self {
        match errors::of_error(&error) {
            Some((ServerErrorClass::TurnedAway, why)) => Self::Refused(why.into()),
            Some((_, why)) => Self::Unfit(why.into()),
            None => Self::Away(error.to_string().into()),
        }
    }
}

impl From<ConnectError> for ServerStatus {
    fn from(why: ConnectError) -> Self {
        match why {
            ConnectError::Away(why) => Self::Away(why),
            ConnectError::Unfit(why) => Self::Unfit(why),
            ConnectError::Refused(why) => Self::Refusing(why),
        }
    }
}

/// The server's `run_id`, which changes with each restart. `None` if it is hidden.
#[derive(Debug, Clone, Default)]
pub(super) struct Identity(Option<Arc<str>>);

impl Identity {
    /// Whether these are certainly two different servers.
    pub(super) fn differs(&self, other: &Self) -> bool {
        self.0.is_some() && other.0.is_some() && self.0 != other.0
    }
}

/// Logs in, or learns that there is no need to, and asks for the identity of the server.
pub(super) async fn greet(
    stream: &mut (impl AsyncRead + AsyncWrite + Unpin),
    who: &RedisConnectionInfo,
) -> Result<Identity, ConnectError> {
    let mut stream = BufReader::new(stream);
    let mut said = ask(&mut stream, &login(who.username(), who.password())).await?;
    if who.username().is_some() && said.contains("wrong number of arguments") {
        // Before version 6, there was only one user, who had no name.
        said = ask(&mut stream, &login(None, who.password())).await?;
    }
    if let Some(words) = said.strip_prefix('-') {
        match errors::of_reply(words) {
            // A server that does not know AUTH repeats the password. The meaning leaves it out.
            Some((ServerErrorClass::TurnedAway, why))
                if who.password().is_some() || !is_about_the_command(words) =>
            {
                return Err(ConnectError::Refused(why.into()));
            }
            // With a password, any other error means that the password was not accepted.
            _ if who.password().is_some() => {
                let why = format!("{words:?}: correct the user and password in the URL");
                return Err(ConnectError::Refused(why.into()));
            }
            // The server responds. Other permissions are checked later.
            _ => {}
        }
    }
    if who.db() != 0 {
        select(&mut stream, who.db()).await?;
    }
    let info = ask(&mut stream, redis::cmd("INFO").arg("server")).await?;
    Ok(Identity(InfoDict::new(&info).get::<String>("run_id").map(Into::into)))
}

/// Whether the server rejects only this command, not the login.
fn is_about_the_command(words: &str) -> bool {
    ["NOPERM", "ERR unknown command"].iter().any(|begin| words.starts_with(begin))
}

async fn select(
    stream: &mut BufReader<impl AsyncRead + AsyncWrite + Unpin>,
    number: i64,
) -> Result<(), ConnectError> {
    let said = ask(stream, redis::cmd("SELECT").arg(number)).await?;
    let Some(words) = said.strip_prefix('-') else { return Ok(()) };
    Err(match errors::of_reply(words) {
        Some((ServerErrorClass::NotNow, why)) => ConnectError::Unfit(why.into()),
        Some((_, why)) => ConnectError::Refused(why.into()),
        None => {
            ConnectError::Refused(format!("{words:?}: use a database number that exists").into())
        }
    })
}

/// The command whose reply shows whether authentication succeeded.
fn login(username: Option<&str>, password: Option<&str>) -> Cmd {
    let Some(password) = password else { return redis::cmd("PING") };
    // Before version 6, there was only this user, and AUTH took no name.
    let username = username.filter(|name| *name != "default");
    redis::cmd("AUTH").arg(username).arg(password).take()
}

/// Sends a command, and reads its reply: a line with its first character, or a text without that.
async fn ask(
    stream: &mut BufReader<impl AsyncRead + AsyncWrite + Unpin>,
    command: &Cmd,
) -> Result<String, ConnectError> {
    stream.write_all(&command.get_packed_command()).await?;
    stream.flush().await?;
    let first = stream.fill_buf().await?;
    match first {
        [] => {
            let why = "the server closed the connection without replying, and may not be Redis";
            return Err(ConnectError::Away(why.into()));
        }
        [b'+' | b'-' | b'$', ..] => {}
        _ => return Err(ConnectError::Refused(stranger(first).into())),
    }
    let mut line = String::new();
    (&mut *stream).take(REPLY_MAX).read_line(&mut line).await?;
    let line = line.trim_end();
    let Some(length) = line.strip_prefix('$') else { return Ok(line.to_owned()) };
    let senseless = |_| io::Error::from(io::ErrorKind::InvalidData);
    let length: u64 = length.parse().map_err(senseless)?;
    let mut text = String::new();
    // The end of a line follows the text.
    (&mut *stream).take(length.min(REPLY_MAX) + 2).read_to_string(&mut text).await?;
    Ok(text)
}

fn stranger(said: &[u8]) -> String {
    if said.starts_with(&TLS_ALERT) {
        return WANTS_TLS.to_owned();
    }
    let words = String::from_utf8_lossy(said);
    let mut lines = words.lines().map(|line| line.replace(|c: char| !c.is_ascii_graphic(), " "));
    // A shorter line is only a number.
    let line = lines.find(|line| line.trim().len() > 4).unwrap_or_default();
    let words: String = line.trim().chars().take(QUOTE_MAX).collect();
    format!("the server is not Redis (it replied {words:?}). Check the host and port")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn non_redis_replies_are_quoted() {
        let web = stranger(b"HTTP/1.1 400 Bad Request\r\nconnection: close, it is\r\n");
        assert!(web.contains("\"HTTP/1.1 400 Bad Request\""));
        assert!(stranger(b"I\0\0\0\n10.11.6-MariaDB\0x").contains("10.11.6-MariaDB"));
        assert!(stranger(&[0x15, 0x03, 0x01, 0, 2]).contains("rediss://"));
    }

    #[tokio::test]
    async fn a_server_that_repeats_the_password_is_not_quoted() {
        let (mut ours, mut server) = tokio::io::duplex(1_024);
        let reply = b"-ERR unknown command 'AUTH', with args beginning with: 'hunter2' \r\n";
        server.write_all(reply).await.unwrap();
        let who = RedisConnectionInfo::default().set_password("hunter2");
        let refusal = greet(&mut ours, &who).await.unwrap_err().to_string();
        assert!(refusal.contains("'AUTH'") && !refusal.contains("hunter2"), "{refusal}");
    }

    #[test]
    fn unknown_run_id_matches_any_server() {
        let [a, b] = ["a", "b"].map(|name| Identity(Some(name.into())));
        assert!(a.differs(&b) && !a.differs(&a));
        assert!(!a.differs(&Identity::default()) && !Identity::default().differs(&a));
    }
}
