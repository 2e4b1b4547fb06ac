-- Adds products to the set of Locklab's products, or updates their expiry.
--
-- KEYS  set of products, scored by the time at which each expires
-- ARGV  maximum size of the set, the score of a product that never expires
--       for each product: name, TTL in ms or -1

local products_key = KEYS[1]
local size_max, never = tonumber(ARGV[1]), ARGV[2]

local now = tonumber(redis.call('TIME')[1])
for i = 3, #ARGV, 2 do
    local ttl_ms = tonumber(ARGV[i + 1])
    local expiry = ttl_ms < 0 and never or string.format('%.0f', now + 1 + math.ceil(ttl_ms / 1000))
    -- Fails if Redis is out of memory. The ledger is then the only proof.
    redis.pcall('ZADD', products_key, expiry, ARGV[i])
end
-- Up to two entries go for each new one, so the set stays bounded.
for _ = 3, #ARGV do
    local name, expiry = unpack(redis.call('ZRANGE', products_key, 0, 0, 'WITHSCORES'))
    if not name then break end
    if tonumber(expiry) > now and redis.call('ZCARD', products_key) <= size_max then break end
    redis.call('ZREM', products_key, name)
end
