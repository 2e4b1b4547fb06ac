//! The ACL permissions that Locklab's Redis user needs.

use locklab_locks::clients::redis::RequiredCommand;

/// The command that only `optimistic` sends.
pub const OPTIMISTIC_COMMAND: &str = "BLPOP";

/// Commands without which most strategies can sell: the one for `optimistic`, and the one by which
/// a request finds out whether others wait on other instances.
pub const OPTIONAL_COMMANDS: &[RequiredCommand] = &[(OPTIMISTIC_COMMAND, 2), ("PUBSUB NUMSUB", 1)];

/// Every other command that a strategy sends to the Redis of the stock, directly or in a script,
/// with how many arguments it has at least. deploy/redis-acl.txt lists the same commands.
pub const REDIS: &[RequiredCommand] = &[
    ("GET", 1),
    ("SET", 2),
    ("SETNX", 2),
    ("PSETEX", 3),
    ("INCR", 1),
    ("INCRBY", 2),
    ("DECRBY", 2),
    ("DEL", 1),
    ("EXISTS", 1),
    ("PEXPIRE", 2),
    ("PTTL", 1),
    ("HGET", 2),
    ("HMGET", 2),
    ("HSET", 3),
    ("HINCRBY", 3),
    ("ZADD", 3),
    ("ZCARD", 1),
    ("ZRANGE", 3),
    ("ZREM", 2),
    ("ZSCORE", 2),
    ("RPUSH", 2),
    ("LPOP", 1),
    ("LREM", 3),
    ("LINDEX", 2),
    ("LLEN", 1),
    ("LRANGE", 3),
    ("LTRIM", 3),
    ("UNWATCH", 0),
    ("TIME", 0),
    ("EVALSHA", 2),
    ("SCRIPT LOAD", 1),
    ("PUBLISH", 2),
    ("SUBSCRIBE", 1),
    ("UNSUBSCRIBE", 1),
];
