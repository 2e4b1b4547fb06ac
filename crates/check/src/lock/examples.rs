//! The workers that `locklab check --example` prints.

use crate::lock::quota::Rate;

/// Correct workers: the name of each language, and the source code.
pub const EXAMPLES: [(&str, &str); 4] = [
    ("php", include_str!("../../workers/worker.php")),
    ("python", include_str!("../../workers/worker.py")),
    ("node", include_str!("../../workers/worker.js")),
    ("sh", include_str!("../../workers/worker.sh")),
];

/// Further examples, which have no place in the public array.
const MORE_EXAMPLES: [(&str, &str); 4] = [
    ("laravel", include_str!("../../workers/laravel.php")),
    ("ruby", include_str!("../../workers/worker.rb")),
    ("go", include_str!("../../workers/worker.go")),
    ("java", include_str!("../../workers/Worker.java")),
];

/// Correct semaphores with three permits: the name of each language, and the source code.
pub const SEMAPHORE_EXAMPLES: &[(&str, &str)] = &[
    ("php", include_str!("../../workers/semaphore.php")),
    ("python", include_str!("../../workers/semaphore.py")),
    ("node", include_str!("../../workers/semaphore.js")),
    ("sh", include_str!("../../workers/semaphore.sh")),
];

/// The lock in each language.
pub(crate) fn locks() -> impl Iterator<Item = (&'static str, &'static str)> {
    EXAMPLES.into_iter().chain(MORE_EXAMPLES)
}

/// A rate limiter with this rate. The error names the languages that have one.
pub(crate) fn limiter(language: &str, rate: Rate) -> Result<String, String> {
    let source = match language {
        "python" => include_str!("../../workers/limiter.py"),
        "node" => include_str!("../../workers/limiter.js"),
        _ => {
            return Err(format!(
                "there is no rate limiter example for {language}. With --rate, choose python or \
                 node. Their Lua script works with any Redis client"
            ));
        }
    };
    Ok(source
        .replace("--rate 3/2s", &format!("--rate {}", rate.flag()))
        .replace("LIMIT = 3", &format!("LIMIT = {}", rate.calls))
        .replace("WINDOW_MS = 2000", &format!("WINDOW_MS = {}", rate.window.as_millis())))
}

/// A semaphore with this many permits. The error names the languages that have one.
pub(crate) fn semaphore(language: &str, permits: u8) -> Result<String, String> {
    let Some((_, source)) = SEMAPHORE_EXAMPLES.iter().find(|(name, _)| *name == language) else {
        let names: Vec<&str> = SEMAPHORE_EXAMPLES.iter().map(|(name, _)| *name).collect();
        return Err(format!(
            "there is no semaphore example for {language}. With --holders, choose one of: {}. \
             Their Lua script works with any Redis client",
            names.join(", ")
        ));
    };
    let with_permits = |source: String, prefix: &str| {
        source.replace(&format!("{prefix}3"), &format!("{prefix}{permits}"))
    };
    Ok(["--holders ", "PERMITS = ", "PERMITS="]
        .into_iter()
        .fold((*source).to_owned(), with_permits))
}
