<?php
// On SIGURG, writes the stack for Locklab. PHP runs the handler once the driver has returned.

namespace Locklab;

/** Splits a file at each `;`, `{` and `}`. A statement is bare if it discards a call's result. */
function statements(string $file): array
{
    $statements = [];
    $current = null;
    $line = 1;
    $depth = 0;
    $interpolations = 0;
    foreach (token_get_all(file_get_contents($file)) as $token) {
        [$kind, $text] = is_array($token) ? $token : [$token, $token];
        $isDynamicName = $kind === '{' && substr($current['code'] ?? '', -2) === '->';
        if ($isDynamicName || $kind === T_CURLY_OPEN || $kind === T_DOLLAR_OPEN_CURLY_BRACES) {
            $interpolations++;
        }
        if (!in_array($kind, [T_WHITESPACE, T_COMMENT, T_DOC_COMMENT, T_OPEN_TAG, T_INLINE_HTML], true)) {
            $current = $current ?? ['first' => $line, 'depth' => $depth, 'code' => '', 'bare' => true];
            $current['code'] .= $text;
            $current['bare'] = $current['bare'] && !in_array($kind, ['=', T_RETURN, T_ECHO], true);
            if ($interpolations > 0) {
                $interpolations -= (int) ($kind === '}');
            } elseif (in_array($kind, [';', '{', '}'], true)) {
                $current['bare'] = $current['bare'] && substr($current['code'], -2) === ');';
                $statements[] = $current + ['last' => $line, 'end' => $kind];
                $current = null;
                $depth += (int) ($kind === '{') - (int) ($kind === '}');
            }
        }
        $line += substr_count($text, "\n");
    }
    return $statements;
}

/**
 * The statements after which PHP may be at this line: its own, a bare call before it, and a bare
 * call at the end of the block that it opens, because the jump out of a block has that line.
 */
function candidates(string $file, int $line): array
{
    $statements = function_exists('token_get_all') && is_file($file) ? statements($file) : [];
    $found = [];
    foreach ($statements as $index => $statement) {
        if ($line < $statement['first'] || $line > $statement['last']) {
            continue;
        }
        $found[$index] = $statement;
        $end = $index;
        while ($statement['end'] === '{' && ($statements[$end + 1]['depth'] ?? 0) > $statement['depth']) {
            $end++;
        }
        foreach ([$index - 1, $end] as $other) {
            while (($statements[$other]['code'] ?? '') === '}') {
                $other--;
            }
            if ($statements[$other]['bare'] ?? false) {
                $found[$other] = $statements[$other];
            }
        }
    }
    ksort($found);
    return $found;
}

function write_stack(): void
{
    // The application's own handler may turn a warning into an exception.
    set_error_handler(function () {});
    $trace = debug_backtrace(DEBUG_BACKTRACE_IGNORE_ARGS);
    $text = '';
    // Where the driver's frame is already gone, the first line is that of the next instruction.
    if (isset($trace[0]['file'])) {
        $text .= "?\n";
        foreach (candidates($trace[0]['file'], $trace[0]['line']) as $statement) {
            $code = preg_replace('/\s+/', ' ', $statement['code']);
            $text .= sprintf("?\t%d\t%d\t%d\t%s\n", $statement['first'], $statement['last'], $statement['bare'], $code);
        }
    }
    foreach ($trace as $index => $frame) {
        $function = $trace[$index + 1]['function'] ?? '';
        $function = preg_match('/\{closure|^(require|include)(_once)?$/', $function) ? '' : $function;
        $text .= isset($frame['file']) ? "{$frame['file']}\t{$frame['line']}\t$function\n" : '';
    }
    $path = __DIR__ . '/stacks/' . getmypid();
    file_put_contents("$path.part", $text);
    rename("$path.part", $path);
    restore_error_handler();
}

if (function_exists('pcntl_async_signals') && function_exists('pcntl_signal')) {
    pcntl_async_signals(true);
    pcntl_signal(SIGURG, 'Locklab\write_stack');
}
