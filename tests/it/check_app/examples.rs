//! The shops of `--example`, before and after their marked fix.

use std::fs;

use crate::support::{
    check_app_command::{check_app, report, run, shell, verdict},
    repository,
};

/// Replaces the line after the `FIX:` comment with the code in that comment.
fn fixed(source: &str) -> String {
    let (before, rest) = source.split_once(" FIX: ").unwrap();
    let [fix, _, after] = rest.splitn(3, '\n').collect::<Vec<_>>()[..] else { panic!("{rest}") };
    format!("{}{fix}\n{after}", before.trim_end_matches(['#', '/']))
}

/// Uses the installed packages instead of the example's own.
async fn assert_race_and_fix(framework: &str, file: &str, interpreter: &str, db: &str) {
    let folder = tempfile::tempdir().unwrap();
    let mut write = check_app(&format!("--example {framework}"));
    write.current_dir(&folder);
    assert_eq!(run(write).await.0, 0);
    let shop = folder.path().join(format!("{framework}-shop"));
    let check = |flags: &str| {
        let mut command = check_app(&format!(
            "--json --db {db} {flags} --setup '{interpreter} {file} setup' -- {interpreter} {file} buy"
        ));
        command.current_dir(&shop);
        report(command)
    };
    let (code, broken) = check("").await;
    assert_eq!((code, verdict(&broken)), (1, "race"), "{broken:#}");

    let source = fs::read_to_string(shop.join(file)).unwrap();
    fs::write(shop.join(file), fixed(&source)).unwrap();
    let replay = broken["parts"][1]["evidence"][0]["replay"].as_str().unwrap();
    for flags in [format!("--replay {replay}"), String::new()] {
        let (code, report) = check(&flags).await;
        assert_eq!((code, verdict(&report)), (0, "ok"), "{report:#}");
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_each_example_races_until_its_fix_is_applied() {
    for (framework, file, interpreter) in [
        ("django", "shop.py", "python"),
        ("rails", "shop.rb", "ruby"),
        ("laravel", "shop.php", "php"),
        ("node", "shop.js", "node"),
    ] {
        let on = |db| assert_race_and_fix(framework, file, interpreter, db);
        tokio::join!(on("postgres"), on("mysql"));
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_two_commands_lead_from_the_readme_to_a_verdict() {
    let readme = repository::read("README.md");
    let first = readme.lines().find(|line| line.contains("check-app --example")).unwrap();
    let first = first.trim_start_matches("target/release/").split('#').next().unwrap();
    let mut command = shell(&format!("eval \"$({first} | grep '^  ')\""));
    let folder = tempfile::tempdir().unwrap();
    // pip needs its configuration.
    let is_own = |name: &str| name == "PATH" || name.starts_with("LOCKLAB_");
    command.envs(std::env::vars().filter(|(name, _)| !is_own(name))).current_dir(&folder);
    let (code, output) = run(command).await;
    assert!(code == 1 && output.contains("Found a race."), "{output}");
}

#[tokio::test]
async fn an_existing_folder_is_left_unchanged() {
    let folder = tempfile::tempdir().unwrap();
    let write = || {
        let mut command = check_app("--example node");
        command.current_dir(&folder);
        run(command)
    };
    let (code, output) = write().await;
    assert!(code == 0 && output.contains("-- node shop.js buy"), "{output}");
    let shop = folder.path().join("node-shop/shop.js");
    fs::write(&shop, "edited").unwrap();
    let (code, output) = write().await;
    assert!(code == 64 && output.contains("node-shop already exists"), "{output}");
    assert_eq!(fs::read_to_string(shop).unwrap(), "edited");
}
