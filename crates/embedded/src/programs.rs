//! Finds the programs of embedded servers, and their versions. `PATH` is searched first and in its
//! order, as a shell does; the directories of distribution packages are fallbacks.

use std::{
    collections::BTreeMap,
    path::{self, PathBuf},
    process::Stdio,
};

use parking_lot::Mutex;

use super::{account::Account, clean_env};

/// Where Debian installs some servers. Only root has it in `PATH`.
pub(super) const SBIN: &str = "/usr/sbin";

/// The text that precedes the version number in a server's output, and the product it identifies.
const PRODUCTS: [(&str, &str); 7] = [
    ("Redis server v=", "Redis"),
    ("Valkey server v=", "Valkey"),
    // Valkey 7.2 prints no product name.
    ("Server v=", "Valkey"),
    ("etcd Version: ", "etcd"),
    ("Zookeeper version: ", "ZooKeeper"),
    ("(PostgreSQL) ", "PostgreSQL"),
    (" Ver ", "MySQL"),
];

/// An installed program that runs.
#[derive(Debug)]
pub(super) struct Program {
    pub(super) name: &'static str,
    /// Absolute, because servers start in another directory.
    pub(super) path: String,
}

/// The programs with one of these names: those in `PATH` first, then those in `fallbacks`. The
/// order of `names` only decides within a directory.
pub(super) fn search(
    names: &[&'static str],
    fallbacks: Vec<PathBuf>,
) -> impl Iterator<Item = Program> {
    clean_env::search_path().into_iter().chain(fallbacks).flat_map(move |directory| {
        names.iter().filter_map(move |&name| {
            let path = path::absolute(directory.join(name)).ok().filter(|path| path.is_file())?;
            let path = path.display().to_string();
            is_installed(&path).then_some(Program { name, path })
        })
    })
}

/// The first program that `account` may execute: root's `PATH` can lead into a home directory that
/// the server's user cannot enter. If there is none, the first program, whose start then fails with
/// the cause.
pub(super) fn first_executable(
    mut programs: impl Iterator<Item = Program>,
    account: &Account,
) -> Option<Program> {
    let first = programs.next()?;
    let Account::System(user) = account else { return Some(first) };
    let is_executable = |program: &Program| {
        // Through a shell, because setpriv itself still has root's capabilities.
        let shell = ["sh", "-c", r#"exec "$0" "$@""#, &program.path].map(str::to_owned);
        version_output([account.run_as_prefix(), shell.to_vec()].concat()).is_some()
    };
    if is_executable(&first) {
        return Some(first);
    }
    let Some(other) = programs.find(is_executable) else { return Some(first) };
    tracing::warn!(
        target: "locklab::configuration",
        "the user {} cannot execute {}, so Locklab starts {} instead. To use the first program, \
         install it in a directory that this user can read. Alternatively, do not run locklab as \
         root",
        user.name,
        first.path,
        other.path
    );
    Some(other)
}

/// Whether a program runs, by its path or its name in `PATH`.
pub(super) fn is_installed(program: &str) -> bool {
    version_output(vec![program.to_owned()]).is_some()
}

/// The product and version of a server program, such as `PostgreSQL 18.1`.
pub(super) fn version(program: &str) -> Option<String> {
    parse_version(&version_output(vec![program.to_owned()])?)
}

/// The product and version in a server's output.
pub(super) fn parse_version(output: &str) -> Option<String> {
    PRODUCTS.into_iter().find_map(|(marker, product)| {
        let (_, rest) = output.split_once(marker)?;
        let number = rest.split(|c: char| !c.is_ascii_digit() && c != '.').next()?;
        let product = if rest.contains("-MariaDB") { "MariaDB" } else { product };
        (!number.is_empty()).then(|| format!("{product} {number}"))
    })
}

/// What a command prints for `--version`, if it succeeds. Cached: this takes as long as starting a
/// Redis, and some scenarios start twenty.
fn version_output(command: Vec<String>) -> Option<String> {
    static CACHE: Mutex<BTreeMap<Vec<String>, String>> = Mutex::new(BTreeMap::new());
    if let Some(output) = CACHE.lock().get(&command) {
        return Some(output.clone());
    }
    let (program, arguments) = command.split_first()?;
    let mut process = clean_env::command(program);
    process.args(arguments).arg("--version").stdin(Stdio::null()).stderr(Stdio::null());
    let output = process.output().ok().filter(|output| output.status.success())?;
    let output = String::from_utf8_lossy(&output.stdout).into_owned();
    CACHE.lock().insert(command, output.clone());
    Some(output)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn versions_are_parsed_for_every_product() {
        for (output, version) in [
            ("Redis server v=7.0.15 sha=00000000:0 bits=64", "Redis 7.0.15"),
            ("Valkey server v=9.1.0 sha=30d80890:0", "Valkey 9.1.0"),
            ("etcd Version: 3.5.30\nGo Version: go1.26.4\n", "etcd 3.5.30"),
            ("Zookeeper version: 3.8.0-${mvngit.commit.id}, built on", "ZooKeeper 3.8.0"),
            ("postgres (PostgreSQL) 15.18 (Debian 15.18-0+deb12u1)", "PostgreSQL 15.18"),
            ("/opt/bin/mysqld  Ver 9.6.0 for Linux on x86_64", "MySQL 9.6.0"),
            ("mysqld  Ver 10.11.19-MariaDB-0+deb12u1 for debian", "MariaDB 10.11.19"),
        ] {
            assert_eq!(parse_version(output).as_deref(), Some(version));
        }
        assert_eq!(parse_version("true (GNU coreutils) 9.1"), None);
    }
}
