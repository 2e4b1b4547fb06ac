<?php // As after `artisan config:cache`. Redis is at a closed port, so the worker must override it.
$closed = ['url' => 'redis://127.0.0.1:1', 'host' => '127.0.0.1', 'port' => 1];
return [
    'app' => ['env' => 'production', 'providers' => [
        Illuminate\Cache\CacheServiceProvider::class,
        Illuminate\Filesystem\FilesystemServiceProvider::class,
        Illuminate\Redis\RedisServiceProvider::class,
    ]],
    'cache' => ['stores' => [
        'redis' => ['driver' => 'redis', 'connection' => 'cache', 'lock_connection' => 'default'],
    ]],
    'database' => ['redis' => [
        'client' => 'phpredis',
        'options' => ['prefix' => 'shop_'],
        'default' => $closed,
        'cache' => $closed,
    ]],
    'logging' => ['default' => 'stderr', 'channels' => ['stderr' => ['driver' => 'errorlog']]],
];
