-- Appends records to the histories of several products, and drops their oldest records. If Redis
-- rejects the records of one product, those of the others are still added.
--
-- Only some products have a slot for a history. While all slots are in use, another product gets
-- none: otherwise products would keep deleting each other's history. In a cluster, admit.lua
-- assigns the slots instead.
--
-- KEYS  for each product: ledger, history, record count
--       except in a cluster: set of histories, scored by the time of their last record
-- ARGV  maximum records of a product, number of slots, seconds until a slot counts as idle
--       for each product: generation or '' for any, number of new records, number of those that
--       follow, the records
-- Returns {histories for evict_history.lua to delete, generations without a slot in one string},
-- or nil if both are empty.

local KEYS_PER_PRODUCT, HEADER_ARGS = 3, 3
local product_keys = #KEYS - #KEYS % KEYS_PER_PRODUCT
local histories_key = KEYS[product_keys + 1]
local records_max, slots, idle_s = tonumber(ARGV[1]), tonumber(ARGV[2]), tonumber(ARGV[3])
local next_arg = 4

local now = tonumber(redis.call('TIME')[1])
local is_full = false

-- For a new key. extend_expiry.lua extends an existing one.
local function expire_with(ledger_key, key)
    local ttl_ms = redis.call('PTTL', ledger_key)
    if ttl_ms > 0 then redis.call('PEXPIRE', key, string.format('%.0f', ttl_ms)) end
end

-- When the history of this rank was last used, and its key.
local function last_use(rank)
    local key, used = unpack(redis.call('ZRANGE', histories_key, rank, rank, 'WITHSCORES'))
    return tonumber(used), key
end

local function all_slots_are_in_use()
    local surplus = redis.call('ZCARD', histories_key) - slots
    if surplus < 0 then return false end
    -- After the clock was set back, a history would stay in use until the clock has caught up.
    local used, key = last_use(-1)
    while used > now do
        redis.call('ZADD', histories_key, now, key)
        used, key = last_use(-1)
    end
    return now - last_use(surplus) < idle_s
end

local function take_slot(history_key)
    if not histories_key then return true end
    local used = tonumber(redis.call('ZSCORE', histories_key, history_key) or -1)
    if used < 0 then
        is_full = is_full or all_slots_are_in_use()
        if is_full then return false end
    end
    if used ~= now then redis.call('ZADD', histories_key, now, history_key) end
    return true
end

-- Returns the product's generation if it has no slot.
local function append(ledger_key, history_key, count_key, wanted_generation, count, first, sent)
    local generation = redis.call('HGET', ledger_key, 'generation')
    if not generation or (wanted_generation ~= '' and wanted_generation ~= generation) then
        return
    end
    if redis.call('INCRBY', count_key, count) == count then expire_with(ledger_key, count_key) end
    if sent == 0 then return end
    if not take_slot(history_key) then return generation end
    local length = redis.call('RPUSH', history_key, unpack(ARGV, first, first + sent - 1))
    if length == sent then expire_with(ledger_key, history_key) end
    if length > records_max then redis.call('LTRIM', history_key, -records_max, -1) end
end

local without_slot = {}
local failure
for i = 1, product_keys, KEYS_PER_PRODUCT do
    local ledger_key, history_key, count_key = KEYS[i], KEYS[i + 1], KEYS[i + 2]
    local generation = ARGV[next_arg]
    local count, sent = tonumber(ARGV[next_arg + 1]), tonumber(ARGV[next_arg + 2])
    local first_record = next_arg + HEADER_ARGS
    next_arg = first_record + sent
    local is_done, result =
        pcall(append, ledger_key, history_key, count_key, generation, count, first_record, sent)
    if not is_done then
        failure = result
    elseif result then
        table.insert(without_slot, result)
    end
end
-- If the error were raised, Redis would put another code before its own.
if failure then return {err = failure} end
local surplus = histories_key and redis.call('ZCARD', histories_key) - slots or 0
if surplus <= 0 and #without_slot == 0 then return nil end
local oldest = surplus > 0 and redis.call('ZRANGE', histories_key, 0, surplus - 1) or {}
return {oldest, table.concat(without_slot, ' ')}
