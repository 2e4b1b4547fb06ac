//! Redlock's Lua scripts. Each runs atomically on one node.

use std::sync::LazyLock;

use redis::Script;

/// A Lua condition that is true if the node may not vote. KEYS: lock, mark. The last ARGV: whether
/// a node without the mark may vote. The mark is the node's `run_id`. A restarted node may load an
/// old mark from disk but have lost later votes; its new `run_id` invalidates that mark. A node
/// that hides its `run_id` may not vote.
const IS_QUARANTINED: &str = r"ARGV[#ARGV] == '0' and redis.call('GET', KEYS[2]) ~=
            string.match(redis.call('INFO', 'server'), 'run_id:(%w+)')";

/// Requests a node's vote. KEYS: lock, mark. ARGV: token, TTL in ms, whether a node without the
/// mark may vote. Returns two values. 1: granted; 0: held by another claim, and the second value is
/// its token, if it is a string (Redisson's locks are hashes); -1: this node does not vote.
pub(super) static VOTE: LazyLock<Script> = LazyLock::new(|| {
    Script::new(&format!(
        r"
        if {IS_QUARANTINED} then return {{-1, ''}} end
        if redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) then return {{1, ''}} end
        local holder = redis.pcall('GET', KEYS[1])
        return {{0, type(holder) == 'string' and holder or ''}}
        ",
    ))
});

/// Asks a node to extend a lease. KEYS: lock, mark. ARGV: token, TTL in ms, whether a node without
/// the mark may vote. Returns two values, the second of which is always empty. 1: extended; 0: this
/// node does not know the claim; -1: this node does not vote.
pub(super) static EXTEND: LazyLock<Script> = LazyLock::new(|| {
    Script::new(&format!(
        r"
        if {IS_QUARANTINED} then return {{-1, ''}} end
        if redis.pcall('GET', KEYS[1]) ~= ARGV[1] then return {{0, ''}} end
        return {{redis.call('PEXPIRE', KEYS[1], ARGV[2]), ''}}
        ",
    ))
});

/// Asks a node when its vote will be free. KEYS: lock, mark. ARGV: whether a node without the mark
/// may vote. Returns the lock's PTTL. If this node does not vote, returns -1, the PTTL of a key
/// without expiry.
pub(super) static TIME_LEFT: LazyLock<Script> = LazyLock::new(|| {
    Script::new(&format!("return ({IS_QUARANTINED}) and -1 or redis.call('PTTL', KEYS[1])"))
});

/// Releases a claim on a node. KEYS: lock. ARGV: token, optional channel. Returns 1: released; 0:
/// not held; -1: held by another claim. Always publishes on the channel, whatever the result: a
/// waiter subscribes to only one node, which may not have voted for the holder.
pub(super) static RELEASE: LazyLock<Script> = LazyLock::new(|| {
    Script::new(
        r"
        if ARGV[2] then redis.pcall('PUBLISH', ARGV[2], '') end
        local holder = redis.pcall('GET', KEYS[1])
        if not holder then return 0 end
        if holder ~= ARGV[1] then return -1 end
        redis.call('DEL', KEYS[1])
        return 1
        ",
    )
});
