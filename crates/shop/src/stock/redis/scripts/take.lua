-- Checks and decrements the stock in one step: the whole purchase of `lock=atomic`.
--
-- KEYS  for each item: stock, ledger
--       with an idempotency key: result
-- ARGV  for each item: quantity
--       with an idempotency key: result without its lines, its TTL in ms, the number of the item
--       that the key belongs to, that item's generation when the order began
-- Returns 'generation found stock sold initial' for each item, in one string.
-- Otherwise {'repeated', result}, {'reset'}, {'absent', item} or {'sold_out', item, stock}.

local KEYS_PER_ITEM = 2
local items = {}
local next_key = 1
while next_key < #KEYS do
    items[#items + 1] = {
        stock_key = KEYS[next_key],
        ledger_key = KEYS[next_key + 1],
        quantity = ARGV[#items + 1],
        -- Filled in below. Listing them here saves resizing the table.
        generation = false, initial = false, found = false,
    }
    next_key = next_key + KEYS_PER_ITEM
end
local result_key = KEYS[next_key]
local result_json, result_ttl_ms, result_item, result_generation = unpack(ARGV, #items + 1)

-- Check every item before the first write.
if result_key then
    local stored = redis.call('GET', result_key)
    if stored and string.sub(stored, 1, 1) == '{' then return {'repeated', stored} end
    local ledger_key = items[tonumber(result_item)].ledger_key
    if redis.call('HGET', ledger_key, 'generation') ~= result_generation then return {'reset'} end
end
for i = 1, #items do
    local item = items[i]
    local found = redis.call('GET', item.stock_key)
    local ledger = redis.call('HMGET', item.ledger_key, 'generation', 'initial')
    local generation, initial = unpack(ledger)
    if not found or not generation then return {'absent', i} end
    if generation == '' then return {'reset'} end
    if string.format('%.0f', tonumber(found) or 0) ~= found then
        return redis.error_reply('ERR the stock is no number')
    end
    if tonumber(found) < tonumber(item.quantity) then return {'sold_out', i, found} end
    item.generation, item.initial, item.found = generation, initial, found
end

-- Redis does not roll back a script. If an ACL denies one write, undo the earlier ones.
local function undo(failed, is_stock_written)
    for i = 1, failed do
        local item = items[i]
        local negated = '-' .. item.quantity
        if i < failed or is_stock_written then redis.pcall('DECRBY', item.stock_key, negated) end
        if i < failed then redis.pcall('HINCRBY', item.ledger_key, 'sold', negated) end
    end
    if result_key then redis.pcall('DEL', result_key) end
end

if result_key then
    local result = cjson.decode(result_json)
    result.lines = {}
    for i, item in ipairs(items) do
        local found = tonumber(item.found)
        result.lines[i] = {stock_before = found, stock_after = found - item.quantity}
    end
    redis.call('SET', result_key, cjson.encode(result), 'PX', result_ttl_ms)
end
local sales = {}
for i = 1, #items do
    local item = items[i]
    local stock = redis.pcall('DECRBY', item.stock_key, item.quantity)
    local is_stock_written = type(stock) == 'number'
    local sold = is_stock_written and redis.pcall('HINCRBY', item.ledger_key, 'sold', item.quantity)
    if type(sold) ~= 'number' then
        undo(i, is_stock_written)
        return sold or stock
    end
    sales[i] = string.format('%s %s %.0f %.0f %s',
        item.generation, item.found, stock, sold, item.initial or '')
end
return table.concat(sales, ' ')
