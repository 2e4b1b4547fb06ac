//! Lua scripts, each of which is one atomic step. Redis does not roll back, so every check comes
//! before the first write. The answer of an idempotency key is written first: while a slot of a
//! cluster is being moved, that is the only write that its old node may refuse, because that key
//! may have expired a moment ago.
//!
//! Units and times that a script computes are given to Redis as text: some versions write a round
//! number from 100,000,000 up as 1e+8, which INCRBY and PEXPIRE refuse.

use std::sync::LazyLock;

use redis::Script;

use super::fencing;

/// KEYS: stock and ledger of each item; then, for an order with an idempotency key, the key of its
/// answer. ARGV: generation, new stock, quantity, and fencing token or '' of each item; then the
/// answer, and how long it is kept, in ms, if there is one; then the token issuer and the strategy.
///
/// The new stock overwrites whatever is there, on purpose: keeping others out is the lock's task.
/// INCRBY writes it, because SET would make the stock last forever (KEEPTTL is new in Redis 6).
/// Only the ledger is exact. [`fencing`] says which writes are rejected. Units that a write puts
/// back into the stock are added to `lost:{strategy}` in the ledger, for [`ATTRIBUTE`].
pub static WRITE: LazyLock<Script> = LazyLock::new(|| {
    fencing::script(
        r"
        local issuer, strategy = ARGV[#ARGV - 1], ARGV[#ARGV]
        local items = math.floor(#KEYS / 2)
        local kept = KEYS[2 * items + 1]
        if kept then
            local answer = redis.call('GET', kept)
            if answer and string.sub(answer, 1, 1) == '{' then return {'repeated', answer} end
        end
        local before = {}
        for i = 1, items do
            local arg = 4 * i - 3
            local ledger = read_ledger(KEYS[2 * i], issuer)
            local generation = ledger.generation
            if generation == '' or generation ~= ARGV[arg] then return {'reset'} end
            local found = redis.call('GET', KEYS[2 * i - 1])
            if found and string.format('%.0f', tonumber(found) or 0) ~= found then
                return redis.error_reply('ERR the stock is no number')
            end
            local read, token = ARGV[arg + 1] + ARGV[arg + 2], ARGV[arg + 3]
            found = found or '0'
            if is_fenced(ledger, issuer, token, read, tonumber(found)) then return {'fenced'} end
            before[i] = {found, ledger, read - found}
        end
        if kept then
            redis.call('SET', kept, ARGV[4 * items + 1], 'PX', ARGV[4 * items + 2])
        end
        -- A right may have been taken away a moment ago. Then nothing is sold.
        local function undo(last, is_written)
            for i = 1, last do
                local units = string.format('%.0f', before[i][1] - ARGV[4 * i - 2])
                if i < last or is_written then redis.pcall('INCRBY', KEYS[2 * i - 1], units) end
                local sold = '-' .. ARGV[4 * i - 1]
                if i < last then redis.pcall('HINCRBY', KEYS[2 * i], 'sold', sold) end
            end
            if kept then redis.pcall('DEL', kept) end
        end
        local sales = {}
        for i = 1, items do
            local ledger, arg = KEYS[2 * i], 4 * i - 3
            local stock, token = ARGV[arg + 1], ARGV[arg + 3]
            local found, was = unpack(before[i])
            local count = string.format('%.0f', (tonumber(was.sold) or 0) + ARGV[arg + 2])
            local fields = fence_fields(was, issuer, token, count, stock)
            local barred = #fields > 0 and redis.pcall('HSET', ledger, unpack(fields))
            local units = string.format('%.0f', stock - found)
            local written = type(barred) == 'table' and barred
                or redis.pcall('INCRBY', KEYS[2 * i - 1], units)
            local is_written = type(written) == 'number'
            local sold = is_written and redis.pcall('HINCRBY', ledger, 'sold', ARGV[arg + 2])
            if type(sold) ~= 'number' then
                undo(i, is_written)
                return sold or written
            end
            local initial = was.initial or ''
            sales[i] = string.format('%s %s %s %.0f %s', ARGV[arg], found, stock, sold, initial)
        end
        for i = 1, items do
            local lost = before[i][3]
            if lost > 0 and strategy ~= '' then
                lost = string.format('%.0f', lost)
                redis.pcall('HINCRBY', KEYS[2 * i], 'lost:' .. strategy, lost)
            end
        end
        return table.concat(sales, ' ')
        ",
    )
});

/// KEYS: ledger. ARGV: fencing token, generation, token issuer. Answers 1 if the bar is now at this
/// token, or the product is not at this generation any more; 0 if the bar is higher.
pub static REGISTER_FENCING_TOKEN: LazyLock<Script> = LazyLock::new(|| {
    fencing::script(
        r"
        local ledger = read_ledger(KEYS[1], ARGV[3])
        if ledger.generation ~= ARGV[2] then return 1 end
        if is_stale(ARGV[1], ledger.bar) then return 0 end
        local fields = fence_fields(ledger, ARGV[3], ARGV[1], ledger.sold or '0', '')
        if #fields > 0 then redis.call('HSET', KEYS[1], unpack(fields)) end
        return 1
        ",
    )
});

/// KEYS: ledger. ARGV: generation, oversold units, names of strategies. Deducts the units from the
/// lost updates of these strategies, in this order, so that each lost update explains one oversold
/// unit. Answers each strategy that it deducted from, followed by the units.
pub static ATTRIBUTE: LazyLock<Script> = LazyLock::new(|| {
    Script::new(
        r"
        local reply, left = {}, tonumber(ARGV[2])
        if redis.call('HGET', KEYS[1], 'generation') ~= ARGV[1] then return reply end
        for i = 3, #ARGV do
            local field = 'lost:' .. ARGV[i]
            local units = math.min(left, tonumber(redis.call('HGET', KEYS[1], field) or 0))
            if units > 0 then
                redis.call('HINCRBY', KEYS[1], field, string.format('%.0f', -units))
                table.insert(reply, ARGV[i])
                table.insert(reply, units)
                left = left - units
            end
            if left == 0 then break end
        end
        return reply
        ",
    )
});

/// KEYS: stock and ledger of each item; then, for an order with an idempotency key, the key of its
/// answer. ARGV: quantity of each item; then the answer without its lines, how long it is kept, in
/// ms, the number of the item that keeps it, from 1, and the generation at which the order began.
pub static TAKE: LazyLock<Script> = LazyLock::new(|| {
    Script::new(
        r"
        local items = math.floor(#KEYS / 2)
        local kept = KEYS[2 * items + 1]
        if kept then
            local answer = redis.call('GET', kept)
            if answer and string.sub(answer, 1, 1) == '{' then return {'repeated', answer} end
            local ledger = KEYS[2 * tonumber(ARGV[items + 3])]
            local generation = redis.call('HGET', ledger, 'generation')
            if generation ~= ARGV[items + 4] then return {'reset'} end
        end
        local sales, before, lines = {}, {}, {}
        for i = 1, items do
            local found = redis.call('GET', KEYS[2 * i - 1])
            local ledger = redis.call('HMGET', KEYS[2 * i], 'generation', 'initial')
            local generation, initial = unpack(ledger)
            if not found or not generation then return {'absent', i} end
            if generation == '' then return {'reset'} end
            if string.format('%.0f', tonumber(found) or 0) ~= found then
                return redis.error_reply('ERR the stock is no number')
            end
            if tonumber(found) < tonumber(ARGV[i]) then return {'sold_out', i, found} end
            before[i] = {generation, found, initial}
            local left = tonumber(found) - tonumber(ARGV[i])
            lines[i] = {stock_before = tonumber(found), stock_after = left}
        end
        if kept then
            local answer = cjson.decode(ARGV[items + 1])
            answer.lines = lines
            redis.call('SET', kept, cjson.encode(answer), 'PX', ARGV[items + 2])
        end
        -- As in WRITE.
        local function undo(last, is_taken)
            for i = 1, last do
                local back = '-' .. ARGV[i]
                if i < last or is_taken then redis.pcall('DECRBY', KEYS[2 * i - 1], back) end
                if i < last then redis.pcall('HINCRBY', KEYS[2 * i], 'sold', back) end
            end
            if kept then redis.pcall('DEL', kept) end
        end
        for i = 1, items do
            local generation, found, initial = unpack(before[i])
            local stock = redis.pcall('DECRBY', KEYS[2 * i - 1], ARGV[i])
            local is_taken = type(stock) == 'number'
            local sold = is_taken and redis.pcall('HINCRBY', KEYS[2 * i], 'sold', ARGV[i])
            if type(sold) ~= 'number' then
                undo(i, is_taken)
                return sold or stock
            end
            sales[i] =
                string.format('%s %s %.0f %.0f %s', generation, found, stock, sold, initial or '')
        end
        return table.concat(sales, ' ')
        ",
    )
});

/// KEYS: stock, ledger. Returns both atomically. A transaction would do too, but Redis rejects
/// transactions when its memory is full, even those that only read.
pub static READ_TALLY: LazyLock<Script> = LazyLock::new(|| {
    Script::new(
        "return {redis.call('GET', KEYS[1]), redis.call('HMGET', KEYS[2], 'initial', 'sold')}",
    )
});

/// KEYS: stock, ledger, history, number of records. ARGV: the place of the first wanted record,
/// counted from the reset, and how many records are wanted. Answers the stock, the ledger, how many
/// records there were since the reset, the place of the first record that follows, the records, and
/// the mark of this server, as [`RESET`] makes it.
pub const READ_CODE: &str = r"
        local length = redis.call('LLEN', KEYS[3])
        local recorded = math.max(length, tonumber(redis.call('GET', KEYS[4]) or 0))
        local oldest = recorded - length
        local first = math.max(oldest, tonumber(ARGV[1]))
        local about = redis.pcall('INFO', 'server')
        local process = type(about) == 'string' and string.match(about, 'run_id:(%w+)') or ''
        return {
            redis.call('GET', KEYS[1]),
            redis.call('HMGET', KEYS[2], 'initial', 'sold', 'generation'),
            recorded,
            first,
            redis.call('LRANGE', KEYS[3], first - oldest, first - oldest + ARGV[2] - 1),
            string.sub(process, 1, 8)
        }
        ";

/// The script of [`READ_CODE`].
pub static READ: LazyLock<Script> = LazyLock::new(|| Script::new(READ_CODE));

/// KEYS: ledger, history. Empties the generation, so that no write can name it. Answers the
/// generation that was there before.
///
/// The history is deleted here and not at the reset: once a script has freed memory, Redis lets it
/// write even if its memory is full.
pub static CLOSE: LazyLock<Script> = LazyLock::new(|| {
    Script::new(
        r"
        local generation = redis.call('HGET', KEYS[1], 'generation')
        if not generation then return false end
        redis.call('DEL', KEYS[2])
        if generation ~= '' then
            redis.call('HSET', KEYS[1], 'generation', '', 'closed', generation)
        end
        return redis.call('HGET', KEYS[1], 'closed')
        ",
    )
});

/// KEYS: stock, ledger, history, number of records, set of histories. ARGV: stock, generation
/// without the mark of its server, 'always' or 'if absent', the idle expiry of products, in ms,
/// where 0 is never, and optionally this product's own. The old keys are deleted first: once the
/// script has freed memory, Redis lets it write even if its memory is full.
///
/// The new generation keeps the first eight digits of the old one: the product's lineage.
///
/// The mark is the beginning of the id that each process of Redis has. It is empty where the id is
/// hidden, or where INFO is not permitted: then an error comes as a table instead of a text.
///
/// In a cluster, the last key never exists. While a slot is being moved, its old node would let the
/// script delete keys, and not set them again. But if one of them is missing from the beginning, it
/// rejects the script as a whole (TRYAGAIN), and the script is retried.
pub static RESET: LazyLock<Script> = LazyLock::new(|| {
    Script::new(
        r"
        if ARGV[3] == 'if absent' and redis.call('EXISTS', KEYS[2]) == 1 then return 0 end
        local about = redis.pcall('INFO', 'server')
        local process = type(about) == 'string' and string.match(about, 'run_id:(%w+)') or ''
        local was = redis.pcall('HMGET', KEYS[2], 'generation', 'closed')
        local lineage = string.match((was[1] or '') .. (was[2] or ''), '^%x%x%x%x%x%x%x%x') or ''
        local generation = lineage .. string.sub(ARGV[2], #lineage + 1) .. string.sub(process, 1, 8)
        redis.call('DEL', KEYS[1], KEYS[2], KEYS[3], KEYS[4])
        redis.call('ZREM', KEYS[5], KEYS[3])
        redis.call('SET', KEYS[1], ARGV[1])
        redis.call('HSET', KEYS[2], 'initial', ARGV[1], 'sold', 0, 'generation', generation)
        if ARGV[5] then redis.call('HSET', KEYS[2], 'keep', ARGV[5]) end
        local keep = ARGV[5] or ARGV[4]
        for i = 1, keep == '0' and 0 or 2 do redis.call('PEXPIRE', KEYS[i], keep) end
        return 1
        ",
    )
});

/// KEYS: ledger, stock, history and number of records of each purchased product. ARGV: the idle
/// expiry of products, in ms, where 0 is never: then keys that earlier versions would expire after
/// a day get a TTL of a hundred years.
///
/// A key gets a longer TTL than it needs, and keeps that while it lasts: for `optimistic`, each
/// change of its expiry is a change of the product.
pub static EXTEND_EXPIRY: LazyLock<Script> = LazyLock::new(|| {
    Script::new(
        r"
        for i = 1, #KEYS, 4 do
            local keep = tonumber(redis.call('HGET', KEYS[i], 'keep') or ARGV[1])
            local least = keep > 0 and keep or 2803200000000
            for j = i, i + 3 do
                local left = redis.call('PTTL', KEYS[j])
                if left < least and (keep > 0 or left > 0) then
                    redis.call('PEXPIRE', KEYS[j], string.format('%.0f', least * 9 / 8))
                end
            end
        end
        ",
    )
});

/// KEYS: ledger, history and number of records of each product; then the set of histories if there
/// is one here. ARGV: how many records a product may have; how many products may have a history;
/// how long a history cannot be replaced, in s; then for each product its generation, or '' for
/// any, how many records there are, how many of them follow, and these records. If the records of
/// one product are rejected, those of the others are added.
///
/// Drops the oldest records of a product. If there are too many histories, returns the least
/// recently written, for [`EVICT_HISTORY`] to delete. While all histories are in use, another
/// product gets none: otherwise products would keep deleting each other's history. After the clock
/// was set back, histories seem to have been used later than now. They are noted as used now, or
/// they would be in use until it has caught up. The second part of the answer has the generations
/// of products without a place, separated by spaces: for a while, only how many records they have
/// needs to be sent. In a cluster, [`ADMIT`] has said so before. If both parts are empty, the
/// answer is nil.
pub const RECORD_CODE: &str = r"
        local products = math.floor(#KEYS / 3)
        local histories, now = KEYS[3 * products + 1], tonumber(redis.call('TIME')[1])
        local records_max, histories_max = tonumber(ARGV[1]), tonumber(ARGV[2])
        local is_full, failure = false, nil

        -- For a key that is new: one that was there is prolonged with its ledger.
        local function expire_with(ledger, key)
            local left = redis.call('PTTL', ledger)
            if left > 0 then redis.call('PEXPIRE', key, string.format('%.0f', left)) end
        end

        local function ranked(i) return redis.call('ZRANGE', histories, i, i, 'WITHSCORES') end
        local function has_place(history)
            if not histories then return true end
            local used = tonumber(redis.call('ZSCORE', histories, history) or -1)
            if used < 0 and not is_full then
                local surplus = redis.call('ZCARD', histories) - histories_max
                if surplus >= 0 then
                    while tonumber(ranked(-1)[2]) > now do
                        redis.call('ZADD', histories, now, ranked(-1)[1])
                    end
                    is_full = now - ranked(surplus)[2] < tonumber(ARGV[3])
                end
            end
            if used < 0 and is_full then return false end
            if used ~= now then redis.call('ZADD', histories, now, history) end
            return true
        end

        local function add(ledger, history, recorded, at, given)
            local generation = redis.call('HGET', ledger, 'generation')
            if not generation or (ARGV[at] ~= '' and ARGV[at] ~= generation) then return end
            local number = tonumber(ARGV[at + 1])
            local all = redis.call('INCRBY', recorded, number)
            if all == number then expire_with(ledger, recorded) end
            if given == 0 then return end
            if not has_place(history) then return generation end
            local length = redis.call('RPUSH', history, unpack(ARGV, at + 3, at + 2 + given))
            if length == given then expire_with(ledger, history) end
            if length > records_max then redis.call('LTRIM', history, -records_max, -1) end
        end

        local at, placeless = 4, {}
        for i = 1, 3 * products, 3 do
            local given = tonumber(ARGV[at + 2])
            local is_done, result = pcall(add, KEYS[i], KEYS[i + 1], KEYS[i + 2], at, given)
            if not is_done then
                failure = result
            elseif result then
                table.insert(placeless, result)
            end
            at = at + 3 + given
        end
        -- If it were raised, Redis would put another code before its own.
        if failure then return {err = failure} end
        local surplus = histories and redis.call('ZCARD', histories) - histories_max or 0
        if surplus <= 0 and #placeless == 0 then return nil end
        local oldest = surplus > 0 and redis.call('ZRANGE', histories, 0, surplus - 1) or {}
        return {oldest, table.concat(placeless, ' ')}
        ";

/// The script of [`RECORD_CODE`].
pub static RECORD: LazyLock<Script> = LazyLock::new(|| Script::new(RECORD_CODE));

/// KEYS: the products of a cluster that have a history. ARGV: a product, how many may have one, how
/// long a history cannot be replaced, in s. Answers whether the product may have a history, as 1 or
/// 0, and the product whose history is to be deleted for that, if there are too many.
pub static ADMIT: LazyLock<Script> = LazyLock::new(|| {
    Script::new(
        r"
        local now, oldest = tonumber(redis.call('TIME')[1]), {}
        local is_known = redis.call('ZSCORE', KEYS[1], ARGV[1])
        if not is_known and redis.call('ZCARD', KEYS[1]) >= tonumber(ARGV[2]) then
            -- After the clock was set back, see RECORD_CODE.
            local last = function() return redis.call('ZRANGE', KEYS[1], -1, -1, 'WITHSCORES') end
            while tonumber(last()[2]) > now do redis.call('ZADD', KEYS[1], now, last()[1]) end
            oldest = redis.call('ZRANGE', KEYS[1], 0, 0, 'WITHSCORES')
            if now - tonumber(oldest[2]) < tonumber(ARGV[3]) then return {0, false} end
            redis.call('ZREM', KEYS[1], oldest[1])
        end
        redis.call('ZADD', KEYS[1], now, ARGV[1])
        return {1, oldest[1] or false}
        ",
    )
});

/// KEYS: set of histories, the history to delete. ARGV: how many products may have a history, how
/// long a history cannot be replaced, in s. The history stays if it was added to since, or if
/// another one has been deleted.
pub static EVICT_HISTORY: LazyLock<Script> = LazyLock::new(|| {
    Script::new(
        r"
        local used = redis.call('ZSCORE', KEYS[1], KEYS[2])
        if not used or redis.call('ZCARD', KEYS[1]) <= tonumber(ARGV[1]) then return 0 end
        if redis.call('TIME')[1] - used < tonumber(ARGV[2]) then return 0 end
        redis.call('ZREM', KEYS[1], KEYS[2])
        return redis.call('DEL', KEYS[2])
        ",
    )
});
