-- The fencing rules of the store. This file is prepended to the scripts that need them.
--
-- Tokens are comparable only if they have the same issuer: `redis`, `etcd` or `zookeeper`. So the
-- ledger has the newest token of each. Different locks do not exclude each other, so a write is
-- also rejected if it would undo a sale under another lock, and one of the two has a token.
--
-- Fields of the ledger:
--   bar:{issuer}   the newest token of this issuer
--   sold:{issuer}  `sold` when that token was last presented: if they differ, another lock has sold
--   stock:fenced   the stock after the last write with a token; empty if that is unknown
--   bar            the highest token of any issuer
--   bar:known      the highest token whose issuer is known
--
-- An empty `issuer` means that the caller has not named its lock, and is compared with `bar`. Such
-- a token, also one stored in format 1, differs from `bar:known`, and applies to all issuers. In
-- turn, a sale under another lock appends `.5` to `bar`, which rejects its stale holder and still
-- accepts the next one.
--
-- Lua compares tokens as floats, which are exact up to 2^52.

-- luacheck: ignore 211/read_ledger 211/is_fenced 211/fence_fields

local function read_ledger(key, issuer)
    local generation, initial, sold, bar, known, own, own_sold, fenced_stock = unpack(
        redis.call('HMGET', key, 'generation', 'initial', 'sold', 'bar', 'bar:known',
            'bar:' .. issuer, 'sold:' .. issuer, 'stock:fenced'))
    local highest = bar and string.match(bar, '^%d+')
    if highest ~= known then own, fenced_stock = highest, '' end
    if issuer == '' then own = bar end
    return {generation = generation, initial = initial, sold = sold, highest = highest,
        bar = own, has_other_sales = sold ~= own_sold, fenced_stock = fenced_stock}
end

local function is_stale(token, bar)
    return bar and tonumber(token) < tonumber(bar)
end

local function is_fenced(ledger, issuer, token, read, found)
    if not ledger.highest then return false end
    if token ~= '' and is_stale(token, ledger.bar) then return true end
    if issuer == '' then return token == '' end
    if read == found then return false end
    if token ~= '' then return ledger.has_other_sales end
    -- Writes without a token may still overwrite each other, as on any other product.
    if not ledger.fenced_stock then return false end
    return read > (tonumber(ledger.fenced_stock) or -math.huge)
end

-- The fields to set when a token is presented. Without a write, `stock` is ''.
local function fence_fields(ledger, issuer, token, sold, stock)
    local fields, highest = {}, tonumber(ledger.highest or -1)
    local function set(field, value)
        table.insert(fields, field)
        table.insert(fields, value)
    end
    local number = tonumber(token) or -1
    if number > highest then
        set('bar', token)
    elseif number < highest and stock ~= '' then
        set('bar', ledger.highest .. '.5')
    end
    if token ~= '' and issuer ~= '' then
        if number >= highest then set('bar:known', token) end
        set('bar:' .. issuer, token)
        set('sold:' .. issuer, sold)
        if stock ~= '' or ledger.fenced_stock == '' then set('stock:fenced', stock) end
    end
    return fields
end
