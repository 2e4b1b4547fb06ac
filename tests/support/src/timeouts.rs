//! All timeouts of the tests. They are long, so that a stalled machine does not look like a failed
//! backend. Only a test that waits for a timeout lowers it.

use std::time::Duration;

/// How long Locklab, and a client in a test, wait for a backend.
pub const BACKEND_TIMEOUT: Duration = Duration::from_secs(10);

/// How long a test waits for a condition. It is below the one-minute TTL of most leases, so an
/// expiry cannot pass for a release.
pub const DEADLINE: Duration = Duration::from_secs(45);

/// The value of a timeout flag in a test that waits for that timeout.
pub const SHORT_TIMEOUT: &str = "2s";

/// Like [`SHORT_TIMEOUT`], on a server whose other commands must succeed at the first attempt.
pub const MEDIUM_TIMEOUT: &str = "5s";

/// The flag for tests in which Redis hangs.
pub const SHORT_REDIS_TIMEOUT: [&str; 2] = ["--command-timeout", SHORT_TIMEOUT];

/// Locklab's backend timeouts, by the middle part of their flags.
const TIMEOUT_NAMES: [&str; 6] =
    ["command", "redlock", "etcd", "zookeeper", "zookeeper-session", "sql"];

/// Sets every backend timeout of a process. A flag overrides its variable.
pub fn timeout_variables() -> impl Iterator<Item = (String, String)> {
    TIMEOUT_NAMES.into_iter().map(|name| {
        let name = name.to_uppercase().replace('-', "_");
        (format!("LOCKLAB_{name}_TIMEOUT"), format!("{BACKEND_TIMEOUT:?}"))
    })
}

/// Sets every backend timeout of a lab in the test's process.
pub fn timeout_flags() -> impl Iterator<Item = String> {
    TIMEOUT_NAMES.into_iter().map(|name| format!("--{name}-timeout={BACKEND_TIMEOUT:?}"))
}
