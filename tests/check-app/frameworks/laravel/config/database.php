<?php
return [
    'default' => 'pgsql',
    'connections' => ['pgsql' => ['url' => env('DB_URL'), 'charset' => 'utf8', 'schema' => 'public']],
    'migrations' => 'migrations',
];
