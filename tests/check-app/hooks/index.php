<?php
// Lost updates whose errors are swallowed. After most of these calls, PHP is on another line.

function bonus(PDO $db): void
{
    $db->exec('BEGIN');
    $n = $db->query('SELECT n FROM counters')->fetchColumn(); # read
    if ($n < 10) {
        $n++;
        $db->exec("UPDATE counters SET n = {$n}"); # write
    } else {
        $db->exec('UPDATE counters SET n = 0');
    }
    $db->exec('COMMIT');
}

function prepared_bonus(PDO $db): void
{
    $select = $db->prepare('SELECT n FROM counters');
    $select->execute(); # read

    $update = $db->prepare('UPDATE counters SET n = ?');
    $update->execute([$select->fetchColumn() + 1]); # write
    $select->execute();
}

if ($_SERVER['REQUEST_METHOD'] === 'POST') {
    $outcome = isset($isOwn) || getenv('IS_ROUTER') ? getmypid() : 'error';
    try {
        substr($_SERVER['REQUEST_URI'], 1)(new PDO('pgsql:'));
    } catch (Throwable) {
        $outcome = 'error';
    }
    file_put_contents(getenv('OUTCOMES'), "$outcome\n", FILE_APPEND);
}
