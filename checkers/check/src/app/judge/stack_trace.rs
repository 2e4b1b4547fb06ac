//! Reads the stack traces that Python, Node, Ruby, PHP, Java, Go and .NET print.

use std::ops::Range;

use percent_encoding::percent_decode_str;

use crate::app::model::stack::Frame;

const TRACEBACK: &str = "Traceback (most recent call last):";
/// The most lines between the message of an error and its first frame.
const MESSAGE_LINES_MAX: usize = 12;

/// The class of the exception that a program died of. A trace that it merely logged has none.
pub(crate) fn uncaught_exception(stdout: &str, stderr: &str) -> Option<String> {
    let lines: Vec<&str> = stderr.lines().filter(|it| !it.trim().is_empty()).collect();
    let class = |text: &str| text.split([':', ' ']).next().unwrap_or_default().to_owned();
    let after = |marker: &str| {
        [stderr, stdout].into_iter().find_map(|it| Some(class(it.split_once(marker)?.1)))
    };
    if lines.last().is_some_and(|it| it.starts_with("Node.js v")) {
        let named = stderr.split_once("  name: '").and_then(|(_, it)| it.split('\'').next());
        let mut classes = lines.iter().map(|it| class(it));
        let first = classes.find(|it| it.to_lowercase().ends_with("error"));
        return Some(named.map(str::to_owned).or(first).unwrap_or_else(|| "exception".to_owned()));
    }

    let ruby = lines
        .iter()
        .position(|it| it.contains(":in ") && it.ends_with(')') && !it.starts_with('\t'));
    let ruby = ruby
        .filter(|at| *at + 1 == lines.len() || lines.last().is_some_and(|it| it.starts_with('\t')));
    let has_panicked = stderr.contains("panicked at")
        || stderr.contains("panic: ") && stderr.contains("\ngoroutine ");

    python_exception(&lines)
        .map(class)
        .or_else(|| Some(lines[ruby?].rsplit_once('(')?.1.trim_end_matches(')').to_owned()))
        .or_else(|| after("Fatal error:  Uncaught ").or_else(|| after("Fatal error: Uncaught ")))
        .or_else(|| {
            after("Exception in thread \"main\" ").or_else(|| after("Unhandled exception. "))
        })
        .or_else(|| has_panicked.then(|| "panic".to_owned()))
}

/// The line that names the exception, if the output ends with it and no log record introduces it.
fn python_exception<'a>(lines: &[&'a str]) -> Option<&'a str> {
    let last = lines.iter().rposition(|it| *it == TRACEBACK)?;
    let mut rest = lines[last + 1..].iter().skip_while(|it| it.starts_with(' '));
    let exception = rest.next()?;
    let is_detail = |line: &&str| {
        let details = [" ", "[", "(", "DETAIL:", "HINT:", "CONTEXT:", "LINE ", "QUERY:"];
        details.iter().any(|it| line.starts_with(it))
    };
    let is_chained = |at: &usize| {
        *at > 0 && [" exception:", " occurred:"].iter().any(|it| lines[at - 1].ends_with(it))
    };
    let first = (0..=last).rfind(|at| lines[*at] == TRACEBACK && !is_chained(at))?;
    let is_logged = first > 0
        && ["ERROR", "WARNING", "CRITICAL"].iter().any(|it| lines[first - 1].contains(it));
    (rest.all(is_detail) && !is_logged).then_some(exception)
}

/// Whether a log has a stack trace: Python's heading, or two frames in a row.
pub(crate) fn has_trace(log: &str) -> bool {
    let frames = log.lines().map(|line| frame(line).is_some());
    log.contains(TRACEBACK) || frames.clone().zip(frames.skip(1)).any(|(one, next)| one && next)
}

/// The traces of the error that contains `marker`, the likeliest first. Each begins with its
/// innermost frame.
pub(crate) fn traces(output: &str, marker: &str) -> Vec<Vec<Frame>> {
    // Error pages escape HTML, and JSON logs escape line breaks.
    let replacements = [
        ("&quot;", "\""),
        ("\\n", "\n"),
        ("\\t", "\t"),
        ("\\/", "/"),
        ("\\\"", "\""),
        ("&#x27;", "'"),
    ];
    let output =
        replacements.iter().fold(output.to_owned(), |text, (old, new)| text.replace(old, new));
    let tracebacks =
        output.split(TRACEBACK).skip(1).filter_map(|text| Some(text.split_once(marker)?.0));
    let tracebacks = tracebacks.map(python_frames);
    // In a chain, the trace of the cause stops where the exception was wrapped.
    if let Some(longest) = tracebacks.max_by_key(Vec::len) {
        return vec![longest];
    }

    let lines: Vec<&str> = output.lines().collect();
    let blocks = blocks(&lines);
    let errors = || (0..lines.len()).filter(|line| lines[*line].contains(marker));
    let following = errors().filter_map(|error| {
        blocks.iter().find(|(range, _)| (error..error + MESSAGE_LINES_MAX).contains(&range.start))
    });
    // Node prints the members of an error, such as its cause, after its trace.
    let preceding = errors().filter_map(|error| {
        blocks
            .iter()
            .rfind(|(range, _)| range.start < error)
            .filter(|(range, _)| lines[range.end - 1].ends_with('{'))
    });
    following.chain(preceding).map(|(_, frames)| frames.clone()).collect()
}

