-- Deletes a surplus history, unless it is in use again or another one has been deleted.
--
-- KEYS  set of histories, history
-- ARGV  number of slots, seconds until a slot counts as idle
-- Returns the number of deleted histories.

local histories_key, history_key = unpack(KEYS)
local slots, idle_s = tonumber(ARGV[1]), tonumber(ARGV[2])

local used = redis.call('ZSCORE', histories_key, history_key)
if not used or redis.call('ZCARD', histories_key) <= slots then return 0 end
if redis.call('TIME')[1] - used < idle_s then return 0 end
redis.call('ZREM', histories_key, history_key)
return redis.call('DEL', history_key)
