//! Exports one run of a report as a separate file.

use std::collections::BTreeMap;

use serde::Serialize;

use super::{Host, Report, Run, ids::Ids};
use locklab_shop::backends::version::ServerVersion;

/// One run in the export format, with its provenance.
#[derive(Debug, Serialize)]
pub struct Export<'a> {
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

impl Report {
    /// One run of this report, for a file of its own.
    #[must_use]
    pub fn export<'a>(&'a self, run: &'a Run) -> Export<'a> {
        Export {
            scenario: self.scenario,
            run,
            settings: self.settings(run).unwrap_or_default(),
            timestamp: &self.timestamp,
            version: self.version,
            commit: self.commit,
            seed: self.seed,
            host: &self.host,
            servers: &self.servers,
        }
    }

    fn settings(&self, run: &Run) -> Option<Vec<BTreeMap<String, &str>>> {
        let is_own = |title: &str| title.split_once(": ").is_some_and(|it| it.0 == run.strategy);
        let part = self.parts.iter().find(|part| is_own(&part.title))?;
        let table = self.table(part, "settings")?;
        let ids = Ids::of(self.scenario);
        let members = table.columns.iter().map(|name| ids.column("settings", name));
        let members: Vec<String> =
            members.map(|id| Some(id?.replace('-', "_"))).collect::<Option<_>>()?;
        let rows = table.rows.iter();
        Some(
            rows.map(|row| members.iter().cloned().zip(row.iter().map(String::as_str)).collect())
                .collect(),
        )
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::Runs;
    use locklab_shop::stock::ledger::Tally;

    fn run() -> Run {
        let tally = Tally { initial: 1, stock: 0, sold: 2 };
        Run::new("none", &tally, json!({ "ok": false }), Vec::new())
    }

    /// A single run has its fields at the top level. Several runs are a list.
    #[test]
    fn a_single_run_is_told_at_the_top_as_well() {
        let report = |runs| Report { runs: Runs(runs), ..Report::new("oversell") };
        let one = serde_json::to_value(report(vec![run()])).unwrap();
        assert_eq!((&one["oversold"], &one["runs"][0]["oversold"]), (&true.into(), &true.into()));
        let two = serde_json::to_value(report(vec![run(), run()])).unwrap();
        assert!(two["oversold"].is_null() && two["runs"].as_array().unwrap().len() == 2);
        let none = serde_json::to_value(report(Vec::new())).unwrap();
        assert!(none["runs"].is_null());
        let report = report(vec![run()]);
        let export = serde_json::to_value(report.export(&report.runs.0[0])).unwrap();
        assert_eq!(
            (&export["scenario"], &export["units_oversold"]),
            (&"oversell".into(), &1.into())
        );
    }
}
