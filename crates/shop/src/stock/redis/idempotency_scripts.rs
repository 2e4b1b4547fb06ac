//! The Lua scripts of the idempotency store. Each runs atomically.

use std::sync::LazyLock;

use redis::Script;

/// KEYS: key of the result, list of the product's results. ARGV: the mark of the request that
/// executes the order, how long the mark stays, in ms, the idempotency key, how long the result
/// will be kept, in ms. Returns '' if the mark was set, and otherwise what was there: a result, or
/// another mark.
///
/// An existing result is written to, so that replicas that acknowledge the write have the result
/// too.
///
/// A reset deletes the results that the list names. Each call also removes up to two expired
/// entries from the list, so that it does not grow forever.
pub static BEGIN: LazyLock<Script> = LazyLock::new(|| {
    Script::new(
        r"
        local there = redis.call('GET', KEYS[1])
        if there and string.sub(there, 1, 1) == '{' then
            local left = math.max(1, redis.call('PTTL', KEYS[1]))
            redis.call('PEXPIRE', KEYS[1], string.format('%.0f', left))
        end
        if there then return there end
        redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2])
        local now = tonumber(redis.call('TIME')[1])
        redis.call('RPUSH', KEYS[2], now .. ' ' .. ARGV[3])
        redis.call('PEXPIRE', KEYS[2], string.format('%.0f', ARGV[2] + ARGV[4]))
        for _ = 1, 2 do
            local since = string.match(redis.call('LINDEX', KEYS[2], 0), '%d+')
            if now - since <= (ARGV[2] + ARGV[4]) / 1000 then break end
            redis.call('LPOP', KEYS[2])
        end
        return ''
        ",
    )
});

/// KEYS: key of the result. ARGV: the result, how long it is kept, in ms. Returns the stored one.
pub static CONCLUDE: LazyLock<Script> = LazyLock::new(|| {
    Script::new(
        r"
        local there = redis.call('GET', KEYS[1])
        if there and string.sub(there, 1, 1) == '{' then return there end
        redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2])
        return ARGV[1]
        ",
    )
});

/// KEYS: key of the result. ARGV: the mark of the request that gives up.
pub static ABANDON: LazyLock<Script> = LazyLock::new(|| {
    Script::new(
        r"
        if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end
        return 0
        ",
    )
});
