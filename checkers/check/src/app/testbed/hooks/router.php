<?php
// Loads Locklab's hook before the router script of `php -S`.
require_once __DIR__ . '/stacks.php';

$_SERVER['SCRIPT_FILENAME'] = str_replace(__FILE__, getenv('LOCKLAB_PHP_ROUTER'), $_SERVER['SCRIPT_FILENAME']);
return require realpath(getenv('LOCKLAB_PHP_ROUTER'));
