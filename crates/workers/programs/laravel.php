<?php // In your project's root: locklab check -- php laravel.php
use Illuminate\Support\Facades\Cache;

require getcwd() . '/vendor/autoload.php';
$app = require getcwd() . '/bootstrap/app.php';
// A cached config ignores the environment, so redirect every connection before providers use it.
$app->afterBootstrapping(Illuminate\Foundation\Bootstrap\LoadConfiguration::class, function () {
    $redis = config('database.redis');
    $redis += $redis['clusters'] ?? [];
    unset($redis['clusters']);
    foreach (array_diff(array_keys($redis), ['client', 'options']) as $name) {
        $redis[$name] = [
            'host' => getenv('REDIS_HOST'),
            'port' => getenv('REDIS_PORT'),
            'password' => getenv('REDIS_PASSWORD'),
        ];
    }
    config(['database.redis' => $redis]);
});
$app->make(Illuminate\Contracts\Console\Kernel::class)->bootstrap();

Cache::store('redis')->lock('stock', 2)->get(function () { // replace with your own lock
    file_get_contents(getenv('LOCKLAB') . '/read'); // stands for your work
    file_get_contents(getenv('LOCKLAB') . '/write');
});
