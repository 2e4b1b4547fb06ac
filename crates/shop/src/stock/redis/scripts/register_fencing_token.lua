-- Makes the store reject fencing tokens that are older than this one.
--
-- KEYS  ledger
-- ARGV  fencing token, generation, token issuer
-- Returns 0 if the store has seen a newer token, and otherwise 1.

-- luacheck: read globals read_ledger is_stale fence_fields

local ledger_key = KEYS[1]
local token, generation, issuer = unpack(ARGV)

local ledger = read_ledger(ledger_key, issuer)
-- The product was reset, so the write will be rejected anyway.
if ledger.generation ~= generation then return 1 end
if is_stale(token, ledger.bar) then return 0 end
local fields = fence_fields(ledger, issuer, token, ledger.sold or '0', '')
if #fields > 0 then redis.call('HSET', ledger_key, unpack(fields)) end
return 1
