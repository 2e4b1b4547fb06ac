//! Lists the manual's images for embedding. `docs` is a link, so that `cargo package` includes it.

use std::{error::Error, fs, path::Path};

/// Writes `images.rs`: a slice with the name and content of each image in `docs/images`.
fn main() -> Result<(), Box<dyn Error>> {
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
