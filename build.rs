//! Records the commit for `locklab_build_info`, and lists the manual's images for embedding.

use std::{error::Error, fs, path::Path, process::Command};

fn main() -> Result<(), Box<dyn Error>> {
    record_revision();
    list_images()
}

/// Writes `images.rs`: a slice with the name and content of each image in `docs/images`.
fn list_images() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed=docs/images");
    let mut entries = Vec::new();
    for file in fs::read_dir("docs/images")? {
        let name = file?.file_name().to_string_lossy().into_owned();
        if name.ends_with(".svg") || name.ends_with(".png") {
            let path =
                format!("concat!(env!(\"CARGO_MANIFEST_DIR\"), \"/docs/images/\", {name:?})");
            entries.push(format!("({name:?}, include_bytes!({path})),\n"));
        }
    }
    // Sorted, for reproducible builds.
    entries.sort();
    let out = Path::new(&std::env::var("OUT_DIR")?).join("images.rs");
    Ok(fs::write(out, format!("&[\n{}]\n", entries.concat()))?)
}

fn record_revision() {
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
