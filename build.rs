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
        println!("cargo::rerun-if-changed=.git/HEAD");
        println!("cargo::rerun-if-changed=.git/refs/heads");
        git_revision()
    });
    let revision = revision.unwrap_or_else(|| "unknown".to_owned());
    println!("cargo::rustc-env=LOCKLAB_REVISION={revision}");
}

fn git_revision() -> Option<String> {
    let output = Command::new("git").args(["rev-parse", "--short=12", "HEAD"]).output().ok()?;
    let text = String::from_utf8(output.stdout).ok()?;
    let revision = text.trim();
    (output.status.success() && !revision.is_empty()).then(|| revision.to_owned())
}
