-- Writes the sales of an order that has already read the stock.
--
-- The new stock overwrites whatever is there, on purpose: keeping others out is the lock's task.
-- Only the ledger is exact. fencing.lua says which writes are rejected.
--
-- KEYS  for each item: stock, ledger
--       with an idempotency key: result
-- ARGV  for each item: generation, new stock, quantity, fencing token or ''
--       with an idempotency key: result, its TTL in ms
--       token issuer, strategy
-- Returns 'generation found stock sold initial' for each item, in one string.
-- Otherwise {'repeated', result}, {'reset'} or {'fenced'}.

-- luacheck: read globals read_ledger is_fenced fence_fields

local KEYS_PER_ITEM, ARGS_PER_ITEM = 2, 4
local items = {}
local next_key, next_arg = 1, 1
while next_key < #KEYS do
    items[#items + 1] = {
        stock_key = KEYS[next_key],
        ledger_key = KEYS[next_key + 1],
        generation = ARGV[next_arg],
        new_stock = ARGV[next_arg + 1],
        quantity = ARGV[next_arg + 2],
        token = ARGV[next_arg + 3],
    }
    next_key, next_arg = next_key + KEYS_PER_ITEM, next_arg + ARGS_PER_ITEM
end
local result_key = KEYS[next_key]
local result, result_ttl_ms = ARGV[next_arg], ARGV[next_arg + 1]
local issuer, strategy = ARGV[#ARGV - 1], ARGV[#ARGV]

-- Check every item before the first write.
if result_key then
    local stored = redis.call('GET', result_key)
    if stored and string.sub(stored, 1, 1) == '{' then return {'repeated', stored} end
end
for i = 1, #items do
    local item = items[i]
    local ledger = read_ledger(item.ledger_key, issuer)
    if ledger.generation == '' or ledger.generation ~= item.generation then return {'reset'} end
    local found = redis.call('GET', item.stock_key) or '0'
    local found_units = tonumber(found)
    if string.format('%.0f', found_units or 0) ~= found then
        return redis.error_reply('ERR the stock is no number')
    end
    local read = item.new_stock + item.quantity
    if is_fenced(ledger, issuer, item.token, read, found_units) then return {'fenced'} end
    item.ledger, item.found = ledger, found
end

-- Redis does not roll back a script. If an ACL denies one write, undo the earlier ones.
local function undo(failed, is_stock_written)
    for i = 1, failed do
        local item = items[i]
        local change = string.format('%.0f', item.found - item.new_stock)
        if i < failed or is_stock_written then redis.pcall('INCRBY', item.stock_key, change) end
        if i < failed then redis.pcall('HINCRBY', item.ledger_key, 'sold', '-' .. item.quantity) end
    end
    if result_key then redis.pcall('DEL', result_key) end
end

if result_key then redis.call('SET', result_key, result, 'PX', result_ttl_ms) end
local sales = {}
for i = 1, #items do
    local item = items[i]
    local new_sold = string.format('%.0f', (tonumber(item.ledger.sold) or 0) + item.quantity)
    local fields = fence_fields(item.ledger, issuer, item.token, new_sold, item.new_stock)
    local fence_reply = #fields > 0 and redis.pcall('HSET', item.ledger_key, unpack(fields))
    -- INCRBY keeps the key's TTL. SET would need KEEPTTL, which is new in Redis 6.
    local change = string.format('%.0f', item.new_stock - item.found)
    local stock_reply = type(fence_reply) == 'table' and fence_reply
        or redis.pcall('INCRBY', item.stock_key, change)
    local is_stock_written = type(stock_reply) == 'number'
    local sold = is_stock_written and redis.pcall('HINCRBY', item.ledger_key, 'sold', item.quantity)
    if type(sold) ~= 'number' then
        undo(i, is_stock_written)
        return sold or stock_reply
    end
    sales[i] = string.format('%s %s %s %.0f %s',
        item.generation, item.found, item.new_stock, sold, item.ledger.initial or '')
end

-- A lost update puts sold units back into the stock. Count them for attribute.lua.
for i = 1, #items do
    local item = items[i]
    local lost = item.new_stock + item.quantity - item.found
    if lost > 0 and strategy ~= '' then
        redis.pcall('HINCRBY', item.ledger_key, 'lost:' .. strategy, string.format('%.0f', lost))
    end
end
return table.concat(sales, ' ')
