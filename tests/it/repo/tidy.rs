//! Checks on the repository: no import cycles, and documents that match the code.

mod imports;

use std::{
    collections::{BTreeMap, BTreeSet},
    path::Path,
};

use locklab_shop::{metrics::exporter, registry::Definition};

use self::imports::{find_cycle, imports};
use crate::support::repository::{files, manual_pages, package_files, read, root};

/// The sources of all packages of the program.
fn sources() -> Vec<(String, String)> {
    let packages = package_files().into_iter().filter(|(name, _)| name.contains("/src/"));
    files("src", "rs").into_iter().chain(packages).collect()
}

/// Beside clap, which reads a variable for each flag, and what passes some on to embedded servers or
/// to the application under test.
#[test]
fn only_allowed_files_read_the_environment() {
    for (name, text) in sources() {
        let readers = [
            "crates/cli/src/environment.rs",
            "crates/cli/src/inherited.rs",
            "crates/cli/src/system_cas.rs",
            "crates/embedded/src/clean_env.rs",
            // A client must honour libpq's variables.
            "crates/locks/src/clients/sql/connection_url.rs",
            "crates/locks/src/clients/sql/password_file.rs",
            "checkers/check/src/app/project/server_url.rs",
            // Whether to isolate or to ask, and which secrets to mask.
            "src/checkers/isolation.rs",
            "checkers/check/src/engine/isolation/settings.rs",
            "checkers/check/src/engine/secrets/variables.rs",
            "checkers/check/src/app/testbed/environment.rs",
            // Compiled only for tests.
            "checkers/check/src/app/reference.rs",
        ];
        let code = text.lines().filter(|line| !line.trim_start().starts_with("//"));
        let reads = code.into_iter().any(|line| line.contains("env::var"));
        assert_eq!(reads, readers.contains(&&*name), "{name} reads the environment");
    }
}

/// Cargo sees to it between packages, and this test within each.
#[test]
fn no_import_cycles() {
    assert_eq!(find_cycle(&imports(&sources())), None, "these files import each other");
}

/// The packages of this workspace that a package imports, directly or not.
fn packages_below(folder: &str) -> BTreeSet<String> {
    let manifest = read(&format!("{folder}/Cargo.toml"));
    let (_, dependencies) = manifest.split_once("\n[dependencies]\n").unwrap_or_default();
    let lines = dependencies.lines().take_while(|line| !line.starts_with("[dev-"));
    let names = lines.filter_map(|line| line.strip_prefix("locklab-")?.split(['.', ' ']).next());
    let with_its_own = |name: &str| {
        let root = if name == "check" { "checkers" } else { "crates" };
        packages_below(&format!("{root}/{name}")).into_iter().chain([name.to_owned()])
    };
    names.flat_map(with_its_own).collect()
}

/// So a change to a lock compiles no checker, and a change to a checker no code of the lab.
#[test]
fn packages_import_what_their_table_lists() {
    let page = read("crates/README.md");
    let (_, table) = page.split_once("| package | responsibility | imports |\n").unwrap();
    let rows = Vec::from_iter(table.lines().skip(1).take_while(|row| !row.is_empty()));
    let mut below = BTreeMap::<&str, BTreeSet<String>>::new();
    for row in rows.into_iter().rev() {
        let folder = row.split('`').nth(1).unwrap().trim_end_matches('/');
        let listed = row.rsplit('|').nth(1).unwrap().split('`').skip(1).step_by(2);
        let allowed: BTreeSet<_> =
            listed.flat_map(|it| below[it].iter().cloned().chain([it.to_owned()])).collect();
        assert_eq!(packages_below(if folder == "src" { "." } else { folder }), allowed, "{folder}");
        below.insert(folder.rsplit('/').next().unwrap(), allowed);
    }
    assert!(!below["check"].contains("locks") && !below["server"].contains("check"));
    assert!(!below["api"].contains("cli"));
}

