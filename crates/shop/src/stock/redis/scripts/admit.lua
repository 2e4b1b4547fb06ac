-- Gives a product of a cluster a slot for its history, as record.lua does on a single server.
--
-- KEYS  set of the products that have a history, scored by the time of their last record
-- ARGV  product, number of slots, seconds until a slot counts as idle
-- Returns {1 if the product has a slot or else 0, the product that lost its slot or nil}.

local histories_key = KEYS[1]
local product, slots, idle_s = ARGV[1], tonumber(ARGV[2]), tonumber(ARGV[3])

-- When the product of this rank was last used, and its name.
local function last_use(rank)
    local name, used = unpack(redis.call('ZRANGE', histories_key, rank, rank, 'WITHSCORES'))
    return tonumber(used), name
end

local now = tonumber(redis.call('TIME')[1])
local evicted = false
local has_slot = redis.call('ZSCORE', histories_key, product)
if not has_slot and redis.call('ZCARD', histories_key) >= slots then
    -- After the clock was set back, a history would stay in use until the clock has caught up.
    local used, name = last_use(-1)
    while used > now do
        redis.call('ZADD', histories_key, now, name)
        used, name = last_use(-1)
    end
    used, evicted = last_use(0)
    if now - used < idle_s then return {0, false} end
    redis.call('ZREM', histories_key, evicted)
end
redis.call('ZADD', histories_key, now, product)
return {1, evicted}
