<?php
$app = require __DIR__ . '/../bootstrap/app.php';
$app['router']->post('/bonus/{variant}', function (string $variant) {
    dispatch(new App\Jobs\Bonus($variant));
    return response('', 202);
});
$app->make(Illuminate\Contracts\Http\Kernel::class)->handle(Illuminate\Http\Request::capture())->send();
