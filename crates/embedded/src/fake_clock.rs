//! A fake wall clock for one server, through libfaketime, which can be stepped while the server
//! runs. The monotonic clock is unaffected, as in a real clock step.

use std::{
    fs,
    io::{self, Write},
    path::PathBuf,
};

use tempfile::NamedTempFile;
use tokio::time::Duration;

/// Folders in which distributions keep libraries, either directly or one folder further down.
const FOLDERS: [&str; 5] =
    ["/usr/lib", "/usr/lib64", "/usr/local/lib", "/lib", "/opt/homebrew/lib"];
const LIBRARY: &str = "faketime/libfaketime.so.1";
/// glibc's own malloc as a library. It replaces jemalloc, which asks for the time before
/// libfaketime is ready.
const MALLOC: &str = "libc_malloc_debug.so.0";

/// What to do if libfaketime is not installed.
pub const MISSING: &str =
    "clock jumps need libfaketime. Install it (Debian, Ubuntu: apt-get install libfaketime)";

/// A wall clock for one server. It shows the right time until it is stepped.
#[derive(Debug)]
pub struct Clock {
    library: PathBuf,
    /// Tells libfaketime how far the clock is ahead.
    file: NamedTempFile,
    ahead: Duration,
}

impl Clock {
    /// Makes a clock that shows the right time.
    ///
    /// # Errors
    /// libfaketime is not installed, or its file could not be written.
    pub fn new() -> io::Result<Self> {
        let library = library().ok_or_else(|| io::Error::new(io::ErrorKind::NotFound, MISSING))?;
        let file = NamedTempFile::with_prefix("locklab-clock-")?;
        let clock = Self { library, file, ahead: Duration::ZERO };
        clock.write()?;
        Ok(clock)
    }

    /// The words before a command that make a server see this clock.
    #[must_use]
    pub fn through(&self) -> Vec<String> {
        let variables = [
            format!("LD_PRELOAD={MALLOC}:{}", self.library.display()),
            format!("FAKETIME_TIMESTAMP_FILE={}", self.file.path().display()),
            "FAKETIME_NO_CACHE=1".to_owned(),
            "FAKETIME_DONT_FAKE_MONOTONIC=1".to_owned(),
        ];
        std::iter::once("env".to_owned()).chain(variables).collect()
    }

    /// Steps the clock forward, also for a server that is running.
    ///
    /// # Errors
    /// The file for libfaketime could not be written.
    pub fn step(&mut self, by: Duration) -> io::Result<()> {
        self.ahead += by;
        self.write()
    }

    /// Replaces the file in one step: a server that reads half a number would see a wrong time.
    fn write(&self) -> io::Result<()> {
        let mut next = NamedTempFile::with_prefix("locklab-clock-")?;
        writeln!(next, "+{:.3}", self.ahead.as_secs_f64())?;
        next.flush()?;
        next.persist(self.file.path())?;
        Ok(())
    }
}

fn library() -> Option<PathBuf> {
    let below = |folder: &str| {
        let inner = fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path());
        std::iter::once(PathBuf::from(folder)).chain(inner).collect::<Vec<_>>()
    };
    let folders = FOLDERS.into_iter().flat_map(below);
    folders.map(|folder| folder.join(LIBRARY)).find(|library| library.is_file())
}
