//! Starts programs with a minimal environment. The user's own may hold secrets, or variables for
//! other servers that would misconfigure an embedded one.

use std::{env, ffi::OsStr, path, process::Command};

/// A command whose environment has only the `PATH`, the folder for temporary files, a language in
/// which Locklab understands the output, and the processor. The caller adds what else the program
/// needs.
pub fn command(program: impl AsRef<OsStr>) -> Command {
    let folder = env::temp_dir();
    let mut command = Command::new(program);
    command
        .env_clear()
        .env("LANG", "C")
        // File names may still contain any character.
        .env("LC_CTYPE", "C.UTF-8")
        // On a processor that its makers do not support, such as ARM before version 3.5, etcd only
        // starts if this names it.
        .env("ETCD_UNSUPPORTED_ARCH", go_arch())
        // An absolute path, because the program may run in another folder.
        .env("TMPDIR", path::absolute(&folder).unwrap_or(folder));
    if let Some(path) = env::var_os("PATH") {
        command.env("PATH", path);
    }
    command
}

/// The directories of `PATH`, or those that a shell searches without one.
#[must_use]
pub fn search_path() -> Vec<path::PathBuf> {
    let variable = env::var_os("PATH").unwrap_or_else(|| "/usr/local/bin:/usr/bin:/bin".into());
    env::split_paths(&variable).collect()
}

/// What programs written in Go call the processor of this machine.
fn go_arch() -> &'static str {
    match env::consts::ARCH {
        "aarch64" => "arm64",
        "x86" => "386",
        "x86_64" => "amd64",
        other => other,
    }
}
