<?php
// A shop that can sell its last unit twice. Usage: php shop.php setup|buy|restock

declare(strict_types=1);

use Illuminate\Database\Capsule\Manager as DB;
use Illuminate\Database\Eloquent\Model;
use Illuminate\Database\Schema\Blueprint;

// Composer's packages, or else Debian's php-illuminate-database.
$composer = __DIR__ . '/vendor/autoload.php';
require file_exists($composer) ? $composer : 'Illuminate/Database/autoload.php';

$db = new DB();
$db->addConnection([
    'driver' => getenv('DB_CONNECTION'),
    'host' => getenv('DB_HOST'),
    'port' => getenv('DB_PORT'),
    'database' => getenv('DB_DATABASE'),
    'username' => getenv('DB_USERNAME'),
    'password' => getenv('DB_PASSWORD'),
    'charset' => 'utf8',
]);
$db->setAsGlobal();
$db->bootEloquent();

class Product extends Model
{
    public $timestamps = false;
    protected $fillable = ['stock'];
}

class Order extends Model
{
    public $timestamps = false;
    protected $fillable = ['product_id', 'buyer'];
}

function setup(): void
{
    DB::schema()->create('products', function (Blueprint $table): void {
        $table->id();
        $table->integer('stock');
    });
    DB::schema()->create('orders', function (Blueprint $table): void {
        $table->id();
        $table->foreignId('product_id')->constrained();
        $table->integer('buyer');
    });
    Product::create(['stock' => 1]);
}

function buy(int $buyer): bool
{
    return DB::transaction(function () use ($buyer): bool {
        // FIX: $product = Product::lockForUpdate()->findOrFail(1);
        $product = Product::findOrFail(1);
        if ($product->stock < 1) {
            return false;
        }
        $product->update(['stock' => $product->stock - 1]);
        Order::create(['product_id' => $product->id, 'buyer' => $buyer]);
        return true;
    });
}

function fail(string $message): never
{
    fwrite(STDERR, "$message\n");
    exit(1);
}

match ($argv[1] ?? null) {
    'setup' => setup(),
    'restock' => Product::whereKey(1)->increment('stock', 10),
    'buy' => buy((int) getenv('BUYER')) || fail('sold out'),
    default => fail('Usage: php shop.php setup|buy|restock'),
};
