//! A project in a temporary folder.

use std::{fs, path::Path, process::Command};

use tempfile::TempDir;

use crate::support::check_app_command::{run, shell};

/// The start of a `locklab.toml` whose seed is the table `counters`, with one row.
pub const COUNTER: &str = "setup = \"psql -Xqc 'CREATE TABLE counters AS SELECT 0 AS n'\"\n";

pub struct TempProject(TempDir);

impl TempProject {
    /// Each file has its path and its text.
    pub fn new(files: &[(&str, &str)]) -> Self {
        let project = Self(tempfile::tempdir().unwrap());
        for (name, text) in files {
            let path = project.path().join(name);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        }
        project
    }

    pub fn path(&self) -> &Path {
        self.0.path()
    }

    pub fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path().join(name)).unwrap()
    }

    pub fn shell(&self, script: &str) -> Command {
        let mut command = shell(script);
        command.current_dir(self.path());
        command
    }

    /// The exit code and the output of `locklab check-app`.
    pub async fn check(&self, flags: &str) -> (i32, String) {
        run(self.shell(&format!("exec locklab check-app {flags}"))).await
    }

    /// Returns the output.
    pub async fn assert_passes(&self, flags: &str) -> String {
        let (code, output) = self.check(flags).await;
        assert!(code == 0 && output.contains("No race"), "{output}");
        output
    }
}
