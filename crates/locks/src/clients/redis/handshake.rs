//! The connection handshake: authenticates, selects the database, and identifies the server.
//!
//! redis-rs could authenticate too, but it discards the server's error message, and assumes that
//! any peer that replies is Redis.

use std::{io, sync::Arc};

use redis::{Cmd, InfoDict, RedisConnectionInfo, RedisError};
use tokio::io::{AsyncBufReadExt, AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, BufReader};

use super::errors::{self, ServerErrorClass};
use crate::clients::{file_limit, status::ServerStatus, tls};

/// The longest reply that is read while greeting, in bytes.
const REPLY_MAX: u64 = 64 * 1_024;
/// How many characters of a non-Redis server's reply are quoted.
const QUOTE_MAX: usize = 80;
/// A server that expects TLS begins its answer with these two bytes.
const TLS_ALERT: [u8; 2] = [0x15, 0x03];
pub(super) const TLS_REQUIRED: &str = "the server requires TLS. Use rediss:// in the URL. If the URL \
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
        let prefixed = |reason: Arc<str>| -> Arc<str> { format!("{named}: {reason}").into() };
        match self {
            Self::Away(reason) => Self::Away(prefixed(reason)),
            Self::Unfit(reason) => Self::Unfit(prefixed(reason)),
            Self::Refused(reason) => Self::Refused(prefixed(reason)),
        }
    }
}

impl From<io::Error> for ConnectError {
    fn from(error: io::Error) -> Self {
        // A cluster connector queries its nodes first, and they may have denied access.
        let error = match error.downcast::<Self>() {
            Ok(reason) => return reason,
            Err(error) => error,
        };
        file_limit::record(&error);
        match tls::explain(&error) {
            Some(reason) => Self::Refused(reason.into()),
            None => Self::Away(error.to_string().into()),
        }
    }
}

impl From<RedisError> for ConnectError {
    fn from(error: RedisError) -> Self {
        match errors::of_error(&error) {
            Some((ServerErrorClass::AccessDenied, reason)) => Self::Refused(reason.into()),
            Some((_, reason)) => Self::Unfit(reason.into()),
            None => Self::Away(error.to_string().into()),
        }
    }
}

impl From<ConnectError> for ServerStatus {
    fn from(reason: ConnectError) -> Self {
        match reason {
            ConnectError::Away(reason) => Self::Away(reason),
            ConnectError::Unfit(reason) => Self::Unfit(reason),
            ConnectError::Refused(reason) => Self::Refusing(reason),
        }
    }
}

/// The server's `run_id`, which changes with each restart. `None` if it is hidden.
#[derive(Debug, Clone, Default)]
pub(super) struct ServerId(Option<Arc<str>>);

impl ServerId {
    /// Whether these are certainly two different servers.
    pub(super) fn differs(&self, other: &Self) -> bool {
        self.0.is_some() && other.0.is_some() && self.0 != other.0
    }
}

/// Logs in, or learns that there is no need to, and asks for the identity of the server.
pub(super) async fn perform_handshake(
    stream: &mut (impl AsyncRead + AsyncWrite + Unpin),
    settings: &RedisConnectionInfo,
) -> Result<ServerId, ConnectError> {
    let mut stream = BufReader::new(stream);
    let mut response =
        send_command(&mut stream, &login(settings.username(), settings.password())).await?;
    if settings.username().is_some() && response.contains("wrong number of arguments") {
        // Before version 6, there was only one user, who had no name.
        response = send_command(&mut stream, &login(None, settings.password())).await?;
    }
    if let Some(message) = response.strip_prefix('-') {
        match errors::of_reply(message) {
            // A server that does not know AUTH repeats the password. The meaning leaves it out.
            Some((ServerErrorClass::AccessDenied, reason))
                if settings.password().is_some() || !is_command_denied(message) =>
            {
                return Err(ConnectError::Refused(reason.into()));
            }
            // With a password, any other error means that the password was not accepted.
            _ if settings.password().is_some() => {
                let reason = format!("{message:?}: correct the user and password in the URL");
                return Err(ConnectError::Refused(reason.into()));
            }
            // The server responds. Other permissions are checked later.
            _ => {}
        }
    }
    if settings.db() != 0 {
        select(&mut stream, settings.db()).await?;
    }
    let info = send_command(&mut stream, redis::cmd("INFO").arg("server")).await?;
    Ok(ServerId(InfoDict::new(&info).get::<String>("run_id").map(Into::into)))
}

