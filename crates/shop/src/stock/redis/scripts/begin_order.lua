-- Marks an order with an idempotency key as in progress, unless the key is already in use.
--
-- KEYS  result, list of the product's idempotency keys (a reset deletes their results)
-- ARGV  in-progress marker, its TTL in ms, idempotency key, TTL of the result in ms
-- Returns '' if it set the marker, and otherwise the stored result or another request's marker.

local result_key, index_key = unpack(KEYS)
local marker, marker_ttl_ms, idempotency_key, result_ttl_ms = unpack(ARGV)

local stored = redis.call('GET', result_key)
if stored and string.sub(stored, 1, 1) == '{' then
    -- Write to the result, so that a replica that acknowledges this call has the result too.
    local ttl_ms = math.max(1, redis.call('PTTL', result_key))
    redis.call('PEXPIRE', result_key, string.format('%.0f', ttl_ms))
end
if stored then return stored end

redis.call('SET', result_key, marker, 'PX', marker_ttl_ms)
local now = tonumber(redis.call('TIME')[1])
local lifetime_ms = marker_ttl_ms + result_ttl_ms
redis.call('RPUSH', index_key, now .. ' ' .. idempotency_key)
redis.call('PEXPIRE', index_key, string.format('%.0f', lifetime_ms))
-- Each call adds one entry and removes up to two expired ones, so the list stays bounded.
for _ = 1, 2 do
    local added = string.match(redis.call('LINDEX', index_key, 0), '%d+')
    if now - added <= lifetime_ms / 1000 then break end
    redis.call('LPOP', index_key)
end
return ''
