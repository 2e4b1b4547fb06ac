//! The system account for servers that refuse to run as root, and its private directory.

use std::{
    fs::{self, Permissions},
    io,
    os::unix::fs::{PermissionsExt, chown},
    path::{Path, PathBuf},
};

use nix::unistd::{Uid, User};

/// The account under which a server runs.
#[derive(Debug)]
pub(super) enum Account {
    /// The account of this process, which is not root.
    Current,
    /// A system user that the server's package created, because this process is root.
    System(User),
}

impl Account {
    /// The account of this process; if that is root, the system user `name`, if there is one.
    pub(super) fn unprivileged(name: &str) -> Option<Self> {
        if !Uid::effective().is_root() {
            return Some(Self::Current);
        }
        User::from_name(name).ok().flatten().map(Self::System)
    }

    /// Makes a folder in `parent` that only this account can open.
    pub(super) fn folder(&self, parent: &Path) -> io::Result<PathBuf> {
        let home = parent.join("home");
        fs::create_dir(&home)?;
        if let Self::System(user) = self {
            // The account may pass through the parent folder, but not list it or write to it.
            fs::set_permissions(parent, Permissions::from_mode(0o711))?;
            chown(&home, Some(user.uid.as_raw()), Some(user.gid.as_raw()))?;
        }
        fs::set_permissions(&home, Permissions::from_mode(0o700))?;
        Ok(home)
    }

    /// The words before a command that make it run under this account.
    pub(super) fn run_as_prefix(&self) -> Vec<String> {
        match self {
            Self::Current => Vec::new(),
            Self::System(user) => vec![
                "setpriv".to_owned(),
                format!("--reuid={}", user.uid),
                format!("--regid={}", user.gid),
                "--init-groups".to_owned(),
            ],
        }
    }
}
