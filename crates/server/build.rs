//! Lists the manual's pages and images for embedding. `docs`, `checker-docs` and `load-tests.md` are
//! links, so that `cargo package` includes them.

use std::{error::Error, fmt::Write, fs, path::Path};

fn main() -> Result<(), Box<dyn Error>> {
    let out = std::env::var("OUT_DIR")?;
    let topics_file = Path::new(&out).join("topics.rs");
    let topics = topics("docs")? + &topics("checker-docs")?;
    fs::write(&topics_file, format!("topics! {{\n{topics}}}\n"))?;
    println!("cargo::rustc-env=TOPICS_FILE={}", topics_file.display());
    fs::write(Path::new(&out).join("images.rs"), images()?)?;
    Ok(())
}

/// The input of `topics!` for each section of a folder's index that lists served pages.
fn topics(folder: &str) -> Result<String, Box<dyn Error>> {
    println!("cargo::rerun-if-changed={folder}/README.md");
    let index = fs::read_to_string(format!("{folder}/README.md"))?;
    let mut topics = String::new();
    for section in index.split("\n## ").skip(1) {
        let topic = section.lines().next().unwrap_or_default();
        let mut pages = String::new();
        for (link, about) in section.lines().filter_map(index_row) {
            let (name, path) = match link {
                "../load-tests/README.md" => ("load-tests.md", "load-tests.md".to_owned()),
                _ if link.starts_with("../") => continue,
                _ => (link, format!("{folder}/{link}")),
            };
            let about = about.replace('`', "");
            writeln!(pages, "{name:?}: {about:?} = {path:?},")?;
        }
        if !pages.is_empty() {
            writeln!(topics, "{topic:?} {{\n{pages}}}")?;
        }
    }
    Ok(topics)
}

/// The link and the description of a row such as `| [Title](page.md) | Description. |`.
fn index_row(line: &str) -> Option<(&str, &str)> {
    let (_, rest) = line.strip_prefix("| [")?.split_once("](")?;
    rest.strip_suffix(" |")?.split_once(") | ")
}

/// A slice with the name and content of each image in `docs/images`.
fn images() -> Result<String, Box<dyn Error>> {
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
    Ok(format!("&[\n{}]\n", entries.concat()))
}
