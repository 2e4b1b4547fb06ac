//! Classifies Redis error replies that concern the server's state or access to it, rather than one
//! command.

use redis::{RedisError, RedisResult, ServerError};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ServerErrorClass {
    /// This is the wrong server: another one has the data.
    WrongServer,
    /// A transient error on the right server. Reads may still work.
    Transient,
    /// The server denies access.
    AccessDenied,
}

use ServerErrorClass::{AccessDenied, Transient, WrongServer};

/// The error for a cluster node that is used as a standalone server.
pub(super) const CLUSTER: &str = "this is a Redis Cluster node. Use redis+cluster:// in the URL, \
                                  and append ?tls if the cluster requires TLS";
const KEY_ON_OTHER_NODE: &str = "the key is on another cluster node, or is moving to another node. \
                          Connect to a cluster with redis+cluster://";

/// What to do if a key is not at its old node any more, and not yet at the new one.
const SLOT_MIGRATING: &str = "the hash slot is migrating. Retry shortly";
/// The reply to EXEC, before version 6.0.6, of a server that became a replica meanwhile.
const READONLY_SINCE: &str =
    "ERR transaction contains write commands but instance is now a read-only";
/// Some managed servers spread their keys over shards behind one address.
const SHARDED: &str = "the database is sharded, but a sale updates several keys atomically. Use a \
    single-shard database";
const DISABLED: &str =
    "enable the command in the Redis configuration (see rename-command), or use another server";

/// Reply prefixes, their class, and the fix. After `ERR`, other text may come first, and quoting
/// differs between versions.
const REPLIES: [(&str, ServerErrorClass, &str); 27] = [
    ("READONLY", WrongServer, "connect to the primary"),
    ("MASTERDOWN", WrongServer, "connect to the primary"),
    (READONLY_SINCE, WrongServer, "connect to the primary"),
    ("MOVED", WrongServer, KEY_ON_OTHER_NODE),
    ("ASK", WrongServer, KEY_ON_OTHER_NODE),
    ("ERR select is not allowed in cluster mode", WrongServer, "use database 0"),
    ("ERR this instance has cluster support disabled", WrongServer, "use redis://"),
    ("CLUSTERDOWN", Transient, "wait until every slot has a primary, or repair the cluster"),
    ("TRYAGAIN", Transient, SLOT_MIGRATING),
    // A key expired after the node had checked that it has all keys of the script.
    ("ERR script attempted to access a non local key in a cluster node", Transient, SLOT_MIGRATING),
    ("CROSSSLOT", WrongServer, SHARDED),
    ("LOADING", Transient, "wait for Redis to finish loading"),
    ("BUSY", Transient, "wait for the running script to finish, or stop it with SCRIPT KILL"),
    ("MISCONF", Transient, "check the Redis log, and free disk space"),
    ("OOM", Transient, "free memory, or raise maxmemory"),
    ("NOREPLICAS", Transient, "start the replicas, or lower min-replicas-to-write"),
    ("NOAUTH", AccessDenied, "add the password to the URL"),
    ("WRONGPASS", AccessDenied, "correct the user and password in the URL, or create the user"),
    ("ERR invalid password", AccessDenied, "correct the password in the URL"),
    ("NOPERM", AccessDenied, "grant the permission with ACL SETUSER"),
    // The rest of such a reply says what this user may not do.
    ("ERR the user executing the script", AccessDenied, "grant the permission with ACL SETUSER"),
    ("ERR acl failure in script", AccessDenied, "grant the permission with ACL SETUSER"),
    ("ERR unknown command", AccessDenied, DISABLED),
    ("ERR unknown subcommand", AccessDenied, DISABLED),
    ("ERR db index is out of range", AccessDenied, "use a database number that exists"),
    ("DENIED", AccessDenied, "set a password on the server, or turn off protected-mode"),
    ("ERR max number of clients", AccessDenied, "close some connections, or raise maxclients"),
];

