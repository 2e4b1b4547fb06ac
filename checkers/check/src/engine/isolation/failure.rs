//! Why the process could not be isolated.

/// Each has the cause.
#[derive(Debug)]
pub(super) enum Failure {
    /// The process works as before.
    Unavailable(String),
    /// The process is half isolated, and cannot go on.
    #[cfg_attr(not(target_os = "linux"), expect(dead_code))]
    Incomplete(String),
}
