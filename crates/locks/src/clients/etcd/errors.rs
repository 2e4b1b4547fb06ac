//! Classifies etcd errors, mostly by message, because each gRPC code covers many causes.

use std::{error::Error as _, io};

use etcd_client::Error;

use crate::clients::status::ServerStatus;

/// The gRPC codes that mean a definite rejection.
const REJECTION_CODES: [i32; 10] = [3, 5, 6, 7, 8, 9, 11, 12, 15, 16];
const NOT_FOUND: i32 = 5;

/// Messages for an expired or missing auth token. The command can be retried after a login.
const AUTH_TOKEN_ERRORS: [&str; 3] =
    ["invalid auth token", "revision of auth store is old", "user name is empty"];
/// The member cannot execute commands yet, and the others may: it has just joined the cluster. etcd
/// 3.6 reports this with a rejection code, earlier versions with an outage code.
const NOT_READY_ERRORS: [&str; 2] = ["rpc not supported for learner", "not capable"];

/// The server's message, followed by the causes of the error.
pub(super) fn error_message(error: &Error) -> String {
    let Error::GRpcStatus(status) = error else { return error.to_string() };
    let mut words = match status.message() {
        "" => status.code().to_string(),
        message => message.to_owned(),
    };
    // An error of the network is the last of these causes.
    let mut cause = status.source();
    while let Some(error) = cause {
        let text = error.to_string();
        if !words.contains(&text) {
            words = format!("{words}: {text}");
        }
        cause = error.source();
    }
    words
}

fn message_contains(error: &Error, message: &str) -> bool {
    matches!(error, Error::GRpcStatus(status) if status.message().contains(message))
}

fn code(error: &Error) -> Option<i32> {
    match error {
        Error::GRpcStatus(status) => Some(status.code().into()),
        _ => None,
    }
}

/// Whether an error is a reply from the server. Any other error may come from the network, or from
/// a member that has lost its leader meanwhile: the command may have been executed.
pub(super) fn is_server_reply(error: &Error) -> bool {
    let is_refusal = code(error).is_some_and(|code| REJECTION_CODES.contains(&code));
    (is_refusal && !is_unauthenticated(error) && !is_not_ready(error)) || is_not_found(error)
}

/// Whether the member is not ready for commands, which other members may carry out.
fn is_not_ready(error: &Error) -> bool {
    NOT_READY_ERRORS.iter().any(|message| message_contains(error, message))
}

/// Whether the request was unauthenticated, and so was not executed.
pub(super) fn is_unauthenticated(error: &Error) -> bool {
    AUTH_TOKEN_ERRORS.iter().any(|message| message_contains(error, message))
}

/// Whether authentication is disabled on the cluster.
pub(super) fn is_auth_disabled(error: &Error) -> bool {
    message_contains(error, "authentication is not enabled")
}

/// Whether there is no lease of that id. If a keep-alive finds none, the library has an error of
/// its own for that.
pub(super) fn is_not_found(error: &Error) -> bool {
    code(error) == Some(NOT_FOUND) || matches!(error, Error::LeaseKeepAliveError(_))
}

/// Whether a lease was rejected because it exists: an earlier attempt got it, and the reply was
/// lost.
#[must_use]
pub fn is_granted_already(error: &Error) -> bool {
    message_contains(error, "lease already exists")
}

/// Whether the cluster rejected a command only because it is overloaded.
pub(super) fn is_busy(error: &Error) -> bool {
    message_contains(error, "too many requests")
}

/// Whether the TCP connection was refused, so nothing was sent.
pub(super) fn is_connection_refused(error: &Error) -> bool {
    let Error::GRpcStatus(status) = error else { return false };
    let mut cause = status.source();
    while let Some(error) = cause {
        if let Some(error) = error.downcast_ref::<io::Error>() {
            return error.kind() == io::ErrorKind::ConnectionRefused;
        }
        cause = error.source();
    }
    false
}

/// The cluster status that a rejection implies. `None` if it concerns only one command.
pub(super) fn server_status(error: &Error, keys: &str) -> Option<ServerStatus> {
    let detail = error_message(error);
    if message_contains(error, "permission denied") {
        let why = format!(
            "the user cannot access keys under {keys} ({detail}). To grant access to one of the \
             user's roles, run `etcdctl role grant-permission ROLE --prefix=true readwrite \
             {keys}`"
        );
        return Some(ServerStatus::Refusing(why.into()));
    }
    let why = if message_contains(error, "database space exceeded") {
        format!(
            "the storage quota is exceeded, so writes are rejected ({detail}). Compact and defragment \
             etcd, then run `etcdctl alarm disarm`"
        )
    } else if message_contains(error, "corrupt cluster") {
        format!(
            "requests are rejected because a member's data is corrupt ({detail}). Find the member \
             with `etcdctl alarm list`, and replace it"
        )
    } else {
        return None;
    };
    Some(ServerStatus::Unfit(why.into()))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A rejection with this message.
    fn refusal(message: &str) -> Error {
        Error::GRpcStatus(io::Error::new(io::ErrorKind::InvalidInput, message).into())
    }

    /// A member that counted as one that answers would be used, and before all others: it need not
    /// ask a leader to say that it cannot do anything.
    #[test]
    fn not_ready_error_is_not_a_server_reply() {
        assert!(is_server_reply(&refusal("etcdserver: too many operations in txn request")));
        for message in ["etcdserver: rpc not supported for learner", "etcdserver: not capable"] {
            assert!(!is_server_reply(&refusal(message)), "{message}");
        }
    }
}
