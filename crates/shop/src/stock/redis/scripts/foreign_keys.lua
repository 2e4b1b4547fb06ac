-- Guards other applications' keys. This file is prepended to the scripts that need it.

-- luacheck: ignore 211/foreign_keys

-- The keys of a product that exist without Locklab's ledger, and so may be another application's,
-- or nil. A ledger is Locklab's if it has the field `generation`, even an empty one.
local function foreign_keys(stock_key, ledger_key, history_key, count_key)
    if type(redis.pcall('HGET', ledger_key, 'generation')) == 'string' then return nil end
    local found = {}
    for _, key in ipairs({stock_key, ledger_key, history_key, count_key}) do
        if redis.call('EXISTS', key) == 1 then table.insert(found, key) end
    end
    return #found > 0 and table.concat(found, ' ') or nil
end