/// Each run of frames, with its lines. Go, and a frame without a file, leave a line between two.
fn blocks(lines: &[&str]) -> Vec<(Range<usize>, Vec<Frame>)> {
    let mut blocks: Vec<(Range<usize>, Vec<Frame>)> = Vec::new();
    for (number, frame) in
        lines.iter().enumerate().filter_map(|(number, line)| Some((number, frame(line)?)))
    {
        let is_filler = |line: &&str| {
            ["at ", "#"].iter().any(|start| line.trim_start().starts_with(start))
                || frame.file.ends_with(".go")
        };
        // Ruby prints the rest of the message between the first frame and the second.
        let follows_message = |frames: &[Frame], between: &[&str]| {
            frames.len() == 1
                && lines[number].trim_start().starts_with("from ")
                && between.len() < MESSAGE_LINES_MAX
        };
        match blocks.last_mut().filter(|(range, frames)| {
            let between = &lines[range.end..number];
            between.iter().all(is_filler) || follows_message(frames, between)
        }) {
            Some((range, frames)) => {
                range.end = number + 1;
                frames.push(frame);
            }
            None => blocks.push((number..number + 1, vec![frame])),
        }
    }
    blocks
}

/// An error passes through the `yield` of a context manager, which has called nothing.
fn python_frames(traceback: &str) -> Vec<Frame> {
    let codes = traceback.lines().skip(1).chain([""]).map(str::trim_start);
    let calls = traceback.lines().zip(codes).filter(|(_, code)| {
        code.split(' ').next() != Some("yield")
            || code.contains('(')
            || code.starts_with("yield from")
    });
    let mut frames = Vec::from_iter(calls.filter_map(|(line, _)| python_frame(line)));
    frames.reverse();
    frames
}

fn python_frame(line: &str) -> Option<Frame> {
    let (file, rest) = line.trim().strip_prefix("File \"")?.split_once("\", line ")?;
    let (number, function) = rest.split_once(", in ")?;
    Some(Frame {
        file: file.to_owned(),
        line: number.parse().ok()?,
        function: Some(function.to_owned()),
    })
}

/// A tagged logger begins every line with its tags, such as the id of the request in brackets.
fn without_tags(line: &str) -> &str {
    let rest = line.strip_prefix('[').and_then(|tagged| tagged.split_once("] "));
    rest.map_or(line, |(_, rest)| without_tags(rest.trim_start()))
}

fn frame(line: &str) -> Option<Frame> {
    // Rails logs the caller of every statement after an arrow, which is no part of a trace.
    let line = Some(line.trim()).filter(|line| !line.contains('↳')).map(without_tags)?;
    let at = |location: &str, function: Option<&str>| {
        let (file, number) = location.rsplit_once(':')?;
        let file = file.strip_prefix("file://").map_or_else(
            || file.to_owned(),
            |path| percent_decode_str(path).decode_utf8_lossy().into_owned(),
        );
        Some(Frame { file, line: number.parse().ok()?, function: function.map(str::to_owned) })
    };
    if let Some(rest) = line.strip_prefix("at ") {
        let rest = rest.trim_start_matches("async ").trim_end_matches([' ', '{']);
        if let Some((function, location)) = rest.split_once(" in ") {
            return at(&location.replace(":line ", ":"), function.split('(').next());
        }
        if let Some((method, location)) = rest.split_once('(').filter(|(it, _)| !it.ends_with(' '))
        {
            // Java names only the file, so its package becomes the folder.
            let (class, function) = method.rsplit('/').next()?.rsplit_once('.')?;
            let package = class.rsplit_once('.').map(|(it, _)| it.replace('.', "/") + "/");
            return at(
                &(package.unwrap_or_default() + location.split(')').next()?),
                Some(function),
            );
        }
        let (function, location) =
            rest.split_once(" (").map_or((None, rest), |(it, at)| (Some(it), at));
        return at(location.trim_end_matches(')').rsplit_once(':')?.0, function);
    }

    if let Some((location, function)) = line.trim_start_matches("from ").split_once(":in ") {
        // A logger may put its prefix before the first frame.
        let location = location.rsplit(": ").next()?;
        // Rails shortens the path of a gem to `name (version) path`.
        let gem = location
            .split_once(" (")
            .and_then(|(name, rest)| Some(format!("/gems/{name}/{}", rest.split_once(") ")?.1)));
        return at(gem.as_deref().unwrap_or(location), function.split(['`', '\'']).nth(1));
    }

    if let Some((_, rest)) = line.strip_prefix('#').and_then(|it| it.split_once(' ')) {
        // PHP names the function that this line calls, and not its own.
        return at(&rest.split_once("): ")?.0.replace('(', ":"), None);
    }
    at(line.split(" +0x").next().filter(|it| it.contains(".go:") && !it.contains(' '))?, None)
}

#[cfg(test)]
mod tests {
    use super::*;

