//! What a check needs from a folder of `files`, with or without isolation.

use std::io;

use super::tree::Listing;

pub(super) trait Folder {
    fn original(&self) -> Listing;

    fn snapshot(&mut self) -> io::Result<Listing>;

    /// The user's commands are about to write, starting from `seed` or else from what is there.
    fn begin_run(&mut self, seed: Option<&Listing>) -> io::Result<()>;

    fn end_run(&mut self) -> io::Result<()>;

    /// Leaves the user's folder as it was before the check. Only the first call has an effect.
    fn close(&mut self) -> io::Result<()> {
        Ok(())
    }
}