#[test]
fn imports_between_the_folders_of_check_app_run_downward() {
    // Each side from the bottom up. A folder imports only those before it on one of its sides.
    let sides =
        [["proxy", "testbed", "run"].as_slice(), &["judge", "diagnosis", "results", "report"]];
    let sides = sides.map(|side| {
        [&["model", "waits", "project"], side, &["recording", "search", "stages", "reference"]]
            .concat()
    });
    let folder = |file: &str| {
        Some(file.strip_prefix("checkers/check/src/app/")?.split(['/', '.']).next()?.to_owned())
    };
    let mut checked = 0;
    for (file, imported) in imports::imports(&sources()) {
        let Some(own) = folder(&file) else { continue };
        for other in imported.iter().filter_map(|file| folder(file)) {
            let is_below =
                |side: &Vec<&str>| side.iter().skip_while(|it| **it != other).any(|it| *it == own);
            assert!(sides.iter().any(is_below), "{file} must not import from {other}");
            checked += 1;
        }
    }
    assert!(checked > 100, "only {checked} imports were found");
}

/// What two test files share belongs in `support`, which has no tests itself.
#[test]
fn no_test_file_imports_another() {
    ["tests/it", "checkers/tests", "tests/interface"].into_iter().for_each(assert_independent);
}

fn assert_independent(folder: &str) {
    let as_source = |(name, text): (String, String)| {
        (name.replace(folder, "src").replace("/mod.rs", ".rs"), text)
    };
    let modules: Vec<_> = files(folder, "rs").into_iter().map(as_source).collect();
    let is_test = |line: &str| line == "#[test]" || line.starts_with("#[tokio::test");
    let with_tests = modules.iter().filter(|(_, text)| text.lines().any(is_test));
    let imports = imports(&modules);
    for (name, _) in with_tests {
        assert!(!name.starts_with("src/support/"), "{name} has tests");
        let importer = imports.iter().find(|(_, imported)| imported.contains(name));
        assert_eq!(importer.map(|(file, _)| file), None, "this file imports {name}");
    }
}

/// The control: a circle is seen.
#[test]
fn import_cycle_is_detected() {
    // What is there already takes seconds to read, and has none.
    let mut sources: Vec<(String, String)> =
        sources().into_iter().map(|(file, _)| (file, String::new())).collect();
    let mut add = |file: &str, text: &str| {
        let (_, source) = sources.iter_mut().find(|(name, _)| name == file).unwrap();
        source.push_str(text);
    };
    add("crates/shop/src/audit/leases.rs", "use super::sales;");
    add("crates/shop/src/audit/sales.rs", "use crate::audit::{leases::{self}};");
    assert!(find_cycle(&imports(&sources)).is_some_and(|files| files.len() > 1));
}

/// The image is built from a copy of this folder that lacks what `.dockerignore` names.
#[test]
fn image_contains_the_embedded_files() {
    let ignored = read(".dockerignore");
    for (name, text) in sources() {
        for path in text.split("include_str!(\"").skip(1).filter_map(|it| it.split('"').next()) {
            let folder = Path::new(&name).parent().unwrap();
            let file = root().join(folder).join(path).canonicalize().unwrap();
            let top = file.strip_prefix(root().canonicalize().unwrap()).unwrap();
            let top = top.components().next().unwrap().as_os_str().to_str().unwrap();
            assert!(!ignored.lines().any(|line| line == top), "{name} embeds {path}");
        }
    }
}

/// Every strategy's file, or that of its algorithm, begins with the same headings.
#[test]
fn strategies_document_their_guarantees() {
    for strategy in Definition::all() {
        let file = strategy.name.replace('-', "_");
        let folders = ["shop/src/strategies", "shop/src/lock_free", "locks/src/lock"];
        let paths = folders.map(|folder| root().join(format!("crates/{folder}/{file}.rs")));
        assert!(paths[0].exists(), "{} needs its own file", strategy.name);
        let text: String = paths.iter().filter_map(|it| std::fs::read_to_string(it).ok()).collect();
        for heading in [
            "Algorithm",
            "Guarantees",
            "Does not guarantee",
            "Clock",
            "Cancellation",
            "Commands sent",
        ] {
            assert!(text.contains(&format!("//! - {heading}: ")), "{}: {heading}", strategy.name);
        }
    }
}

