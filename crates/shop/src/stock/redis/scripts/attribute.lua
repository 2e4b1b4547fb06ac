-- Attributes oversold units to the strategies whose lost updates put them back into the stock.
-- Each lost update explains one oversold unit, and is then deducted.
--
-- KEYS  ledger
-- ARGV  generation, oversold units, then the strategies in the order in which to try them
-- Returns each strategy that it deducted from, followed by the units.

local ledger_key = KEYS[1]
local generation, unexplained = ARGV[1], tonumber(ARGV[2])
local strategies = {unpack(ARGV, 3)}

local shares = {}
if redis.call('HGET', ledger_key, 'generation') ~= generation then return shares end
for _, strategy in ipairs(strategies) do
    local field = 'lost:' .. strategy
    local units = math.min(unexplained, tonumber(redis.call('HGET', ledger_key, field) or 0))
    if units > 0 then
        redis.call('HINCRBY', ledger_key, field, string.format('%.0f', -units))
        table.insert(shares, strategy)
        table.insert(shares, units)
        unexplained = unexplained - units
    end
    if unexplained == 0 then break end
end
return shares
