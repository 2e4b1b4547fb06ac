<?php
$app = require __DIR__ . '/../bootstrap/app.php';
$app['router']->post('/bonus/{variant}', function (string $variant) {
    dispatch(new App\Jobs\Bonus($variant));
    return response('', 202);
});
$app['router']->middleware(Illuminate\Session\Middleware\StartSession::class)->group(function ($router) {
    $router->get('/home', fn () => 'Welcome');
    $router->get('/account', fn () => 'Balance: ' . app('db')->table('accounts')->value('balance'));
    $router->post('/deposit/{variant}', function (string $variant) {
        (new App\Jobs\Bonus($variant))->handle();
        return redirect('/account')->with('status', 'Thank you');
    });
});
$app->make(Illuminate\Contracts\Http\Kernel::class)->handle(Illuminate\Http\Request::capture())->send();
