//! The workers that `--example` prints.

use std::{fs, path::Path, process::Command};

use crate::support::{
    binary::{self, text},
    check_command::{ROOT, assert_no_mistakes, example},
};

fn source(language: &str) -> String {
    let output = binary::run(&["check", "--example", language]);
    assert!(output.status.success(), "{}", text(&output.stderr));
    text(&output.stdout)
}

fn run(command: &mut Command) {
    let output = command.output().unwrap();
    assert!(output.status.success(), "{command:?}: {}", text(&output.stderr));
}

/// The command line that runs a worker in a folder.
fn in_folder(folder: &Path, worker: &str) -> Vec<String> {
    let script = format!("cd \"$0\" && exec {worker}");
    vec!["sh".to_owned(), "-c".to_owned(), script, folder.display().to_string()]
}

macro_rules! scripts {
    ($($test:ident: $language:literal,)*) => {$(
        #[tokio::test]
        #[ignore = "slow"]
        async fn $test() {
            let folder = tempfile::tempdir().unwrap();
            assert_no_mistakes(&example($language, &folder)).await;
        }
    )*};
}

scripts! {
    the_shell_example_passes: "sh",
    the_php_example_passes: "php",
    the_python_example_passes: "python",
    exhaustive_the_node_example_passes: "node",
}

/// The application's cached config names a closed port as its Redis.
#[tokio::test]
#[ignore = "slow"]
async fn the_laravel_example_passes_with_a_cached_config() {
    let folder = tempfile::tempdir().unwrap();
    // A copy, because Laravel writes to bootstrap/cache.
    let app = format!("{ROOT}/tests/check/laravel-app/.");
    run(Command::new("cp").args(["-R", &app]).arg(folder.path()));
    fs::write(folder.path().join("laravel.php"), source("laravel")).unwrap();
    assert_no_mistakes(&in_folder(folder.path(), "php laravel.php")).await;
}

#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_the_ruby_example_passes() {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("worker.rb"), source("ruby")).unwrap();
    assert_no_mistakes(&in_folder(folder.path(), "ruby worker.rb")).await;
}

/// Debian 12 has go-redis 5, which has another import path and takes no contexts.
#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_the_go_example_passes() {
    let folder = tempfile::tempdir().unwrap();
    let source = source("go")
        .replace("github.com/redis/go-redis/v9", "gopkg.in/redis.v5")
        .replace("ctx :=", "_ =")
        .replace("(ctx, ", "(");
    fs::write(folder.path().join("worker.go"), source).unwrap();
    run(Command::new("go")
        .args(["build", "worker.go"])
        .envs([("GO111MODULE", "off"), ("GOPATH", "/usr/share/gocode")])
        .current_dir(folder.path()));
    assert_no_mistakes(&in_folder(folder.path(), "./worker")).await;
}

#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_the_java_example_passes() {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("Worker.java"), source("java")).unwrap();
    run(Command::new("javac").arg("Worker.java").current_dir(folder.path()));
    assert_no_mistakes(&in_folder(folder.path(), "java Worker")).await;
}
