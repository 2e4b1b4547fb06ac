//! Publishes result tables, and describes the run that measured them.

use std::{env, fmt::Display, fs, process::Command};

use locklab_locks::error::Cause;
use locklab_report::Report;
use locklab_shop::measure::proc;

use crate::page::{self, Block};

/// Prints the texts, and writes them into a page if one is named.
pub fn publish(blocks: &[Block<'_>], page: Option<&str>) -> Result<(), Cause> {
    for (_, text) in blocks {
        println!("{text}");
    }
    if let Some(path) = page {
        fs::write(path, page::fill(&fs::read_to_string(path)?, blocks)?)?;
    }
    Ok(())
}

/// When, at which commit and where a run was measured.
pub fn machine(cores: impl Display) -> String {
    let processor = proc::processor().unwrap_or_else(|| "unknown processor".to_owned());
    let Report { timestamp, .. } = Report::new("scaling");
    let day = timestamp.split('T').next().unwrap_or_default();
    // Between releases, the version number does not identify the code.
    let head = Command::new("git").args(["rev-parse", "--short=8", "HEAD"]).output().ok();
    let head = head.filter(|it| it.status.success()).map_or("unknown".into(), |it| it.stdout);
    let commit = String::from_utf8_lossy(head.trim_ascii());
    format!("{day}: commit {commit} on {cores} cores ({processor})")
}

/// The same, and the profile of this build.
pub fn place(cores: impl Display) -> String {
    // Cargo names the output folder after the profile.
    let program = env::current_exe().unwrap_or_default();
    let profile = program.parent().and_then(|folder| folder.file_name()).unwrap_or_default();
    format!("{}, built with Cargo's `{}` profile.", machine(cores), profile.display())
}
