//! Reads a file of the user's project, which may be missing or of any kind.

use std::{fs::File, io::Read, path::Path};

const LENGTH_MAX: u64 = 1 << 20;

/// The start of a file. A folder or a pipe of that name is empty.
pub(crate) fn read(name: &str) -> String {
    let mut bytes = Vec::new();
    if Path::new(name).is_file() {
        File::open(name).and_then(|file| file.take(LENGTH_MAX).read_to_end(&mut bytes)).ok();
    }
    String::from_utf8_lossy(&bytes).into_owned()
}
