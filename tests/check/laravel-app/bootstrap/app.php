<?php // A minimal Laravel application.
use Illuminate\{Contracts, Foundation};

$app = new Foundation\Application(dirname(__DIR__));
$app->singleton(Contracts\Console\Kernel::class, Foundation\Console\Kernel::class);
$app->singleton(Contracts\Debug\ExceptionHandler::class, Foundation\Exceptions\Handler::class);
// Like a service provider that uses Redis, this makes Laravel read its Redis settings early.
$app->booted(fn () => $app->make('redis'));
return $app;
