//! The reports of the lab. Adds what needs knowledge of strategies to [`locklab_report`]: races,
//! comparisons, advice, and the timelines of histories.

pub mod chart;
mod export;
pub mod html;
mod json;
mod overview;
mod purchase_record;
mod race_run;
mod safety_result;
mod sell_out;
mod strategy_names;
pub mod timeline;

pub use self::{
    purchase_record::RunEntry,
    race_run::Run,
    safety_result::{lock_outcome, numbers},
    sell_out::SellOut,
    strategy_names::strategy_names,
};
use locklab_report::{Report, ServerVersion, text::Text};
use locklab_shop::backends::version;

/// The results of a scenario of the lab.
#[derive(Debug)]
pub struct LabReport {
    /// Its answer and its parts.
    pub report: Report,
    /// Every purchase, in scenarios that race buyers.
    pub runs: Vec<Run>,
    /// Whether the scenario was stopped before its end.
    pub is_partial: bool,
}

impl From<Report> for LabReport {
    fn from(report: Report) -> Self {
        let report = Report { identifiers: strategy_names(), ..report };
        Self { report, runs: Vec::new(), is_partial: false }
    }
}

impl LabReport {
    /// Adds the results of a later scenario. Its answer and its servers count, if it has any.
    pub fn append(&mut self, later: Self) {
        let Report { answer, servers, parts, .. } = later.report;
        self.report.answer = answer.or(self.report.answer.take());
        if !servers.is_empty() {
            self.report.servers = servers;
        }
        self.report.parts.extend(parts);
        self.runs.extend(later.runs);
        self.is_partial |= later.is_partial;
    }

    /// The report for a terminal of this width, with ANSI colours.
    #[must_use]
    pub fn text(&self, quiet: bool, width: usize) -> String {
        format!("{:width$}", Text { report: &self.report, overview: &self.overview(), quiet })
    }
}

/// The versions of the backends, as a report lists them.
#[must_use]
pub fn server_versions(versions: Vec<version::ServerVersion>) -> Vec<ServerVersion> {
    let listed = |version::ServerVersion { backend, version }| ServerVersion { backend, version };
    versions.into_iter().map(listed).collect()
}
