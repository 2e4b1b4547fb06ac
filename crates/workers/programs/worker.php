<?php // apt-get install php-cli php-redis; locklab check -- php worker.php
$redis = new Redis();
$redis->connect(getenv('REDIS_HOST'), (int) getenv('REDIS_PORT'));
$redis->auth(getenv('REDIS_PASSWORD'));
$token = bin2hex(random_bytes(16));
if ($redis->set('stock', $token, ['NX', 'PX' => 2000])) { // replace with your own lock
    try {
        file_get_contents(getenv('LOCKLAB') . '/read'); // stands for your work
        file_get_contents(getenv('LOCKLAB') . '/write');
    } finally {
        $release = "if redis.call('GET', KEYS[1]) == ARGV[1] then redis.call('DEL', KEYS[1]) end";
        $redis->eval($release, ['stock', $token], 1);
    }
}