/// Whether the server rejects only this command, not the login.
fn is_command_denied(message: &str) -> bool {
    ["NOPERM", "ERR unknown command"].iter().any(|begin| message.starts_with(begin))
}

async fn select(
    stream: &mut BufReader<impl AsyncRead + AsyncWrite + Unpin>,
    number: i64,
) -> Result<(), ConnectError> {
    let response = send_command(stream, redis::cmd("SELECT").arg(number)).await?;
    let Some(message) = response.strip_prefix('-') else { return Ok(()) };
    Err(match errors::of_reply(message) {
        Some((ServerErrorClass::Transient, reason)) => ConnectError::Unfit(reason.into()),
        Some((_, reason)) => ConnectError::Refused(reason.into()),
        None => {
            ConnectError::Refused(format!("{message:?}: use a database number that exists").into())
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
async fn send_command(
    stream: &mut BufReader<impl AsyncRead + AsyncWrite + Unpin>,
    command: &Cmd,
) -> Result<String, ConnectError> {
    stream.write_all(&command.get_packed_command()).await?;
    stream.flush().await?;
    let first = stream.fill_buf().await?;
    match first {
        [] => {
            let reason = "the server closed the connection without replying, and may not be Redis";
            return Err(ConnectError::Away(reason.into()));
        }
        [b'+' | b'-' | b'$', ..] => {}
        _ => return Err(ConnectError::Refused(describe_non_redis_reply(first).into())),
    }
    let mut line = String::new();
    (&mut *stream).take(REPLY_MAX).read_line(&mut line).await?;
    let line = line.trim_end();
    let Some(length) = line.strip_prefix('$') else { return Ok(line.to_owned()) };
    let invalid_data = |_| io::Error::from(io::ErrorKind::InvalidData);
    let length: u64 = length.parse().map_err(invalid_data)?;
    let mut text = String::new();
    // The end of a line follows the text.
    (&mut *stream).take(length.min(REPLY_MAX) + 2).read_to_string(&mut text).await?;
    Ok(text)
}

fn describe_non_redis_reply(response: &[u8]) -> String {
    if response.starts_with(&TLS_ALERT) {
        return TLS_REQUIRED.to_owned();
    }
    let message = String::from_utf8_lossy(response);
    let mut lines = message.lines().map(|line| line.replace(|c: char| !c.is_ascii_graphic(), " "));
    // A shorter line is only a number.
    let line = lines.find(|line| line.trim().len() > 4).unwrap_or_default();
    let message: String = line.trim().chars().take(QUOTE_MAX).collect();
    format!("the server is not Redis (it replied {message:?}). Check the host and port")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn non_redis_replies_are_quoted() {
        let web =
            describe_non_redis_reply(b"HTTP/1.1 400 Bad Request\r\nconnection: close, it is\r\n");
        assert!(web.contains("\"HTTP/1.1 400 Bad Request\""));
        assert!(
            describe_non_redis_reply(b"I\0\0\0\n10.11.6-MariaDB\0x").contains("10.11.6-MariaDB")
        );
        assert!(describe_non_redis_reply(&[0x15, 0x03, 0x01, 0, 2]).contains("rediss://"));
    }

    #[tokio::test]
    async fn echoed_password_is_redacted() {
        let (mut ours, mut server) = tokio::io::duplex(1_024);
        let reply = b"-ERR unknown command 'AUTH', with args beginning with: 'hunter2' \r\n";
        server.write_all(reply).await.unwrap();
        let settings = RedisConnectionInfo::default().set_password("hunter2");
        let refusal = perform_handshake(&mut ours, &settings).await.unwrap_err().to_string();
        assert!(refusal.contains("'AUTH'") && !refusal.contains("hunter2"), "{refusal}");
    }

    #[test]
    fn unknown_run_id_matches_any_server() {
        let [a, b] = ["a", "b"].map(|name| ServerId(Some(name.into())));
        assert!(a.differs(&b) && !a.differs(&a));
        assert!(!a.differs(&ServerId::default()) && !ServerId::default().differs(&a));
    }
}
