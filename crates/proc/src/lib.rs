//! Process and machine statistics from `/proc`. On other systems, every value is unknown.

#[cfg(target_os = "linux")]
mod open_file;
#[cfg_attr(target_os = "linux", path = "linux.rs")]
#[cfg_attr(not(target_os = "linux"), path = "unsupported.rs")]
mod platform;

#[cfg(target_os = "linux")]
pub use open_file::may_be_open;
pub use platform::*;
