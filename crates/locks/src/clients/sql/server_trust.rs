//! Decides how a database's certificate is verified, so that none is accepted that `psql` or
//! `mysql` would reject.
//!
//! Those clients trust only the CA that you name. sqlx always trusts the system's CAs too, and
//! anyone can get a certificate from them for a host of their own. So the host name may go
//! unchecked only in a process whose system store is empty.

use std::{env, path::PathBuf};

/// What TLS must do, from the least to the most.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Mode {
    Disable,
    Allow,
    Prefer,
    Require,
    VerifyCa,
    VerifyFull,
}

impl Mode {
    /// The mode to give sqlx. Like the databases' own clients, `Require` verifies if there is a CA.
    pub(super) fn enforced(self, has_ca: bool, has_system_cas: impl Fn() -> bool) -> Self {
        match self {
            Self::Require if !has_ca => self,
            Self::Require | Self::VerifyCa if has_system_cas() => Self::VerifyFull,
            Self::Require => Self::VerifyCa,
            _ => self,
        }
    }
}

/// The CAs with which a URL verifies its server. Internal to Locklab.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Trust {
    /// The server is not verified.
    Unverified,
    /// Those of a file.
    File,
    /// Those of the system.
    System,
}

pub(super) fn has_system_cas() -> bool {
    !rustls_native_certs::load_native_certs().certs.is_empty()
}

/// The file of this name in `~/.postgresql`, if it exists.
pub(super) fn libpq_file(name: &str) -> Option<PathBuf> {
    Some(env::home_dir()?.join(".postgresql").join(name)).filter(|it| it.exists())
}

#[cfg(test)]
mod tests {
    use super::{Mode::*, *};

    #[test]
    fn the_host_is_checked_whenever_the_system_could_vouch_for_the_server() {
        for (asked, has_ca, without_system_cas, with_them) in [
            (Prefer, true, Prefer, Prefer),
            (Require, false, Require, Require),
            (Require, true, VerifyCa, VerifyFull),
            (VerifyCa, true, VerifyCa, VerifyFull),
            (VerifyCa, false, VerifyCa, VerifyFull),
            (VerifyFull, true, VerifyFull, VerifyFull),
        ] {
            let enforced = [false, true].map(|it| Mode::enforced(asked, has_ca, || it));
            assert_eq!(enforced, [without_system_cas, with_them], "{asked:?} {has_ca}");
        }
    }
}
