//! Exports one run of a report as a separate file.

use std::collections::BTreeMap;

use serde::Serialize;

use super::{LabReport, Run};
use locklab_report::{Host, Report, ServerVersion};

/// One run in the export format, with its provenance.
#[derive(Serialize)]
struct Export<'a> {
    scenario: &'static str,
    #[serde(flatten)]
    run: &'a Run,
    /// The rows of its table of settings, each by column.
    settings: Vec<BTreeMap<String, &'a str>>,
    timestamp: &'a str,
    version: &'static str,
    commit: &'static str,
    seed: Option<u64>,
    host: &'a Host,
    servers: &'a [ServerVersion],
}

impl LabReport {
    /// One run of this report, for a file of its own.
    pub fn export<'a>(&'a self, run: &'a Run) -> impl Serialize + 'a {
        let report = &self.report;
        Export {
            scenario: report.scenario,
            run,
            settings: settings(report, run).unwrap_or_default(),
            timestamp: &report.timestamp,
            version: report.version,
            commit: report.commit,
            seed: report.seed,
            host: &report.host,
            servers: &report.servers,
        }
    }
}

fn settings<'a>(report: &'a Report, run: &Run) -> Option<Vec<BTreeMap<String, &'a str>>> {
    let part = report.parts.iter().find(|part| part.strategy == Some(run.strategy))?;
    let table = part.find_table("settings")?;
    let members = || table.column_ids.iter().map(|id| id.as_str().replace('-', "_"));
    let rows = table.rows.iter().map(|row| members().zip(row.iter().map(String::as_str)).collect());
    Some(rows.collect())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use locklab_shop::stock::ledger::Tally;

    fn run() -> Run {
        let tally = Tally { initial: 1, stock: 0, sold: 2 };
        Run::new("none", &tally, json!({ "ok": false }), Vec::new())
    }

    /// A single run has its fields at the top level. Several runs are a list.
    #[test]
    fn a_single_run_is_told_at_the_top_as_well() {
        let report = |runs| LabReport { runs, ..Report::new("oversell").into() };
        let one = serde_json::to_value(report(vec![run()])).unwrap();
        assert_eq!((&one["oversold"], &one["runs"][0]["oversold"]), (&true.into(), &true.into()));
        let two = serde_json::to_value(report(vec![run(), run()])).unwrap();
        assert!(two["oversold"].is_null() && two["runs"].as_array().unwrap().len() == 2);
        let none = serde_json::to_value(report(Vec::new())).unwrap();
        assert!(none["runs"].is_null());
        let report = report(vec![run()]);
        let export = serde_json::to_value(report.export(&report.runs[0])).unwrap();
        assert_eq!(
            (&export["scenario"], &export["units_oversold"]),
            (&"oversell".into(), &1.into())
        );
    }
}
