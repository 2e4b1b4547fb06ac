<?php // apt-get install php-cli php-redis; locklab check --holders 3 -- php worker.php
const PERMITS = 3;
const TTL_MS = 10000; // longer than your slowest call

// A sorted set of holders, scored by their deadlines on the clock of Redis.
const ACQUIRE = <<<'LUA'
local key, token, permits, ttl = KEYS[1], ARGV[1], tonumber(ARGV[2]), ARGV[3]
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
redis.call('ZREMRANGEBYSCORE', key, '-inf', now)
if redis.call('ZSCORE', key, token) then return 1 end -- a retry
if redis.call('ZCARD', key) >= permits then return 0 end
redis.call('ZADD', key, now + ttl, token)
if redis.call('PTTL', key) < tonumber(ttl) then redis.call('PEXPIRE', key, ttl) end
return 1
LUA;

$redis = new Redis();
$redis->connect(getenv('REDIS_HOST'), (int) getenv('REDIS_PORT'));
$redis->auth(getenv('REDIS_PASSWORD'));
$token = bin2hex(random_bytes(16));
if ($redis->eval(ACQUIRE, ['partner', $token, PERMITS, TTL_MS], 1) === 1) {
    try {
        file_get_contents(getenv('LOCKLAB') . '/read'); // stands for your work
        file_get_contents(getenv('LOCKLAB') . '/write');
    } finally {
        $redis->zRem('partner', $token);
    }
}
