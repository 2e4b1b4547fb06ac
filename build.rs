//! Records the commit for `locklab_build_info`.

use std::{path::Path, process::Command};

fn main() {
    println!("cargo::rerun-if-env-changed=LOCKLAB_REVISION");
    let given = std::env::var("LOCKLAB_REVISION").ok().filter(|revision| !revision.is_empty());
    let revision = given.or_else(|| {
        // Builds for tests name no commit, or each commit would have everything built again.
        if std::env::var("PROFILE").is_ok_and(|profile| profile == "debug") {
            return None;
        }
        // A worktree keeps these elsewhere, and an archive has none. Cargo takes a missing file
        // for a changed one.
        for name in ["HEAD", "refs/heads"] {
            let path = git(&["rev-parse", "--git-path", name])?;
            if Path::new(&path).exists() {
                println!("cargo::rerun-if-changed={path}");
            }
        }
        git(&["rev-parse", "--short=12", "HEAD"])
    });
    let revision = revision.unwrap_or_else(|| "unknown".to_owned());
    println!("cargo::rustc-env=LOCKLAB_REVISION={revision}");
}

fn git(arguments: &[&str]) -> Option<String> {
    let output = Command::new("git").args(arguments).output().ok()?;
    let text = String::from_utf8(output.stdout).ok()?;
    let line = text.trim();
    (output.status.success() && !line.is_empty()).then(|| line.to_owned())
}
