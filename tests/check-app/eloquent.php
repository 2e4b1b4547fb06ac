<?php
// Purchases through Eloquent, correct and broken. cases.tsv says which are which, and schema.sh creates the tables.
// Usage: php -S 127.0.0.1:$PORT eloquent.php

declare(strict_types=1);

require 'Illuminate/Database/autoload.php';

use Illuminate\Database\Capsule\Manager as DB;
use Illuminate\Database\Eloquent\Model;

$db = new DB();
$db->addConnection([
    'driver' => getenv('DB_CONNECTION'),
    'host' => getenv('DB_HOST'),
    'port' => getenv('DB_PORT'),
    'database' => getenv('DB_DATABASE'),
    'username' => getenv('DB_USERNAME'),
    'password' => getenv('DB_PASSWORD'),
    'charset' => getenv('DB_CONNECTION') === 'mysql' ? 'utf8mb4' : 'utf8',
]);
$db->setAsGlobal();
$db->bootEloquent();

class Product extends Model
{
}

class Order extends Model
{
    protected $fillable = ['product_id', 'buyer'];
}

function placeOrder(int $buyer): bool
{
    Order::create(['product_id' => 1, 'buyer' => $buyer]);
    return true;
}

// docs/transactions.md shows these two.
function save(int $buyer): bool
{
    return DB::transaction(function () use ($buyer) {
        $product = Product::findOrFail(1);
        if ($product->stock < 1) {
            return false;
        }
        $product->stock -= 1;
        $product->save();
        return placeOrder($buyer);
    });
}

function for_update(int $buyer): bool
{
    return DB::transaction(function () use ($buyer) {
        $product = Product::lockForUpdate()->findOrFail(1);
        if ($product->stock < 1) {
            return false;
        }
        $product->stock -= 1;
        $product->save();
        return placeOrder($buyer);
    });
}

function conditional(int $buyer): bool
{
    return DB::transaction(
        fn () => Product::whereKey(1)->where('stock', '>', 0)->decrement('stock') && placeOrder($buyer)
    );
}

$purchase = match (parse_url($_SERVER['REQUEST_URI'], PHP_URL_PATH)) {
    '/save' => save(...),
    '/for_update' => for_update(...),
    '/conditional' => conditional(...),
};
// With display_errors on, PHP would answer an exception with 200.
http_response_code(500);
http_response_code($purchase((int) $_GET['buyer']) ? 200 : 409);
