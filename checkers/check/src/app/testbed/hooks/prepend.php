<?php
// Locklab's auto_prepend_file, which also runs the one that it has replaced.
require_once __DIR__ . '/stacks.php';

if (get_cfg_var('locklab.auto_prepend_file')) {
    require_once get_cfg_var('locklab.auto_prepend_file');
}
