//! The host, servers and time of a report, so that readers can assess and reproduce its figures.

use std::thread;

use serde::Serialize;
use time::{UtcDateTime, format_description::well_known::Rfc3339};

use super::plural::counted;
use locklab_proc as proc;

/// The product and version of a server that a scenario used.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ServerVersion {
    /// The kind of server.
    pub backend: &'static str,
    /// The product and its version; with several servers, of each.
    pub version: String,
}

/// The machine on which a scenario ran. Unknown values are `None`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Host {
    /// The operating system and its kernel's release.
    pub system: Option<String>,
    /// The model of the processor.
    pub processor: Option<String>,
    /// How many cores this process may use.
    pub cores: Option<usize>,
    /// How much memory there is, in MiB.
    pub memory_mib: Option<u64>,
}

impl Host {
    /// The machine in a few words.
    #[must_use]
    pub fn describe(&self) -> String {
        let Self { system, processor, cores, memory_mib } = self.clone();
        let known = [
            system,
            processor,
            cores.map(|cores| counted(cores as u64, "core", "cores")),
            memory_mib.map(|mib| format!("{mib} MiB")),
        ];
        let known: Vec<String> = known.into_iter().flatten().collect();
        if known.is_empty() { "unknown".to_owned() } else { known.join(", ") }
    }

    /// Describes the machine on which this process runs.
    #[must_use]
    pub fn this() -> Self {
        let system = nix::sys::utsname::uname().ok().map(|name| {
            let parts = [name.sysname(), name.release(), name.machine()];
            parts.map(|part| part.to_string_lossy().into_owned()).join(" ")
        });
        Self {
            system,
            processor: proc::processor(),
            cores: thread::available_parallelism().ok().map(usize::from),
            memory_mib: proc::memory_mib(),
        }
    }
}

/// The time now, to the second, in the format of RFC 3339.
pub fn now() -> String {
    // Only a year beyond 9999 has no such format.
    UtcDateTime::now().truncate_to_second().format(&Rfc3339).unwrap_or_default()
}