/// Metric names follow the conventions that promtool does not check.
#[test]
fn metric_names_follow_conventions() {
    for definition in exporter::definitions() {
        let name = definition.name;
        let prefixes = ["locklab_", "http_server_", "process_", "tokio_"];
        assert!(prefixes.iter().any(|prefix| name.starts_with(prefix)), "{name}");
        assert!(definition.help.ends_with('.'), "{name}: help is a sentence");
    }
}

/// The server embeds the pages that the index lists.
#[test]
fn the_index_lists_every_page() {
    for (path, page) in manual_pages() {
        let (folder, name) = path.rsplit_once('/').unwrap();
        let index = read(&format!("{folder}/README.md"));
        let title = page.lines().next().unwrap().strip_prefix("# ").unwrap();
        let row = format!("\n| [{title}]({name}) | ");
        assert!(name == "README.md" || index.contains(&row), "{folder}/README.md lacks {row}");
    }
}

/// Links between documents lead to a page and a heading that exist.
#[test]
fn links_resolve() {
    let anchors = |path: &str| -> Vec<String> {
        let text = read(path);
        let headings = text.lines().filter(|line| line.starts_with('#'));
        let anchor = |heading: &str| {
            let title = heading.trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
            title.chars().filter(|it| it.is_alphanumeric() || "-_".contains(*it)).collect()
        };
        headings.map(anchor).collect()
    };
    let pages = manual_pages().into_iter().map(|(path, _)| path);
    let others = [
        "README.md",
        "CHANGELOG.md",
        "CONTRIBUTING.md",
        "crates/README.md",
        "checkers/README.md",
        "checkers/check/README.md",
        "tests/README.md",
        "SECURITY.md",
        "load-tests/README.md",
    ];
    for page in pages.chain(others.map(str::to_owned)) {
        let folder = Path::new(&page).parent().unwrap();
        for link in read(&page).split("](").skip(1).filter_map(|rest| rest.split(')').next()) {
            if link.contains("://") {
                continue;
            }
            let (path, anchor) = link.split_once('#').unwrap_or((link, ""));
            let path = if path.is_empty() { page.clone().into() } else { folder.join(path) };
            assert!(root().join(&path).exists(), "{page} links to {link}");
            if !anchor.is_empty() {
                let anchors = anchors(path.to_str().unwrap());
                assert!(anchors.iter().any(|it| it == anchor), "{page}: {link}, of {anchors:?}");
            }
        }
    }
}

/// A heading's id is made from its text, so a style for another page's element could match it.
#[test]
fn no_style_selects_a_heading_of_the_manual() {
    let styles = files("crates/server/src/http/ui", "css");
    for (page, text) in manual_pages() {
        for heading in text.lines().filter(|line| line.starts_with("##")) {
            let id = heading.trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
            let rule = format!("#{id} {{");
            for (sheet, style) in &styles {
                let is_styled = style.lines().any(|line| line.trim_start().starts_with(&rule));
                assert!(!is_styled, "{sheet} styles `{heading}` of {page}: add the element's name");
            }
        }
    }
}

/// What documents mention is there.
#[test]
fn documents_name_real_files() {
    for document in [
        "README.md",
        "CONTRIBUTING.md",
        "crates/README.md",
        "checkers/README.md",
        "checkers/check/README.md",
        "tests/README.md",
        "docs/alerts.md",
        "docs/architecture.md",
        "docs/choosing.md",
        "docs/experiments.md",
        "docs/glossary.md",
        "docs/http.md",
        "docs/metrics.md",
        "docs/watching.md",
        "load-tests/README.md",
    ] {
        // A link is relative to its document, and `links_resolve` follows it.
        let text = read(document).replace("](", "](./");
        for word in text.split(|c: char| c.is_whitespace() || "`()[],;|'\"<#".contains(c)) {
            let word = word.trim_end_matches(['.', ':']);
            let is_path = [
                "src/",
                "checkers/",
                "crates/",
                "tests/",
                "load-tests/",
                "grafana/",
                "prometheus/",
                "docs/",
                "benches/",
            ];
            if is_path.iter().any(|folder| word.starts_with(folder)) && !word.contains('*') {
                assert!(root().join(word).exists(), "{document} names {word}");
            }
        }
    }
}
