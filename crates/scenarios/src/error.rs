//! Errors that prevent a scenario from running, and their exit codes.

use std::io;

use nix::errno::Errno;

use locklab_cli::EXIT_USAGE;
use locklab_embedded::EmbeddedError;
use locklab_lab::error::LabError;
use locklab_locks::{AcquireError, error::BackendError};
use locklab_shop::shop::reset::ResetError;

/// The exit code if a check has failed.
pub const EXIT_NOT_AS_EXPECTED: u8 = 1;
/// The exit code if something could not be measured.
pub const EXIT_NOT_MEASURED: u8 = 2;

/// Why a scenario could not run.
#[derive(Debug, thiserror::Error)]
pub enum ScenarioError {
    /// The configuration is not valid, or the servers did not start.
    #[error(transparent)]
    Lab(#[from] LabError),
    /// The flags conflict.
    #[error("{0}")]
    Usage(String),
    /// A step timed out or failed, so there is no result.
    #[error("{0}")]
    NotMeasured(String),
    /// An embedded server did not start.
    #[error(transparent)]
    Embedded(#[from] EmbeddedError),
    /// A server failed while the scenario used it.
    #[error("{0}. {fix}", fix = fix(.0))]
    Backend(#[from] BackendError),
    /// A system call failed.
    #[error("{0}{hint}", hint = system_hint(.0))]
    System(#[from] io::Error),
}

fn fix(error: &BackendError) -> &'static str {
    match error {
        // The server may be embedded, and then there is no URL to change.
        _ if error.is_outage() => {
            "If the server is your own, check that it is running. Then run the command again"
        }
        BackendError::Refused { .. } => "Fix what the server reports, and run the command again",
        _ => "Run the command again",
    }
}

/// The fix for a failed system call, as a suffix. It is empty unless the error implies one.
#[must_use]
pub fn system_hint(error: &io::Error) -> &'static str {
    let limits = [Errno::EMFILE, Errno::EAGAIN, Errno::ENOMEM, Errno::EFBIG];
    if error.kind() == io::ErrorKind::PermissionDenied {
        ". Check the current user's permissions (`id`)"
    } else if limits.map(|it| Some(it as i32)).contains(&error.raw_os_error()) {
        ". Check the current user's resource limits (`ulimit -a`)"
    } else {
        ""
    }
}

/// A plain message is a usage error.
impl From<String> for ScenarioError {
    fn from(text: String) -> Self {
        Self::Usage(text)
    }
}

/// A scenario needs the lock service as well as the store.
impl From<ResetError> for ScenarioError {
    fn from(error: ResetError) -> Self {
        let (ResetError::Store(error) | ResetError::Lock(error)) = error;
        Self::Backend(error)
    }
}

impl From<AcquireError> for ScenarioError {
    fn from(error: AcquireError) -> Self {
        match error {
            AcquireError::Backend(error) => Self::Backend(error),
            error => Self::NotMeasured(error.to_string()),
        }
    }
}

/// The suffixes of permission errors: PostgreSQL and MySQL codes, and the hint for Redis.
const DENIED: [&str; 6] = ["(42501)", "(3F000)", "(1044)", "(1142)", "(1227)", "ACL SETUSER"];

impl ScenarioError {
    /// The error of a command that needs a privilege beyond those for selling.
    pub(crate) fn needs(privilege: &str, error: BackendError) -> Self {
        let text = error.to_string();
        if !DENIED.iter().any(|end| text.ends_with(end)) {
            return Self::Backend(error);
        }
        Self::NotMeasured(format!(
            "the database user needs {privilege} for this scenario. The error was: {text}. Grant \
             the missing permission, or omit the server's URL to use an embedded server"
        ))
    }

    /// The exit code for this error.
    #[must_use]
    pub fn exit(&self) -> u8 {
        match self {
            Self::Lab(error) if error.is_usage() => EXIT_USAGE,
            Self::Usage(_) => EXIT_USAGE,
            _ => EXIT_NOT_MEASURED,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_outage_suggests_that_the_server_is_down() {
        let backend = "redis";
        for (error, is_suggested) in [
            (BackendError::Unavailable { backend, cause: "connection refused".into() }, true),
            (BackendError::Refused { backend, cause: "out of memory".into() }, false),
            (BackendError::Undone { backend, cause: "deadlock".into() }, false),
        ] {
            let text = ScenarioError::Backend(error).to_string();
            assert_eq!(text.contains("check that it is running"), is_suggested, "{text}");
        }
    }

    #[test]
    fn system_error_gets_only_the_hint_that_applies() {
        let text = |errno: Errno| ScenarioError::System(errno.into()).to_string();
        assert!(text(Errno::EACCES).ends_with("(`id`)"));
        assert!(text(Errno::EMFILE).ends_with("(`ulimit -a`)"));
        assert_eq!(text(Errno::EPIPE), io::Error::from(Errno::EPIPE).to_string());
    }
}
