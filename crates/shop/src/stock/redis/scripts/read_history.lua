-- Reads the stock, the ledger and one page of the history, at one instant.
--
-- KEYS  stock, ledger, history, record count
-- ARGV  index of the first wanted record since the reset, page size
-- Returns {stock, {initial, sold, generation}, records since the reset, index of the page's first
-- record, records, server id}.

-- luacheck: read globals server_id

local stock_key, ledger_key, history_key, count_key = unpack(KEYS)
local wanted, page_size = tonumber(ARGV[1]), tonumber(ARGV[2])

local length = redis.call('LLEN', history_key)
local recorded = math.max(length, tonumber(redis.call('GET', count_key) or 0))
local dropped = recorded - length
local first = math.max(dropped, wanted)
local offset = first - dropped
return {
    redis.call('GET', stock_key),
    redis.call('HMGET', ledger_key, 'initial', 'sold', 'generation'),
    recorded,
    first,
    redis.call('LRANGE', history_key, offset, offset + page_size - 1),
    server_id(),
}
