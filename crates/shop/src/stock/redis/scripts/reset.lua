-- Puts a product on sale, with a new generation and an empty history.
--
-- KEYS  stock, ledger, history, record count, set of histories
-- ARGV  the product's entry, as read_entry.lua returns it,
--       stock, the generation without the server's id, 'always' or 'if absent',
--       default idle expiry in ms (0: never), optionally this product's own
-- Returns {keys that are not Locklab's or nil,
-- {1 if the product was put on sale or else 0, its TTL in ms or -1}}.
--
-- In a cluster, the last key never exists. While a slot is being moved, its old node would let the
-- script delete keys, and not set them again. But if a key is missing from the start, the node
-- rejects the whole script with TRYAGAIN, and the client retries.

-- luacheck: read globals foreign_keys server_id

local stock_key, ledger_key, history_key, count_key, histories_key = unpack(KEYS)
local entry, stock, digits, condition, default_keep_ms, own_keep_ms = unpack(ARGV)

local foreign = foreign_keys(entry, unpack(KEYS))
if foreign then return {foreign, {0, -1}} end
if condition == 'if absent' and redis.call('EXISTS', ledger_key) == 1 then
    return {false, {0, redis.call('PTTL', ledger_key)}}
end
local generation = digits .. server_id()
-- Once a script has freed memory, Redis lets it write even if its memory is full.
redis.call('DEL', stock_key, ledger_key, history_key, count_key)
redis.call('ZREM', histories_key, history_key)
redis.call('SET', stock_key, stock)
redis.call('HSET', ledger_key, 'initial', stock, 'sold', 0, 'generation', generation)
if own_keep_ms then redis.call('HSET', ledger_key, 'keep', own_keep_ms) end
local keep_ms = own_keep_ms or default_keep_ms
if keep_ms ~= '0' then
    redis.call('PEXPIRE', stock_key, keep_ms)
    redis.call('PEXPIRE', ledger_key, keep_ms)
end
return {false, {1, redis.call('PTTL', ledger_key)}}
