//! Gives the fixtures the root of the repository, as a path without `..`.

use std::path::Path;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    if let Some(root) = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2) {
        println!("cargo::rustc-env=REPOSITORY={}", root.display());
    }
}
