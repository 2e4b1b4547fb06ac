//! Classifies Redis error replies that concern the server's state or access to it, rather than one
//! command.

use redis::{RedisError, RedisResult, ServerError};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ServerErrorClass {
    /// This is the wrong server: another one has the data.
    Elsewhere,
    /// A transient error on the right server. Reads may still work.
    NotNow,
    /// The server denies access.
    TurnedAway,
}

use ServerErrorClass::{Elsewhere, NotNow, TurnedAway};

/// The error for a cluster node that is used as a standalone server.
pub(super) const CLUSTER: &str = "this is a Redis Cluster node. Use redis+cluster:// in the URL, \
                                  and append ?tls if the cluster requires TLS";
const AT_ANOTHER: &str = "the key is on another cluster node, or is moving to another node. \
                          Connect to a cluster with redis+cluster://";

/// What to do if a key is not at its old node any more, and not yet at the new one.
const MOVING: &str = "the hash slot is migrating. Retry shortly";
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
    ("READONLY", Elsewhere, "connect to the primary"),
    ("MASTERDOWN", Elsewhere, "connect to the primary"),
    (READONLY_SINCE, Elsewhere, "connect to the primary"),
    ("MOVED", Elsewhere, AT_ANOTHER),
    ("ASK", Elsewhere, AT_ANOTHER),
    ("ERR select is not allowed in cluster mode", Elsewhere, "use database 0"),
    ("ERR this instance has cluster support disabled", Elsewhere, "use redis://"),
    ("CLUSTERDOWN", NotNow, "wait until every slot has a primary, or repair the cluster"),
    ("TRYAGAIN", NotNow, MOVING),
    // A key expired after the node had checked that it has all keys of the script.
    ("ERR script attempted to access a non local key in a cluster node", NotNow, MOVING),
    ("CROSSSLOT", Elsewhere, SHARDED),
    ("LOADING", NotNow, "wait for Redis to finish loading"),
    ("BUSY", NotNow, "wait for the running script to finish, or stop it with SCRIPT KILL"),
    ("MISCONF", NotNow, "check the Redis log, and free disk space"),
    ("OOM", NotNow, "free memory, or raise maxmemory"),
    ("NOREPLICAS", NotNow, "start the replicas, or lower min-replicas-to-write"),
    ("NOAUTH", TurnedAway, "add the password to the URL"),
    ("WRONGPASS", TurnedAway, "correct the user and password in the URL, or create the user"),
    ("ERR invalid password", TurnedAway, "correct the password in the URL"),
    ("NOPERM", TurnedAway, "grant the permission with ACL SETUSER"),
    // The rest of such a reply says what this user may not do.
    ("ERR the user executing the script", TurnedAway, "grant the permission with ACL SETUSER"),
    ("ERR acl failure in script", TurnedAway, "grant the permission with ACL SETUSER"),
    ("ERR unknown command", TurnedAway, DISABLED),
    ("ERR unknown subcommand", TurnedAway, DISABLED),
    ("ERR db index is out of range", TurnedAway, "use a database number that exists"),
    ("DENIED", TurnedAway, "set a password on the server, or turn off protected-mode"),
    ("ERR max number of clients", TurnedAway, "close some connections, or raise maxclients"),
];

/// A reply's class, and its message with the fix. `None` if the reply concerns only the command.
pub(super) fn of_reply(words: &str) -> Option<(ServerErrorClass, String)> {
    let begins = |words: &str, with: &str| match with.strip_prefix("ERR ") {
        Some(phrase) => plain(words).contains(phrase),
        None => {
            words.strip_prefix(with).is_some_and(|rest| rest.is_empty() || rest.starts_with(' '))
        }
    };
    // Before version 7, the error of a command in a script is quoted after its location in the
    // script. At the end of a transaction, the error is quoted after the notice that nothing was
    // executed.
    let quoted = words.rsplit_once(": -").map(|(_, quoted)| quoted);
    let aborted = words.strip_prefix("EXECABORT Transaction discarded because of: ");
    [Some(words), quoted, aborted].into_iter().flatten().find_map(|words| {
        let (_, class, advice) = REPLIES.iter().find(|(with, ..)| begins(words, with))?;
        // Strips what follows: the script location, the command's arguments, or a page of advice.
        let words = words.split(" script: f_").next().unwrap_or(words);
        let words = words.split(", with args").next().unwrap_or(words);
        let words = words.split_inclusive(". ").next().unwrap_or(words).trim_end();
        Some((*class, format!("{words:?}: {advice}")))
    })
}

