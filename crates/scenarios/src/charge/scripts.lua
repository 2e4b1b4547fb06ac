-- Reserve
if redis.call('ZSCORE', KEYS[2], ARGV[1]) then return 1 end  -- already reserved
if tonumber(redis.call('GET', KEYS[1]) or 0) < 1 then return 0 end
redis.call('DECR', KEYS[1])
return redis.call('ZADD', KEYS[2], redis.call('TIME')[1] + 600, ARGV[1])

-- Confirm
if not redis.call('ZSCORE', KEYS[2], ARGV[1]) then return 0 end
redis.call('ZADD', KEYS[2], '+inf', ARGV[1])
return 1

-- Release
local ends = redis.call('ZSCORE', KEYS[2], ARGV[1])
if not ends or ends == 'inf' then return 0 end  -- already released, or paid
redis.call('ZREM', KEYS[2], ARGV[1])
redis.call('INCR', KEYS[1])
return 1

-- Expire
return redis.call('ZRANGEBYSCORE', KEYS[2], '-inf', redis.call('TIME')[1])
