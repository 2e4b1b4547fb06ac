//! The table of libraries in `docs/check.md` is what `locklab check` finds. `make docs` writes it.

use std::{env, fs, process::Command};

use crate::support::{
    binary::text,
    check_command::{MISTAKES, PYTHON, ROOT, SHORT_PATIENCE, example, results, with_verdicts},
};

const LIMITS: &str = "lost-reply,slow,blip,cut,pause,late-write,restart,failover";
const HEAD: &str = "| library | version | mistakes | blocked after a crash | withstands |\n\
                    |---|---|---|---|---|\n";

/// The installed version of a Debian, PyPI or npm package.
fn version(registry: &str, package: &str) -> String {
    let python = format!("import importlib.metadata as m; print(m.version('{package}'))");
    let manifest = format!("{ROOT}/.venv/node/node_modules/{package}/package.json");
    let node = format!("require('{manifest}').version");
    let (program, arguments) = match registry {
        "debian" => ("dpkg-query", vec!["-Wf", "${source:Upstream-Version}", package]),
        "pypi" => (PYTHON, vec!["-c", &python]),
        _ => ("node", vec!["-p", &node]),
    };
    let version = text(&Command::new(program).args(arguments).output().unwrap().stdout);
    version.trim().trim_start_matches('v').split('+').next().unwrap().to_owned()
}

/// The cells of a library's row that follow its version.
async fn measure(worker: &[String], trials: &str) -> String {
    let results = results(trials, &[], worker).await;
    let cell = |verdicts: &[&str], otherwise: &str| {
        let matching = with_verdicts(&results, verdicts);
        let matching = trials.split(',').filter(|trial| matching.iter().any(|it| it == trial));
        let matching: Vec<String> = matching.map(|trial| format!("`{trial}`")).collect();
        if matching.is_empty() { otherwise.to_owned() } else { matching.join(", ") }
    };
    // Rounded up, because a TTL is read a moment after it was set.
    let blocked = results["crash"]["blocks_for_ms"].as_u64();
    let blocked = blocked.map_or("forever".to_owned(), |ms| format!("{} s", ms.div_ceil(1_000)));
    let withstands = cell(&["holds", "fenced", "recovers", "released"], "none of the faults");
    format!("{} | {blocked} | {withstands} |", cell(&["fail"], "none found"))
}

#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_the_table_of_libraries_is_current() {
    let folder = tempfile::tempdir().unwrap();
    let worker = |program: &str, file: &str, arguments: &[&str]| {
        let command = [program, &format!("{ROOT}/tests/check/{file}")].map(str::to_owned);
        command.into_iter().chain(arguments.iter().map(|it| (*it).to_owned())).collect::<Vec<_>>()
    };
    let libraries = [
        ("Laravel", "debian", "php-illuminate-cache", worker("php", "laravel.php", &["2"])),
        ("Symfony Lock", "debian", "php-symfony-lock", worker("php", "symfony.php", &[])),
        ("redis-py", "pypi", "redis", example("python", &folder)),
        (
            "python-redis-lock",
            "pypi",
            "python-redis-lock",
            worker(PYTHON, "redis_lock_worker.py", &[]),
        ),
        ("redlock (npm)", "npm", "redlock", worker("node", "redlock.cjs", &[])),
        ("redis-semaphore", "npm", "redis-semaphore", worker("node", "redis-semaphore.cjs", &[])),
    ];
    let trials = format!("{MISTAKES},{LIMITS}");
    let mut measured = Vec::new();
    for (.., worker) in &libraries {
        measured.push(measure(worker, &trials).await);
    }

    let path = format!("{ROOT}/docs/check.md");
    let page = fs::read_to_string(&path).unwrap();
    let (before, rest) = page.split_once(HEAD).unwrap();
    let (table, after) = rest.split_once("\n\n").unwrap();
    if env::var_os("LOCKLAB_DOCS").is_some() {
        let rows = libraries.iter().zip(&measured).map(|((name, registry, package, _), cells)| {
            format!("| {name} | {} | {cells}\n", version(registry, package))
        });
        return fs::write(path, format!("{before}{HEAD}{}\n{after}", rows.collect::<String>()))
            .unwrap();
    }
    // Versions are not compared: they differ between releases of Debian.
    let documented: Vec<&str> =
        table.lines().filter_map(|row| row.splitn(3, " | ").nth(2)).collect();
    assert_eq!(documented, measured, "run `make docs`");
}

#[tokio::test]
#[ignore = "slow"]
async fn laravel_without_seconds_never_expires() {
    let worker = ["php", &format!("{ROOT}/tests/check/laravel.php"), "0"].map(str::to_owned);
    let results = results("crash", &[SHORT_PATIENCE], &worker).await;
    assert_eq!(with_verdicts(&results, &["fail"]), ["crash"], "{results:#?}");
}

/// These libraries keep helper keys, refuse by error, count holders, or set no TTL.
#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_libraries_with_unusual_protocols_can_be_checked() {
    for (library, mistakes) in [
        ("aioredlock", &[][..]),
        ("tooz", &[]),
        ("dramatiq", &["late-release"]),
        ("huey", &["crash"]),
    ] {
        let worker =
            [PYTHON, &format!("{ROOT}/tests/check/libraries.py"), library].map(str::to_owned);
        // Without a TTL, no release can be late.
        let trials = if library == "huey" { "race,crash" } else { "race,crash,late-release" };
        let results = results(trials, &["--budget=30"], &worker).await;
        assert_eq!(with_verdicts(&results, &["fail"]), mistakes, "{library}: {results:#?}");
    }
}

#[test]
fn the_manual_shows_the_tested_example() {
    let example = text(&crate::support::binary::run(&["check", "--example", "python"]).stdout);
    let page = fs::read_to_string(format!("{ROOT}/docs/choosing.md")).unwrap();
    let (_, code) = page.split_once("```python\n").unwrap();
    let (code, _) = code.split_once("```").unwrap();
    for line in code.lines().filter(|line| line.trim() != "work()") {
        assert!(example.lines().any(|it| it.starts_with(line)), "{line}");
    }
}
