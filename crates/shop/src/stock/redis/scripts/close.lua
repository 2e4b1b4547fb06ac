-- Begins a reset: empties the generation, so that every write is rejected.
--
-- KEYS  ledger, history
-- ARGV  none
-- Returns the previous generation, or nil if the product does not exist.

local ledger_key, history_key = unpack(KEYS)

local generation = redis.call('HGET', ledger_key, 'generation')
if not generation then return false end
-- Once a script has freed memory, Redis lets it write even if its memory is full.
redis.call('DEL', history_key)
if generation ~= '' then
    redis.call('HSET', ledger_key, 'generation', '', 'closed', generation)
end
return redis.call('HGET', ledger_key, 'closed')
