//! Output flags for a scenario's report.

use std::path::PathBuf;

use clap::Args;

// No doc comment, because clap would show it as the description of `check` and `check-app`.
#[derive(Debug, Clone, Default, Args)]
#[command(next_help_heading = "Report")]
pub struct OutputArgs {
    /// Print the report as JSON, including all recorded events
    #[arg(long)]
    pub json: bool,

    /// Also write the report to this file, as HTML with charts
    #[arg(long, value_name = "FILE")]
    pub html: Option<PathBuf>,

    /// Print a short report. It contains only the results, the pass/fail checks and the random seed
    #[arg(long, conflicts_with = "json")]
    pub quiet: bool,
}
