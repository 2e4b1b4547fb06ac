-- Guards other applications' keys. This file is prepended to the scripts that need it.

-- luacheck: ignore 211/foreign_keys

-- Whether a key is what is left of a product whose ledger was evicted. `entry` is the reply of
-- read_entry.lua, and `command` returns a number for a key of the right type.
local function is_leftover(entry, key, command)
    if entry == '' or not command then return false end
    if entry == 'expires' and redis.call('PTTL', key) < 0 then return false end
    return tonumber(redis.pcall(command, key)) ~= nil
end

-- The keys of a product that may be another application's, or nil. A ledger is Locklab's if it has
-- the field `generation`, even an empty one.
local function foreign_keys(entry, stock_key, ledger_key, history_key, count_key)
    if type(redis.pcall('HGET', ledger_key, 'generation')) == 'string' then return nil end
    local keys = {{stock_key, 'GET'}, {ledger_key}, {history_key, 'LLEN'}, {count_key, 'GET'}}
    local found = {}
    for _, item in ipairs(keys) do
        local key, command = unpack(item)
        if redis.call('EXISTS', key) == 1 and not is_leftover(entry, key, command) then
            table.insert(found, key)
        end
    end
    return #found > 0 and table.concat(found, ' ') or nil
end