/// A reply's class, and its message with the fix. `None` if the reply concerns only the command.
pub(super) fn of_reply(message: &str) -> Option<(ServerErrorClass, String)> {
    let begins = |message: &str, prefix: &str| match prefix.strip_prefix("ERR ") {
        Some(phrase) => normalize_message(message).contains(phrase),
        None => message
            .strip_prefix(prefix)
            .is_some_and(|rest| rest.is_empty() || rest.starts_with(' ')),
    };
    // Before version 7, the error of a command in a script is quoted after its location in the
    // script. At the end of a transaction, the error is quoted after the notice that nothing was
    // executed.
    let quoted = message.rsplit_once(": -").map(|(_, quoted)| quoted);
    let aborted = message.strip_prefix("EXECABORT Transaction discarded because of: ");
    [Some(message), quoted, aborted].into_iter().flatten().find_map(|message| {
        let (_, class, advice) = REPLIES.iter().find(|(prefix, ..)| begins(message, prefix))?;
        // Strips what follows: the script location, the command's arguments, or a page of advice.
        let message = message.split(" script: f_").next().unwrap_or(message);
        let message = message.split(", with args").next().unwrap_or(message);
        let message = message.split_inclusive(". ").next().unwrap_or(message).trim_end();
        Some((*class, format!("{message:?}: {advice}")))
    })
}

/// Normalizes a reply's spelling and quoting.
pub(super) fn normalize_message(message: &str) -> String {
    message.to_lowercase().replace('`', "'")
}

/// What the replies to one or several commands mean, if one of them is about the server.
pub(super) fn of_error(error: &RedisError) -> Option<(ServerErrorClass, String)> {
    let replies = error.clone().into_server_errors()?;
    replies.iter().find_map(|(_, reply)| of_reply(&words(reply)))
}

/// Whether the server has answered, and this is what it said.
pub(super) fn is_server_reply(error: &RedisError) -> bool {
    error.clone().into_server_errors().is_some()
}

/// Whether a reply was lost, so that it may still arrive.
pub(super) fn is_reply_lost<T>(reply: &RedisResult<T>) -> bool {
    reply.as_ref().is_err_and(|error| !is_server_reply(error))
}

fn words(reply: &ServerError) -> String {
    format!("{} {}", reply.code(), reply.details().unwrap_or_default()).trim_end().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn server_errors_are_classified() {
        let class = |words: &str| of_reply(words).map(|(class, _)| class);
        assert_eq!(
            class("READONLY You can't write against a read only replica."),
            Some(WrongServer)
        );
        assert_eq!(class("BUSY Redis is busy running a script."), Some(Transient));
        assert_eq!(class("BUSYGROUP Consumer Group name already exists"), None);
        assert_eq!(class("ERR the stock is no number"), None);
        assert_eq!(class("ERR max number of clients reached"), Some(AccessDenied));
        let moved = "ERR Script attempted to access a non local key in a cluster node \
                    script: f_6b1b, on @user_script:1.";
        assert_eq!(class(moved), Some(Transient));
        for denied in [
            "ERR The user executing the script can't run this command or subcommand",
            "ERR ACL failure in script: User shop has no permissions to run the 'hincrby' command \
             script: f_1, on @user_script:3.",
            "ERR Error running script (call to f_1): @user_script:3: @user_script: 3: The user \
             executing the script can't run this command or subcommand",
            "ERR unknown command `HELLO`, with args beginning with: ",
        ] {
            assert_eq!(class(denied), Some(AccessDenied), "{denied}");
        }
        let moved = "ERR Error running script (call to f_1): @user_script:1: @user_script: 1: Lua \
                    script attempted to access a non local key in a cluster node";
        assert_eq!(class(moved), Some(Transient), "version 6.2");
        let sharded = "CROSSSLOT Keys in request don't hash to the same slot";
        assert_eq!(class(sharded), Some(WrongServer));
        let unknown = "ERR unknown command 'MULTI', with args beginning with: 'hunter2'";
        let (unknown_class, words) = of_reply(unknown).unwrap();
        assert_eq!(unknown_class, AccessDenied);
        assert!(words.starts_with("\"ERR unknown command 'MULTI'\": "), "{words}");
        let aborted = "EXECABORT Transaction discarded because of: ";
        assert_eq!(class(&format!("{aborted}READONLY You can't write.")), Some(WrongServer));
        assert_eq!(class(&format!("{aborted}previous errors.")), None);
        let demoted = "ERR Transaction contains write commands but instance is now a read-only \
                       slave. EXEC aborted.";
        assert_eq!(class(demoted), Some(WrongServer));
        let old = "ERR Error running script (call to f_6b1b): @user_script:1: @user_script: 1: \
                   -OOM command not allowed when used memory > 'maxmemory'.";
        let (class, words) = of_reply(old).unwrap();
        assert_eq!(class, Transient);
        assert!(words.starts_with("\"OOM command not allowed"), "{words}");
    }

    #[test]
    fn long_errors_are_truncated() {
        let reply = "DENIED Redis is running in protected mode because it is. In this mode …";
        let (_, words) = of_reply(reply).unwrap();
        assert!(words.contains("because it is.\": set a password"), "{words}");
    }
}
