-- Extends the idle expiry of recently purchased products.
--
-- KEYS  for each product: ledger, stock, history, record count
-- ARGV  default idle expiry in ms (0: never)
-- Returns each product's TTL in ms: -1 if it has none, and nil if Locklab has no such product.

local KEYS_PER_PRODUCT = 4
-- A key gets a longer TTL than it needs, so that it is rarely extended: `optimistic` watches the
-- key, and each change of its TTL aborts a transaction.
local HEADROOM = 9 / 8
-- Stands for "never" on a key that an earlier version gave a TTL.
local CENTURY_MS = 100 * 365 * 24 * 60 * 60 * 1000
local default_keep_ms = ARGV[1]

local function extend(first, keep_ms)
    local needed_ms = keep_ms > 0 and keep_ms or CENTURY_MS / HEADROOM
    for i = first, first + KEYS_PER_PRODUCT - 1 do
        local key = KEYS[i]
        local ttl_ms = redis.call('PTTL', key)
        if ttl_ms < needed_ms and (keep_ms > 0 or ttl_ms > 0) then
            redis.call('PEXPIRE', key, string.format('%.0f', needed_ms * HEADROOM))
        end
    end
end

local ttls = {}
for first = 1, #KEYS, KEYS_PER_PRODUCT do
    local generation, keep_ms = unpack(redis.pcall('HMGET', KEYS[first], 'generation', 'keep'))
    -- Without Locklab's ledger, the keys may be another application's.
    if generation then extend(first, tonumber(keep_ms or default_keep_ms)) end
    ttls[#ttls + 1] = generation and redis.call('PTTL', KEYS[first]) or false
end
return ttls
