//! The declared ids of reports, and the assertion that a report has them.

use serde_json::Value;

use crate::repository;

/// The file that declares the ids.
pub const PATH: &str = "crates/report/src/ids.txt";

/// A line of that file, for one command.
pub struct Declaration {
    pub command: String,
    pub kind: String,
    /// For a column, `TABLE/COLUMN`.
    pub id: String,
    pub pattern: String,
}

pub fn declarations() -> Vec<Declaration> {
    let text = repository::read(PATH);
    let mut all = Vec::new();
    let mut commands = "";
    let mut table = "";
    for line in text.lines().map(str::trim).filter(|it| !it.is_empty() && !it.starts_with('#')) {
        if line.starts_with('[') {
            commands = line.trim_matches(['[', ']']);
            continue;
        }
        let (head, pattern) = line.split_once(" =").expect(line);
        let (kind, id) = head.split_once(' ').expect(line);
        assert!(["part", "check", "figure", "table", "column", "value"].contains(&kind), "{line}");
        if kind == "table" {
            table = id;
        }
        all.extend(commands.split(' ').map(|command| Declaration {
            command: command.to_owned(),
            kind: kind.to_owned(),
            id: if kind == "column" { format!("{table}/{id}") } else { id.to_owned() },
            pattern: pattern.trim_start().to_owned(),
        }));
    }
    all
}

/// Asserts that every item of a report has an id, and that every table has its declared columns.
pub fn assert_ids(report: &Value) {
    fn items<'a>(value: &'a Value, key: &str) -> impl Iterator<Item = &'a Value> + use<'a> {
        value[key].as_array().into_iter().flatten()
    }
    let command = &report["scenario"];
    let require = |id: &Value, kind: &str, text: &Value| {
        assert!(id.is_string(), "the {kind} {text} of {command} has no id: declare it in {PATH}");
    };
    let mut declared = declarations();
    declared.retain(|it| *command == it.command && it.kind == "column" && !it.id.contains('{'));
    for part in items(report, "parts") {
        require(&part["id"], "part", &part["title"]);
        items(part, "checks").for_each(|it| require(&it["id"], "check", &it["claim"]));
        items(part, "figures").for_each(|it| require(&it["id"], "figure", &it["name"]));
        for table in items(part, "tables") {
            require(&table["id"], "table", &table["title"]);
            for (index, name) in items(table, "columns").enumerate() {
                require(&table["column_ids"][index], "column", name);
            }
            let columns = declared.iter().filter_map(|it| it.id.split_once('/'));
            for (of, column) in columns.filter(|(of, _)| table["id"] == *of) {
                let is_present = items(table, "column_ids").any(|id| id == column);
                assert!(is_present, "the table {of} of {command} has lost its column {column}");
            }
        }
    }
}
