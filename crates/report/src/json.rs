//! The JSON of a report: its fields, and the stable id of each item. An undeclared id is `null`.

use std::collections::BTreeMap;

use serde::{Serialize, Serializer};
use serde_json::Value;

use super::{Check, Figure, Host, LockOutcome, Part, Picture, Report, Runs, Table, ids::Ids};
use locklab_shop::backends::version::ServerVersion;

#[derive(Serialize)]
struct ReportJson<'a> {
    scenario: &'a str,
    version: &'a str,
    commit: &'a str,
    timestamp: &'a str,
    seed: Option<u64>,
    host: &'a Host,
    servers: &'a [ServerVersion],
    #[serde(skip_serializing_if = "Option::is_none")]
    answer: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    scope: Option<String>,
    #[serde(flatten)]
    runs: &'a Runs,
    parts: Vec<PartJson<'a>>,
}

#[derive(Serialize)]
struct PartJson<'a> {
    id: Option<String>,
    title: &'a str,
    locks: &'a BTreeMap<String, LockOutcome>,
    checks: Vec<WithId<'a, Check>>,
    figures: Vec<WithId<'a, Figure>>,
    tables: Vec<TableJson<'a>>,
    pictures: &'a [Picture],
    evidence: &'a [Value],
}

#[derive(Serialize)]
struct WithId<'a, T> {
    id: Option<String>,
    #[serde(flatten)]
    item: &'a T,
}

#[derive(Serialize)]
struct TableJson<'a> {
    id: Option<String>,
    /// In the order of `columns`, which scripts read as an array of strings.
    column_ids: Vec<Option<String>>,
    #[serde(flatten)]
    table: &'a Table,
}

impl Serialize for Report {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self { scenario, version, commit, timestamp, seed, host, servers, answer, runs, parts } =
            self;
        let ids = Ids::of(scenario);
        let seed = *seed;
        let answer = answer.as_deref();
        let parts = parts.iter().map(|part| PartJson::new(part, &ids)).collect();
        ReportJson {
            scenario,
            version,
            commit,
            timestamp,
            seed,
            host,
            servers,
            answer,
            scope: self.scope(),
            runs,
            parts,
        }
        .serialize(serializer)
    }
}

impl<'a> PartJson<'a> {
    fn new(part: &'a Part, ids: &Ids) -> Self {
        let Part { title, locks, checks, figures, tables, pictures, evidence, is_detail: _ } = part;
        Self {
            id: ids.part(title),
            title,
            locks,
            checks: checks.iter().map(|item| WithId { id: ids.check(&item.claim), item }).collect(),
            figures: figures
                .iter()
                .map(|item| WithId { id: ids.figure(&item.name), item })
                .collect(),
            tables: tables.iter().map(|table| TableJson::new(table, ids)).collect(),
            pictures,
            evidence,
        }
    }
}

impl<'a> TableJson<'a> {
    fn new(table: &'a Table, ids: &Ids) -> Self {
        let id = ids.table(&table.title);
        let column_ids =
            table.columns.iter().map(|name| ids.column(id.as_deref()?, name)).collect();
        Self { id, column_ids, table }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn items_have_ids_beside_their_fields() {
        let mut part = Part::new("postgres-row: 8 clients");
        part.check("every run is measured", "all were", true);
        part.check("an undeclared claim", "it holds", true);
        part.measure("retry=jitter: throughput", "units/s", vec![1.5]);
        part.table("Ledger totals over all runs", &["strategy", "lost updates"], Vec::new());
        let report = json!(Report { parts: vec![part], ..Report::new("compare") });
        let expected = json!([{
            "id": "postgres-row",
            "title": "postgres-row: 8 clients",
            "locks": {},
            "checks": [
                { "id": "runs-measured", "claim": "every run is measured", "seen": "all were", "met": "yes" },
                { "id": null, "claim": "an undeclared claim", "seen": "it holds", "met": "yes" },
            ],
            "figures": [
                { "id": "throughput.jitter", "name": "retry=jitter: throughput", "unit": "units/s", "samples": [1.5] },
            ],
            "tables": [{
                "id": "totals",
                "title": "Ledger totals over all runs",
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
