-- Begins a reset: empties the generation, so that every write is rejected.
--
-- KEYS  stock, ledger, history, record count
-- ARGV  the product's entry, as read_entry.lua returns it
-- Returns {keys that are not Locklab's or nil, the previous generation or nil}.

-- luacheck: read globals foreign_keys

local _, ledger_key, history_key = unpack(KEYS)

local foreign = foreign_keys(ARGV[1], unpack(KEYS))
if foreign then return {foreign, false} end
local generation = redis.call('HGET', ledger_key, 'generation')
if not generation then return {false, false} end
-- Once a script has freed memory, Redis lets it write even if its memory is full.
redis.call('DEL', history_key)
if generation ~= '' then
    redis.call('HSET', ledger_key, 'generation', '', 'closed', generation)
end
return {false, redis.call('HGET', ledger_key, 'closed')}
