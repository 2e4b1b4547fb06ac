//! The JSON of a report. Scripts read its members, so their names stay.

use std::collections::BTreeMap;

use serde::{Serialize, Serializer};
use serde_json::Value;

use super::{
    Check, CheckResult, Figure, Host, Id, LockOutcome, Part, Picture, Report, ServerVersion, Table,
};

#[derive(Serialize)]
struct ReportJson<'a, M> {
    scenario: &'a str,
    version: &'a str,
    commit: &'a str,
    timestamp: &'a str,
    seed: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    command: Option<String>,
    host: &'a Host,
    servers: &'a [ServerVersion],
    #[serde(skip_serializing_if = "Option::is_none")]
    answer: Option<&'a str>,
    #[serde(flatten)]
    members: M,
    parts: &'a [Part],
}

#[derive(Serialize)]
struct PartJson<'a> {
    id: &'a Id,
    title: String,
    locks: &'a BTreeMap<String, LockOutcome>,
    checks: &'a [Check],
    figures: &'a [Figure],
    tables: &'a [Table],
    pictures: &'a [Picture],
    evidence: &'a [Value],
}

#[derive(Serialize)]
struct CheckJson<'a> {
    id: &'a Id,
    claim: String,
    seen: String,
    met: CheckResult,
}

impl Report {
    /// The JSON of this report, with further members before its parts.
    pub fn json_with(&self, members: impl Serialize) -> impl Serialize {
        let Self { scenario, version, commit, timestamp, host, servers, parts, .. } = self;
        let seed = self.seed;
        let answer = self.answer.as_deref();
        ReportJson {
            scenario,
            version,
            commit,
            timestamp,
            seed,
            command: self.command_line(),
            host,
            servers,
            answer,
            members,
            parts,
        }
    }
}

impl Serialize for Report {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.json_with(()).serialize(serializer)
    }
}

impl Serialize for Part {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self { id, locks, checks, figures, tables, pictures, evidence, .. } = self;
        let title = self.full_title();
        PartJson { id, title, locks, checks, figures, tables, pictures, evidence }
            .serialize(serializer)
    }
}

impl Serialize for Check {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let claim = self.full_claim();
        CheckJson { id: &self.claim.id, claim, seen: self.seen_with_fix(), met: self.result }
            .serialize(serializer)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::Claim;

    #[test]
    fn items_have_ids_beside_their_fields() {
        let mut part = Part::of_strategy("postgres-row", "8 clients");
        part.check(Claim::control("blocked", "it blocks"), "it did", true);
        part.name_run(2, 0);
        part.fail(Claim::named("race", "it is atomic"), "both entered.", "Use NX.");
        part.measure("throughput.jitter", "retry=jitter: throughput", "units/s", vec![1.5]);
        let columns = [("strategy", "strategy"), ("lost-updates", "lost updates")];
        part.table("totals", "Ledger totals", &columns, Vec::new());
        let report = json!(Report { parts: vec![part], ..Report::new("compare") });
        let expected = json!([{
            "id": "postgres-row",
            "title": "postgres-row: 8 clients",
            "locks": {},
            "checks": [
                { "id": "blocked", "claim": "run 2: control: it blocks", "seen": "it did", "met": "yes" },
                { "id": "race", "claim": "race: it is atomic", "seen": "both entered. Fix: Use NX.", "met": "no" },
            ],
            "figures": [
                { "id": "throughput.jitter", "name": "retry=jitter: throughput", "unit": "units/s", "samples": [1.5] },
            ],
            "tables": [{
                "id": "totals",
                "title": "Ledger totals",
                "column_ids": ["strategy", "lost-updates"],
                "columns": ["strategy", "lost updates"],
                "rows": [],
            }],
            "pictures": [],
            "evidence": [],
        }]);
        assert_eq!(report["parts"], expected);
    }
}
