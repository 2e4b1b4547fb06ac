//! What the scripts of `make` do when a program is missing.

use std::{
    env, fs,
    os::unix::fs::PermissionsExt,
    path::Path,
    process::{Command, Output},
};

use serde_json::Value;

use crate::support::{
    binary::{self, list, text},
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

/// Runs `scripts/dashboards` with a Docker that has this security option, and runs the shell
/// commands `up` to start containers. Prometheus reports this health of its target.
fn dashboards(security_option: &str, up: &str, health: &str) -> std::process::Output {
    let folder = tempfile::tempdir().unwrap();
    // In a copy, because the script writes the configuration of a Prometheus that may be running.
    let script = format!(
        r#"docker() {{ case $* in *SecurityOptions*) echo '[name={security_option}]' ;; *' up '*) {up} ;; esac; }}
        curl() {{ echo '"health":"{health}"'; }}
        sleep() {{ SECONDS=$((SECONDS + 30)); }}
        export -f docker curl sleep
        cp --parents scripts/dashboards prometheus.yml "$0" && bash "$0/scripts/dashboards""#
    );
    let mut shell = binary::command_of("bash", &["-c", &script]);
    shell.arg(folder.path()).current_dir(root()).output().unwrap()
}

#[test]
fn dashboards_show_the_error_of_docker() {
    let output = dashboards("seccomp", "echo 'pull access denied' >&2; return 1", "up");
    assert!(!output.status.success(), "{output:?}");
    let error = text(&output.stderr);
    assert!(error.starts_with("pull access denied") && !error.contains("port"), "{error}");
}

#[test]
fn dashboards_explain_rootless_docker_only_if_the_scrape_fails() {
    let scraped = dashboards("rootless", "true", "up");
    assert!(scraped.status.success() && scraped.stderr.is_empty(), "{scraped:?}");
    for (option, cause) in [("rootless", "Docker is rootless"), ("seccomp", "a remote Docker")] {
        let output = dashboards(option, "true", "down");
        assert!(!output.status.success(), "{output:?}");
        let error = text(&output.stderr);
        assert!(error.contains(cause) && error.contains("compose up"), "{error}");
    }
}

/// Where protoc is installed, a build would not notice that an update has outdated the saved set.
#[test]
#[ignore = "slow"]
fn the_etcd_client_builds_without_protoc() {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["metadata", "--locked", "--format-version=1", "--filter-platform=host-tuple"]);
    let metadata: Value = serde_json::from_slice(&cargo.output().unwrap().stdout).unwrap();
    let client = list(&metadata, "packages").iter().find(|it| it["name"] == "etcd-client").unwrap();
    let sources = Path::new(client["manifest_path"].as_str().unwrap()).parent().unwrap();
    let descriptors = tempfile::NamedTempFile::new().unwrap();
    // The real protoc rejects this command, which has no input file.
    let mut protoc = Command::new(root().join(".cargo/protoc"));
    protoc.arg("-o").arg(descriptors.path()).env("CARGO_PKG_NAME", "etcd-client");
    assert!(protoc.current_dir(sources).status().unwrap().success(), "see .cargo/protoc");
    assert!(text(&fs::read(descriptors).unwrap()).contains("LeaseGrantRequest"));
}

/// Runs `make` with these stand-ins in `PATH`, and without `apt-get` or Debian's folders.
fn make_without_apt(target: &str, programs: &str) -> Output {
    let folder = tempfile::tempdir().unwrap();
    let script = format!(
        r#"cp -R Makefile scripts "$0" && cd "$0" && mkdir bin
        sed -i 's|/usr/|/nowhere/|g' Makefile scripts/*.mk
        for it in dirname make sh; do ln -s "$(command -v $it)" bin; done
        for it in cargo cc touch {programs}; do ln -s /bin/true bin/$it; done
        PATH=$PWD/bin exec make {target}"#
    );
    let mut shell = binary::command_of("sh", &["-ec", &script]);
    shell.arg(folder.path()).current_dir(root()).env_remove("MAKEFLAGS").output().unwrap()
}

#[test]
fn without_apt_a_missing_backend_is_a_warning_that_says_how_to_install_it() {
    let all = ["etcd", "zookeeper", "postgresql", "mariadb"];
    for (embed, installed, missing) in [
        ("all", "faketime", &all[..]),
        ("redlock,postgres", "", &["postgresql"]),
        ("sentinel", "", &[]),
        ("all", "etcd zkServer initdb mysqld faketime", &[]),
    ] {
        let programs = format!("valkey-server {installed}");
        let output = make_without_apt(&format!("run EMBED={embed}"), &programs);
        assert!(output.status.success(), "{output:?}");
        let errors = text(&output.stderr);
        let warnings = Vec::from_iter(errors.lines().filter(|line| line.starts_with("Warning: ")));
        assert_eq!(warnings.len(), missing.len(), "{embed}: {errors}");
        for (warning, formula) in warnings.iter().zip(missing) {
            assert!(warning.contains(&format!("`brew install {formula}`")), "{warning}");
        }
    }
}

#[test]
fn without_apt_a_missing_redis_is_an_error() {
    let output = make_without_apt("run EMBED=all", "");
    assert!(!output.status.success(), "{output:?}");
    assert!(text(&output.stderr).contains("redis-server is missing"), "{output:?}");
}
