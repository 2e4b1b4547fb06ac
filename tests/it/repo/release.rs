//! A release publishes all or nothing. `scripts/publish-crates` runs against a fake `cargo`.

use std::{collections::BTreeSet, env, fs, os::unix::fs::PermissionsExt, process::Command};

use serde_json::Value;
use tempfile::TempDir;

use crate::support::repository::{read, yaml};

const TAG: &str = concat!("v", env!("CARGO_PKG_VERSION"));

/// A registry in the file `published`. It accepts five crates, then one after each sleep.
const CARGO: &str = r#"#!/bin/sh
cd "$(dirname "$0")"
case $1 in
  info) grep -qx "${5%@*}" published ;;
  publish)
    shift 3
    while [ $# -gt 0 ]; do
      if grep -qx "$2" published; then echo "$2 already exists"; exit 101; fi
      if [ "$(wc -l <published)" -ge $((5 + $(wc -l <slept))) ]; then
        echo "status 429 Too Many Requests"; exit 101
      fi
      echo "$2" >>published
      shift 2
    done ;;
esac
"#;
const SLEEP: &str = "#!/bin/sh\necho \"$1\" >>\"$(dirname \"$0\")/slept\"\n";

struct Registry(TempDir);

impl Registry {
    fn empty() -> Self {
        let folder = TempDir::new().unwrap();
        for (name, text) in [("cargo", CARGO), ("sleep", SLEEP), ("published", ""), ("slept", "")] {
            let path = folder.path().join(name);
            fs::write(&path, text).unwrap();
            fs::set_permissions(path, fs::Permissions::from_mode(0o755)).unwrap();
        }
        Self(folder)
    }

    /// Runs the script. The error is its stderr.
    fn run(&self, arguments: &[&str], token: &str) -> Result<(), String> {
        let path = format!("{}:{}", self.0.path().display(), env::var("PATH").unwrap());
        let mut script =
            Command::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../../scripts/publish-crates"));
        script.args(arguments).env("PATH", path).env("CARGO_REGISTRY_TOKEN", token);
        let output = script.output().unwrap();
        if output.status.success() {
            return Ok(());
        }
        Err(String::from_utf8_lossy(&output.stderr).into_owned())
    }

    fn published(&self) -> String {
        fs::read_to_string(self.0.path().join("published")).unwrap()
    }
}

#[test]
#[ignore = "slow"]
fn the_first_release_needs_a_token_and_survives_the_rate_limit() {
    let registry = Registry::empty();
    let error = registry.run(&["--check", TAG], "").unwrap_err();
    assert!(error.contains("locklab-locks") && error.contains("CARGO_REGISTRY_TOKEN"), "{error}");
    let error = registry.run(&["--check", "v0.0.0"], "token").unwrap_err();
    assert!(error.contains("the tag is v0.0.0"), "{error}");
    registry.run(&["--check", TAG], "token").unwrap();
    assert_eq!(registry.published(), "");

    registry.run(&[], "token").unwrap();
    let published = registry.published();
    let manifest = read("Cargo.toml");
    let members = manifest.lines().filter(|line| line.contains(", path = \""));
    for name in members.filter_map(|line| line.split(' ').next()).chain(["locklab"]) {
        assert!(published.lines().any(|line| line == name), "{name}: {published}");
    }
    // A rerun has nothing to do, and trusted publishing is enough from now on.
    registry.run(&[], "token").unwrap();
    assert_eq!(registry.published(), published);
    registry.run(&["--check", TAG], "").unwrap();
}

fn steps(job: &Value) -> &[Value] {
    job["steps"].as_array().unwrap()
}

/// The jobs that must succeed before this one starts.
fn predecessors<'a>(jobs: &'a Value, job: &str) -> BTreeSet<&'a str> {
    let needs = &jobs[job]["needs"];
    let needs = needs.as_array().into_iter().flatten().chain([needs]).filter_map(Value::as_str);
    needs.flat_map(|it| predecessors(jobs, it).into_iter().chain([it])).collect()
}

#[test]
fn nothing_is_published_before_everything_is_built_and_checked() {
    let jobs = &yaml(".github/workflows/release.yml")["jobs"];
    let names = jobs.as_object().unwrap().keys().map(String::as_str);
    let (publishing, others): (BTreeSet<&str>, BTreeSet<&str>) =
        names.partition(|&job| jobs[job]["permissions"].to_string().contains("write"));
    assert!(!publishing.is_empty() && others.contains("check"), "{others:?}");
    for job in publishing {
        assert!(predecessors(jobs, job).is_superset(&others), "{job}");
    }
    let mut commands = steps(&jobs["check"]).iter().filter_map(|step| step["run"].as_str());
    assert!(commands.any(|run| run.starts_with("scripts/publish-crates --check")));
}
