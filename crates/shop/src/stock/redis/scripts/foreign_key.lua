-- Guards other applications' keys. This file is prepended to the scripts that need it.

-- luacheck: ignore 211/foreign_key

-- The first of a product's keys that exists without Locklab's ledger, and so may be another
-- application's. A ledger is Locklab's if it has the field `generation`, even an empty one.
local function foreign_key(stock_key, ledger_key, history_key, count_key)
    if type(redis.pcall('HGET', ledger_key, 'generation')) == 'string' then return nil end
    for _, key in ipairs({stock_key, ledger_key, history_key, count_key}) do
        if redis.call('EXISTS', key) == 1 then return key end
    end
end
