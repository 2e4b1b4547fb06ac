<?php
return [
    'driver' => env('SESSION_DRIVER', 'database'),
    'table' => 'sessions',
    'lifetime' => 120,
    'expire_on_close' => false,
    'lottery' => [2, 100],
    'cookie' => 'shop',
    'path' => '/',
    'domain' => null,
    'secure' => false,
];
