//! Reads the files of this repository.

use std::{
    fs,
    path::{Path, PathBuf},
};

use serde_json::Value;

/// The root of the repository. A test runs in the folder of its own package.
pub const ROOT: &str = env!("REPOSITORY");
/// The interpreter that has the packages which `make` installs.
pub const PYTHON: &str = concat!(env!("REPOSITORY"), "/.venv/bin/python");

pub fn root() -> &'static Path {
    Path::new(ROOT)
}

/// A file of the project, by its path from the root.
pub fn read(path: &str) -> String {
    fs::read_to_string(root().join(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
}

/// The pages of the lab's manual and of the checkers', by their path from the root.
pub fn manual_pages() -> Vec<(String, String)> {
    [files("docs", "md"), files("checkers/docs", "md")].concat()
}

/// Every file below a folder with that extension, by its path from the root.
pub fn files(folder: &str, extension: &str) -> Vec<(String, String)> {
    let mut folders = vec![root().join(folder)];
    let mut files = Vec::new();
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(folder).unwrap() {
            let path: PathBuf = entry.unwrap().path();
            if path.is_dir() {
                folders.push(path);
            } else if path.extension().is_some_and(|it| it == extension) {
                let name = path.strip_prefix(root()).unwrap().to_str().unwrap().to_owned();
                files.push((name, fs::read_to_string(path).unwrap()));
            }
        }
    }
    assert!(!files.is_empty(), "no {extension} files in {folder}");
    files
}

/// The Rust files of the packages that the program is made of, with their tests.
pub fn package_files() -> Vec<(String, String)> {
    [files("crates", "rs"), files("checkers/check", "rs")].concat()
}

/// The first code block in this language after a heading of a document.
pub fn code_block(path: &str, heading: &str, language: &str) -> String {
    let document = read(path);
    let (_, section) = document.split_once(&format!("# {heading}\n")).expect(heading);
    let (_, block) = section.split_once(&format!("```{language}\n")).expect(language);
    block.split_once("```").unwrap().0.to_owned()
}

/// A YAML file of the project.
pub fn yaml(path: &str) -> Value {
    yaml_serde::from_str(&read(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
}

/// Every rule of Prometheus, recording and alerting, in order.
pub fn rules() -> Vec<Value> {
    let mut rules = Vec::new();
    for (path, _) in files("prometheus/rules", "yml") {
        for group in yaml(&path)["groups"].as_array().unwrap() {
            rules.extend(group["rules"].as_array().unwrap().iter().cloned());
        }
    }
    rules
}

/// The targets that `make` has a rule for.
#[must_use]
pub fn make_targets() -> Vec<String> {
    let mut make = std::process::Command::new("make");
    make.args(["--print-data-base", "--question", "--no-builtin-rules", "help"]);
    let output = make.current_dir(root()).env_remove("MAKEFLAGS").output().unwrap();
    let database = String::from_utf8_lossy(&output.stdout);
    let is_name = |name: &&str| name.bytes().all(|it| it.is_ascii_lowercase() || it == b'-');
    let target = |entry: &str| {
        let rule = entry.lines().rfind(|line| line.starts_with(char::is_lowercase))?;
        let (name, prerequisites) = rule.split_once(':').filter(|(name, _)| is_name(name))?;
        // `.PHONY` alone makes an entry too.
        (!prerequisites.is_empty() || entry.contains("\n\t")).then(|| name.to_owned())
    };
    database.split("\n\n").filter_map(target).collect()
}
