//! The store's Lua scripts. Each file in `scripts/` lists its KEYS, its ARGV and its reply.
//!
//! A script is one atomic step, but Redis does not roll it back. So every check comes
//! before the first write. The result of an idempotency key is written first: while a slot of a
//! cluster is being moved, that is the only write that its old node may refuse, because that key
//! may have expired a moment ago.
//!
//! Units and times that a script computes are given to Redis as text: some versions write a round
//! number from 100,000,000 up as 1e+8, which INCRBY and PEXPIRE refuse.

use std::sync::LazyLock;

use redis::Script;

/// The source of a script: these files of `scripts/`, joined.
macro_rules! source {
    ($($file:literal),+) => {
        minify(concat!($(include_str!(concat!("scripts/", $file))),+))
    };
}

macro_rules! script {
    ($($file:literal),+) => {
        LazyLock::new(|| Script::new(&source!($($file),+)))
    };
}

pub static WRITE: LazyLock<Script> = script!("fencing.lua", "write.lua");
pub static REGISTER_FENCING_TOKEN: LazyLock<Script> =
    script!("fencing.lua", "register_fencing_token.lua");
pub static ATTRIBUTE: LazyLock<Script> = script!("attribute.lua");
pub static TAKE: LazyLock<Script> = script!("take.lua");
pub static CLOSE: LazyLock<Script> = script!("foreign_keys.lua", "close.lua");
pub static RESET: LazyLock<Script> = script!("foreign_keys.lua", "server_id.lua", "reset.lua");
pub static EXTEND_EXPIRY: LazyLock<Script> = script!("extend_expiry.lua");
pub static READ_ENTRY: LazyLock<Script> = script!("read_entry.lua");
pub static WRITE_ENTRIES: LazyLock<Script> = script!("write_entries.lua");
pub static ADMIT: LazyLock<Script> = script!("admit.lua");
pub static EVICT_HISTORY: LazyLock<Script> = script!("evict_history.lua");
pub static BEGIN_ORDER: LazyLock<Script> = script!("begin_order.lua");

// Pipelines load these two themselves, and so need their source.
pub static READ_CODE: LazyLock<String> =
    LazyLock::new(|| source!("server_id.lua", "read_history.lua"));
pub static READ: LazyLock<Script> = LazyLock::new(|| Script::new(&READ_CODE));
pub static RECORD_CODE: LazyLock<String> = LazyLock::new(|| source!("record.lua"));
pub static RECORD: LazyLock<Script> = LazyLock::new(|| Script::new(&RECORD_CODE));

/// KEYS: stock, ledger. Returns the initial stock, the units sold, the generation and the stock, in
/// one string, which is parsed much faster than an array. Returns nil unless the product is on sale.
///
/// A transaction would be atomic too, but Redis rejects transactions when its memory is full, even
/// those that only read.
pub static READ_TALLY: LazyLock<Script> = LazyLock::new(|| {
    Script::new(
        r"
        local stock = redis.call('GET', KEYS[1])
        local initial, sold, generation =
            unpack(redis.call('HMGET', KEYS[2], 'initial', 'sold', 'generation'))
        if not (stock and initial and sold) then return false end
        return initial .. ' ' .. sold .. ' ' .. (generation or '') .. ' ' .. stock
        ",
    )
});

/// KEYS: the shop's id. ARGV: the id to store if there is none. Returns the stored one.
pub static AGREE_ON_ID: LazyLock<Script> = LazyLock::new(|| {
    Script::new(
        r"
        local id = redis.call('GET', KEYS[1])
        if not id then redis.pcall('SET', KEYS[1], ARGV[1]) end
        return id or ARGV[1]
        ",
    )
});

/// KEYS: key of the result. ARGV: the result, how long it is kept, in ms. Returns the stored one.
pub static CONCLUDE_ORDER: LazyLock<Script> = LazyLock::new(|| {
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
pub static ABANDON_ORDER: LazyLock<Script> = LazyLock::new(|| {
    Script::new(
        r"
        if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end
        return 0
        ",
    )
});

/// Removes comment lines and indentation, because Redis hashes a script each time it is loaded.
/// Line breaks stay, for the line numbers in errors.
fn minify(source: &str) -> String {
    let lines = source.lines().map(str::trim_start);
    let code: Vec<&str> =
        lines.map(|line| if line.starts_with("--") { "" } else { line }).collect();
    code.join("\n")
}
