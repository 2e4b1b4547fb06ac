//! What `--init` has found out about one application.

use super::folder::Folder;

/// How sure it is that a folder holds the backend, and not a front end or a tool.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Confidence {
    /// It can be started.
    Low,
    /// It has a web server or a database client.
    Medium,
    #[default]
    High,
}

/// Its commands run in its folder. One that the project lacks is `None`, and never a guess.
#[derive(Debug, Default)]
pub(super) struct Backend {
    pub framework: &'static str,
    pub folder: Folder,
    pub confidence: Confidence,
    /// What the project must do to use the test servers. The first says how it connects.
    pub remarks: Vec<String>,
    /// The commands of the setup, in order.
    pub setup: Vec<String>,
    /// Whether the application creates its tables when it starts.
    pub migrates_itself: bool,
    /// Patterns for the files that the setup may read.
    pub inputs: Vec<String>,
    pub serve: Option<String>,
    pub worker: Option<String>,
    /// The table of sessions, if every page view overwrites its row.
    pub session_table: Option<String>,
    /// Shell assignments for every command.
    pub variables: Vec<String>,
}

impl Backend {
    pub(super) fn new(
        framework: &'static str,
        folder: &Folder,
        remark: &str,
        inputs: &[&str],
    ) -> Self {
        Self {
            framework,
            folder: folder.clone(),
            remarks: vec![remark.to_owned()],
            inputs: inputs.iter().map(|pattern| (*pattern).to_owned()).collect(),
            ..Self::default()
        }
    }

    /// A command as `locklab.toml` has it.
    pub(super) fn command(&self, command: &str) -> String {
        match &self.variables[..] {
            [] => self.folder.run(command),
            variables => self.folder.run(&format!("export {} && {command}", variables.join(" "))),
        }
    }
}
