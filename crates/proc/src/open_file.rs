//! Finds out whether any process has a file open. `/proc` cannot tell, because it hides the
//! descriptors of other users and of other user namespaces.

use std::{
    fs::File,
    os::{fd::AsRawFd, unix::fs::OpenOptionsExt},
    path::Path,
};

use nix::libc;

/// `libc` lacks it for glibc.
const F_SETSIG: libc::c_int = 10;

/// False only for a missing path, a link, or a file that is known to be closed.
#[must_use]
pub fn may_be_open(path: &Path) -> bool {
    match path.symlink_metadata() {
        Ok(metadata) if metadata.is_file() => {
            let flags = libc::O_NOFOLLOW | libc::O_NONBLOCK;
            let file = File::options().read(true).custom_flags(flags).open(path);
            !file.is_ok_and(|file| take_write_lease(&file))
        }
        Ok(metadata) => !metadata.is_symlink(),
        Err(_) => false,
    }
}

/// The kernel grants it only if this is the file's sole descriptor. Closing the file releases it.
#[expect(unsafe_code, reason = "neither nix nor rustix has file leases")]
fn take_write_lease(file: &File) -> bool {
    // If another process opens the file meanwhile, the default SIGIO would end this one.
    [(F_SETSIG, libc::SIGURG), (libc::F_SETLEASE, libc::F_WRLCK)].into_iter().all(
        // SAFETY: the descriptor is open, and both commands take an integer.
        |(command, value)| unsafe { libc::fcntl(file.as_raw_fd(), command, value) } == 0,
    )
}
