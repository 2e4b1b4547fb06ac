//! Names the programs that a check needs and this system lacks, with the command that installs them.

use std::{env, ffi::OsStr, fs, path::Path};

use locklab_embedded::{clean_env, mysql, postgres, redis};

use crate::app::{
    model::statement::dialect::Dialect,
    project::{operation::Action, settings::Project},
};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Package {
    Postgres,
    Mysql,
    Redis,
}

/// A system's id in `/etc/os-release`, its install command, and its name for each [`Package`].
const SYSTEMS: [(&str, &str, [&str; 3]); 5] = [
    (
        "debian",
        "apt-get install",
        ["postgresql", "mariadb-server-core mariadb-client-core", "redis-server"],
    ),
    ("fedora", "dnf install", ["postgresql-server", "mariadb-server", "redis"]),
    ("alpine", "apk add", ["postgresql", "mariadb mariadb-client", "redis"]),
    ("arch", "pacman -S", ["postgresql", "mariadb", "valkey"]),
    ("macos", "brew install", ["postgresql", "mariadb", "redis"]),
];

/// If the database is not installed, a message that lists it with everything else that is missing.
pub(crate) fn missing(project: &Project) -> Option<String> {
    let (name, database) = match project.db.dialect() {
        Dialect::Postgres if !postgres::is_installed() => ("PostgreSQL", Package::Postgres),
        Dialect::Mysql if !mysql::is_installed() => ("MySQL or MariaDB", Package::Mysql),
        _ => return None,
    };
    let mut lines = vec![format!("{name}. Or pass a disposable server with --db-server URL")];
    let mut packages = vec![database];
    if redis::installed_version().is_none() {
        lines.push("Redis, which is needed only if your application uses it".to_owned());
        packages.push(Package::Redis);
    }
    let programs = project.operations().iter().filter_map(|it| match &it.action {
        Action::Program(words) => words.first(),
        Action::Script(_) | Action::Request(_) | Action::Recorded(_) => None,
    });
    let absent = programs.filter(|it| is_absent(it));
    lines.extend(absent.map(|it| format!("`{}`, which your command runs", it.display())));
    Some(format!("some programs are not installed:\n  {}\n{}", lines.join("\n  "), hint(&packages)))
}

/// The sentence that says how to install these servers on this system.
pub(crate) fn hint(packages: &[Package]) -> String {
    let release = fs::read_to_string("/etc/os-release");
    let release = release.unwrap_or_else(|_| format!("ID={}", env::consts::OS));
    match install_command(&release, packages) {
        Some(command) => format!("To install the servers, run `{command}`"),
        None => "Install the servers with your system's package manager".to_owned(),
    }
}

fn install_command(release: &str, packages: &[Package]) -> Option<String> {
    let values =
        release.lines().filter_map(|it| it.strip_prefix("ID=").or(it.strip_prefix("ID_LIKE=")));
    let mut ids = values.flat_map(|it| it.trim_matches(['"', '\'']).split(' '));
    let (_, command, names) = ids.find_map(|id| SYSTEMS.iter().find(|(it, ..)| *it == id))?;
    let names: Vec<&str> = packages.iter().map(|it| names[*it as usize]).collect();
    Some(format!("{command} {}", names.join(" ")))
}

/// A program with a path does not count, because the setup may build it.
fn is_absent(program: &OsStr) -> bool {
    Path::new(program).parent() == Some(Path::new(""))
        && !clean_env::search_path().iter().any(|folder| folder.join(program).is_file())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_derived_system_gets_the_command_of_its_parent() {
        let command = |release| install_command(release, &[Package::Postgres, Package::Redis]);
        let ubuntu = command("NAME=\"Ubuntu\"\nID=ubuntu\nID_LIKE=debian\n");
        assert_eq!(ubuntu.unwrap(), "apt-get install postgresql redis-server");
        let rocky = command("ID=\"rocky\"\nID_LIKE=\"rhel centos fedora\"\n");
        assert_eq!(rocky.unwrap(), "dnf install postgresql-server redis");
        assert_eq!(command("ID=nixos\n"), None);
    }
}
