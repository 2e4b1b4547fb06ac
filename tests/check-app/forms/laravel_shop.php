<?php
// Laravel forms with sessions in the database. A refusal redirects back, unless the client accepts JSON.
require 'Illuminate/autoload.php';

use Illuminate\Contracts\Debug\ExceptionHandler;
use Illuminate\Foundation\Application;
use Illuminate\Foundation\Bootstrap;
use Illuminate\Http\Request;
use Illuminate\Support\Facades\{DB, Validator};

$app = new Application(__DIR__);
$app->instance('env', 'testing');
$app->instance('config', new Illuminate\Config\Repository([
    'app' => ['key' => str_repeat('k', 32), 'cipher' => 'AES-256-CBC', 'locale' => 'en'],
    'auth' => [
        'defaults' => ['guard' => 'web'],
        'guards' => ['web' => ['driver' => 'session', 'provider' => 'users']],
        'providers' => ['users' => ['driver' => 'database', 'table' => 'users']],
    ],
    'database' => ['default' => 'pgsql', 'connections' => ['pgsql' => ['url' => env('DB_URL'), 'charset' => 'utf8']]],
    'logging' => ['default' => 'errorlog', 'channels' => ['errorlog' => ['driver' => 'errorlog']]],
    'session' => [
        'driver' => 'database', 'table' => 'sessions', 'lifetime' => 120, 'lottery' => [0, 100], 'cookie' => 'shop',
        'path' => '/', 'domain' => null, 'expire_on_close' => false, 'secure' => false, 'encrypt' => false,
    ],
    'view' => ['paths' => [], 'compiled' => sys_get_temp_dir()],
]));
$app->singleton(ExceptionHandler::class, Illuminate\Foundation\Exceptions\Handler::class);
Illuminate\Support\Facades\Facade::setFacadeApplication($app);
foreach (['Auth', 'Cookie', 'Database', 'Hashing', 'Encryption', 'Filesystem', 'Session', 'Translation', 'Validation', 'View'] as $name) {
    $app->register("Illuminate\\$name\\" . ($name == 'Hashing' ? 'Hash' : $name) . 'ServiceProvider');
}
$app->bootstrapWith([Bootstrap\BootProviders::class]);

$app['router']->middleware(Illuminate\Session\Middleware\StartSession::class)->group(function ($router) {
    $router->post('/buy/{variant}', function (Request $request, string $variant) {
        if (!$request->has('user')) {
            return redirect('/login');
        }
        Validator::validate($request->all(), ['address' => 'required']);
        $stock = DB::table('products')->where('id', 1)->value('stock');
        $guard = $variant == 'checked' ? ['stock' => $stock] : [];
        if (!DB::table('products')->where(['id' => 1] + $guard)->update(['stock' => $stock - 1])) {
            return back()->withErrors('The stock has changed.');
        }
        return redirect('/orders/' . DB::table('orders')->insertGetId(['buyer' => $request->input('user')]));
    });
    $router->post('/claim', function () {
        return redirect('/cart?items=' . DB::table('products')->where('id', 2)->where('stock', '>', 0)->decrement('stock'));
    });
});
$app->make(Illuminate\Foundation\Http\Kernel::class)->handle(Request::capture())->send();
