<?php
// A shop that can sell its last unit twice. Usage: php shop.php setup|serve|buy|restock

declare(strict_types=1);

use Illuminate\Container\Container;
use Illuminate\Database\Capsule\Manager as DB;
use Illuminate\Database\Eloquent\Model;
use Illuminate\Database\Schema\Blueprint;
use Illuminate\Events\EventServiceProvider;
use Illuminate\Http\{RedirectResponse, Request, Response};
use Illuminate\Routing\RoutingServiceProvider;
use Symfony\Component\HttpKernel\Exception\HttpException;

// Composer's packages, or else Debian's php-laravel-framework.
$composer = __DIR__ . '/vendor/autoload.php';
require file_exists($composer) ? $composer : 'Illuminate/autoload.php';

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

function restock(): void
{
    Product::whereKey(1)->increment('stock', 10);
}

function handle(Request $request): void
{
    $app = new Container();
    (new EventServiceProvider($app))->register();
    (new RoutingServiceProvider($app))->register();
    $router = $app['router'];

    // There is no login, and so no CSRF token.
    $router->get('/', fn () => page());
    $router->post('/buy', function () use ($request): Response|RedirectResponse {
        $buyer = $request->input('buyer', '1');
        if (!is_string($buyer) || !preg_match('/^\d{1,9}$/', $buyer)) {
            return page('The buyer must be a number of 1 to 9 digits.', 400);
        }
        return buy((int) $buyer) ? new RedirectResponse('/', 303) : page('The sneakers are sold out.', 409);
    });
    $router->post('/restock', function (): RedirectResponse {
        restock();
        return new RedirectResponse('/', 303);
    });

    try {
        $router->dispatch($request)->send();
    } catch (HttpException $error) {
        http_response_code($error->getStatusCode());
    }
}

function page(string $error = '', int $status = 200): Response
{
    $product = Product::findOrFail(1);
    $orders = Order::orderBy('id')->get();
    ob_start();
    ?>
<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Laravel shop</title>
<link rel="icon" href="data:,">
<style>
  :root { color-scheme: light dark; font: 1rem/1.5 system-ui, sans-serif }
  main { max-width: 26rem; margin: 3rem auto; padding: 0 1rem }
  form { margin: 1rem 0 }
  input, button { font: inherit; padding: .4rem .8rem; border: 1px solid gray; border-radius: 6px }
  input { width: 5rem }
  .primary { background: #1d4ed8; border-color: #1d4ed8; color: white }
  [role=alert] { padding: .6rem 1rem; border-radius: 6px; background: #fee2e2; color: #991b1b }
</style>
<main>
  <h1>Laravel shop</h1>
  <?php if ($error): ?><p role="alert"><?= e($error) ?></p><?php endif ?>
  <p>Sneakers in stock: <strong><?= $product->stock ?></strong></p>
  <form method="post" action="/buy">
    <label>Buyer number <input name="buyer" type="number" min="1" value="1" required></label>
    <button class="primary">Buy a pair</button>
  </form>
  <form method="post" action="/restock"><button>Restock 10 pairs</button></form>
  <h2>Orders</h2>
  <ul>
    <?php foreach ($orders as $order): ?>
      <li>Order <?= $order->id ?>, for buyer <?= $order->buyer ?></li>
    <?php endforeach ?>
    <?php if ($orders->isEmpty()): ?><li>No orders yet</li><?php endif ?>
  </ul>
</main>
</html>
    <?php
    return new Response(ob_get_clean(), $status);
}

// PHP's built-in server runs this file for each request, and logs each error with its stack trace.
function serve(): never
{
    $address = '127.0.0.1:' . (getenv('PORT') ?: fail('PORT is not set'));
    $command = [PHP_BINARY, '-d', 'display_errors=0', '-d', 'log_errors=1', '-S', $address, __FILE__];
    exit(proc_close(proc_open($command, [], $pipes)));
}

function fail(string $message): never
{
    fwrite(STDERR, "$message\n");
    exit(1);
}

if (PHP_SAPI === 'cli-server') {
    handle(Request::capture());
    return;
}

match ($argv[1] ?? null) {
    'setup' => setup(),
    'serve' => serve(),
    'restock' => restock(),
    'buy' => buy((int) getenv('BUYER')) || fail('sold out'),
    default => fail('Usage: php shop.php setup|serve|buy|restock'),
};
