<?php
// A purchase under Cache::lock. ../schema.sh creates the tables.
require 'Illuminate/autoload.php';

use Illuminate\Support\Facades\{Cache, DB, Facade};

$app = new Illuminate\Foundation\Application(__DIR__);
$app->instance('config', new Illuminate\Config\Repository([
    'cache' => ['default' => 'redis', 'prefix' => 'shop', 'stores' => ['redis' => ['driver' => 'redis']]],
    'database' => [
        'default' => 'shop',
        'connections' => ['shop' => ['url' => env('DB_URL')]],
        'redis' => ['default' => ['url' => env('REDIS_URL')]],
    ],
]));
Facade::setFacadeApplication($app);
foreach (['Cache', 'Database', 'Redis'] as $name) {
    $app->register("Illuminate\\$name\\{$name}ServiceProvider");
}

function sell(string $variant): bool
{
    $product = DB::table('products')->where('id', 1);
    if ($variant == '/book' || $variant == '/book_get_lock') {
        return !DB::table('bookings')->where('room', 1)->exists() && DB::table('bookings')->insert(['room' => 1]);
    }
    $stock = ($variant == '/for_update' ? $product->lockForUpdate() : $product)->value('stock');
    if ($stock < 1) {
        return false;
    }
    DB::table('products')->where('id', 1)->update(['stock' => $stock - 1]);
    return DB::table('orders')->insert(['buyer' => $_GET['buyer']]);
}

$variant = strtok($_SERVER['REQUEST_URI'], '?');
$isSold = Cache::lock('product:1', 10)->get(function () use ($variant) {
    if ($variant == '/book_get_lock') {
        // It ends with the connection.
        DB::select("SELECT GET_LOCK('room:1', 60)");
    }
    return DB::transaction(fn () => sell($variant));
});
http_response_code($isSold ? 201 : 409);
