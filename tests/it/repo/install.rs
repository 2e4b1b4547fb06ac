//! What the scripts of `make` do when a program is missing.

use std::{env, fs, os::unix::fs::PermissionsExt, process::Output};

use crate::support::{
    binary::{self, text},
    repository::root,
};

/// Runs `scripts/need`. `apt-get` prints `error` and fails the first time that it is to install
/// something, and also fails to update.
fn need(error: &str) -> Output {
    let folder = tempfile::tempdir().unwrap();
    let apt = format!(
        "[ -e \"$0.failed\" ] && [ \"$1\" = install ] && exit; touch \"$0.failed\"; echo '{error}' >&2; exit 100"
    );
    for (name, script) in [("apt-get", apt.as_str()), ("sudo", "exec \"$@\"")] {
        let source = folder.path().join("source");
        fs::write(&source, format!("#!/bin/sh\n{script}\n")).unwrap();
        fs::set_permissions(&source, fs::Permissions::from_mode(0o755)).unwrap();
        // A script that this process has written may still be open in a concurrent fork.
        let mut copy = binary::command_of("cp", &[]);
        assert!(copy.args([source, folder.path().join(name)]).status().unwrap().success());
    }
    let mut command =
        binary::command_of(root().join("scripts/need").to_str().unwrap(), &["-", "package"]);
    command.env("PATH", format!("{}:{}", folder.path().display(), env::var("PATH").unwrap()));
    command.output().unwrap()
}

#[test]
fn an_install_waits_for_the_lock_of_another_apt_get() {
    let output = need("E: Could not get lock /var/lib/dpkg/lock-frontend. It is held by process 1");
    assert!(output.status.success(), "{output:?}");
    assert!(text(&output.stdout).contains("waiting for another apt-get"), "{output:?}");
}

#[test]
fn another_error_ends_the_install_with_its_message() {
    let output = need("E: Unable to locate package");
    assert!(
        !output.status.success() && text(&output.stderr).contains("Unable to locate"),
        "{output:?}"
    );
}

#[test]
fn dashboards_without_docker_point_to_the_live_page() {
    let mut command = binary::command_of(root().join("scripts/dashboards").to_str().unwrap(), &[]);
    command.env("DOCKER_HOST", "tcp://127.0.0.1:1").env("LOCKLAB_LISTEN", "0.0.0.0:8090");
    let output = command.output().unwrap();
    assert!(!output.status.success(), "{output:?}");
    assert!(text(&output.stderr).ends_with("http://127.0.0.1:8090/live\n"), "{output:?}");
}