/// Normalizes a reply's spelling and quoting.
pub(super) fn plain(words: &str) -> String {
    words.to_lowercase().replace('`', "'")
}

/// What the replies to one or several commands mean, if one of them is about the server.
pub(super) fn of_error(error: &RedisError) -> Option<(ServerErrorClass, String)> {
    let replies = error.clone().into_server_errors()?;
    replies.iter().find_map(|(_, reply)| of_reply(&words(reply)))
}

/// Whether the server has answered, and this is what it said.
pub(super) fn is_answer(error: &RedisError) -> bool {
    error.clone().into_server_errors().is_some()
}

/// Whether a reply was lost, so that it may still arrive.
pub(super) fn is_lost<T>(reply: &RedisResult<T>) -> bool {
    reply.as_ref().is_err_and(|error| !is_answer(error))
}

fn words(reply: &ServerError) -> String {
    format!("{} {}", reply.code(), reply.details().unwrap_or_default()).trim_end().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn replies_about_the_server_are_told_from_others() {
        let class = |words: &str| of_reply(words).map(|(class, _)| class);
        assert_eq!(class("READONLY You can't write against a read only replica."), Some(Elsewhere));
        assert_eq!(class("BUSY Redis is busy running a script."), Some(NotNow));
        assert_eq!(class("BUSYGROUP Consumer Group name already exists"), None);
        assert_eq!(class("ERR the stock is no number"), None);
        assert_eq!(class("ERR max number of clients reached"), Some(TurnedAway));
        let gone = "ERR Script attempted to access a non local key in a cluster node \
                    script: f_6b1b, on @user_script:1.";
        assert_eq!(class(gone), Some(NotNow));
        for denied in [
            "ERR The user executing the script can't run this command or subcommand",
            "ERR ACL failure in script: User shop has no permissions to run the 'hincrby' command \
             script: f_1, on @user_script:3.",
            "ERR Error running script (call to f_1): @user_script:3: @user_script: 3: The user \
             executing the script can't run this command or subcommand",
            "ERR unknown command `HELLO`, with args beginning with: ",
        ] {
            assert_eq!(class(denied), Some(TurnedAway), "{denied}");
        }
        let gone = "ERR Error running script (call to f_1): @user_script:1: @user_script: 1: Lua \
                    script attempted to access a non local key in a cluster node";
        assert_eq!(class(gone), Some(NotNow), "version 6.2");
        let sharded = "CROSSSLOT Keys in request don't hash to the same slot";
        assert_eq!(class(sharded), Some(Elsewhere));
        let unknown = "ERR unknown command 'MULTI', with args beginning with: 'hunter2'";
        let (meaning_of_unknown, words) = of_reply(unknown).unwrap();
        assert_eq!(meaning_of_unknown, TurnedAway);
        assert!(words.starts_with("\"ERR unknown command 'MULTI'\": "), "{words}");
        let aborted = "EXECABORT Transaction discarded because of: ";
        assert_eq!(class(&format!("{aborted}READONLY You can't write.")), Some(Elsewhere));
        assert_eq!(class(&format!("{aborted}previous errors.")), None);
        let demoted = "ERR Transaction contains write commands but instance is now a read-only \
                       slave. EXEC aborted.";
        assert_eq!(class(demoted), Some(Elsewhere));
        let old = "ERR Error running script (call to f_6b1b): @user_script:1: @user_script: 1: \
                   -OOM command not allowed when used memory > 'maxmemory'.";
        let (class, words) = of_reply(old).unwrap();
        assert_eq!(class, NotNow);
        assert!(words.starts_with("\"OOM command not allowed"), "{words}");
    }

    #[test]
    fn the_rest_of_a_page_is_left_out() {
        let reply = "DENIED Redis is running in protected mode because it is. In this mode …";
        let (_, words) = of_reply(reply).unwrap();
        assert!(words.contains("because it is.\": set a password"), "{words}");
    }
}
