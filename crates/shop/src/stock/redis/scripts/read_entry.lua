-- Looks up a product in the set of Locklab's products.
--
-- KEYS  set of products, scored by the time at which each expires
-- ARGV  product, the score of a product that never expires
-- Returns 'expires' or 'persists', or '' if the product is unknown or has expired.

local expiry = tonumber(redis.call('ZSCORE', KEYS[1], ARGV[1]) or 0)
if expiry <= tonumber(redis.call('TIME')[1]) then return '' end
return expiry < tonumber(ARGV[2]) and 'expires' or 'persists'