    const PYTHON: &str = "Traceback (most recent call last):\n  File \"/v/db.py\", line 3, in run\n    x()\n\
        db.Failed: MARK\n\nThe above exception was the direct cause of the following exception:\n\n\
        Traceback (most recent call last):\n  File \"shop.py\", line 9, in buy\n    y()\n  \
        File \"/v/db.py\", line 3, in run\n    x()\norm.IntegrityError: MARK\nDETAIL:  Key exists\n";
    const NODE: &str = "/v/q.js:5\n    throw e;\n\nError\n    at Query.run (/v/q.js:5:9)\n    \
        at async file:///app/shop.js:9:3 {\n  name: 'UniqueError',\n  sql: 'MARK'\n}\n\nNode.js v20.1.0\n";
    const RUBY: &str = "/v/pg.rb:5:in `exec': MARK (PG::UniqueViolation)\nDETAIL: x\n\tfrom shop.rb:9:in 'Shop#buy'\n";
    const PHP: &str = "PHP Fatal error:  Uncaught PDOException: MARK in /v/c.php:2\nStack trace:\n\
        #0 /v/c.php(5): PDO->prepare('a(b): c')\n#1 [internal function]: f()\n#2 /app/shop.php(9): run()\n";
    const JAVA: &str = "Exception in thread \"main\" java.sql.SQLException: MARK\n\tat org.pg.Query.run(Query.java:5)\n\tat Shop.buy(Shop.java:9)\n";
    const GO: &str = "panic: MARK\n\ngoroutine 1 [running]:\nmain.run()\n\t/v/db.go:5 +0x1d\nmain.buy()\n\t/app/shop.go:9\n";

    #[test]
    fn a_context_manager_is_no_caller() {
        let lines = |code| traces(&PYTHON.replace("y()", code), "MARK")[0].len();
        assert_eq!(["yield session", "yield from rows", "yield load()"].map(lines), [1, 2, 2]);
    }

    #[test]
    fn each_language_names_its_exception_and_its_frames() {
        for (output, class, expected) in [
            (PYTHON, "orm.IntegrityError", "/v/db.py:3 run, shop.py:9 buy"),
            (NODE, "UniqueError", "/v/q.js:5 Query.run, /app/shop.js:9 "),
            (RUBY, "PG::UniqueViolation", "/v/pg.rb:5 exec, shop.rb:9 Shop#buy"),
            (PHP, "PDOException", "/v/c.php:5 , /app/shop.php:9 "),
            (JAVA, "java.sql.SQLException", "org/pg/Query.java:5 run, Shop.java:9 buy"),
            (GO, "panic", "/v/db.go:5 , /app/shop.go:9 "),
        ] {
            assert_eq!(uncaught_exception("", output).as_deref(), Some(class));
            let text =
                |it: Frame| format!("{}:{} {}", it.file, it.line, it.function.unwrap_or_default());
            assert_eq!(
                traces(output, "MARK")
                    .remove(0)
                    .into_iter()
                    .map(text)
                    .collect::<Vec<_>>()
                    .join(", "),
                expected
            );
            assert!(traces(output, "another error").is_empty());
        }
    }

    #[test]
    fn the_prefix_of_a_logger_is_no_part_of_a_path() {
        let log = "MARK\n2026-01-01T00:00:00Z pid=1 WARN: /app/job.rb:13:in `exec'\n";
        assert_eq!(traces(log, "MARK")[0][0].file, "/app/job.rb");
        let log = "[4f-1c] [api] MARK\n[4f-1c] [api]   \n[4f-1c] [api] app/user.rb:9:in `save'\n";
        assert_eq!(traces(log, "MARK")[0][0].file, "app/user.rb");
        let log = "MARK\nrack (2.2.6) lib/rack.rb:5:in `call'\n";
        assert_eq!(traces(log, "MARK")[0][0].file, "/gems/rack/lib/rack.rb");
    }

    #[test]
    fn only_the_trace_of_the_marked_error_counts() {
        let log = "Error: other\n    at f (/app/other.js:1:1)\n  ↳ app/a.rb:51:in `find'\nError: MARK\n  ↳ app/a.rb:51:in `find'\n    at g (file:///My%20Shop/buy.mjs:2:1)\n    at async Promise.all (index 0)\n    at h (/app/shop.js:3:1)\nError: later\n    at f (/app/other.js:1:1)\n";
        let files: Vec<Vec<String>> = traces(log, "MARK")
            .into_iter()
            .map(|trace| trace.into_iter().map(|frame| frame.file).collect())
            .collect();
        assert_eq!(files, [["/My Shop/buy.mjs", "/app/shop.js"]]);
    }

    #[test]
    fn a_logged_trace_is_no_crash() {
        for output in [
            format!("{PYTHON}sold out\n"),
            format!("ERROR:root:the sale failed\n{PYTHON}"),
            NODE.replace("Node.js v20.1.0", ""),
            format!("{RUBY}sold out\n"),
            "sold out".to_owned(),
        ] {
            assert_eq!(uncaught_exception("", &output), None, "{output}");
        }
    }
}
