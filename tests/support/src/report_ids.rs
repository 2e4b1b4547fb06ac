//! The assertion that every item of a report has an id.

use serde_json::Value;

fn items<'a>(value: &'a Value, key: &str) -> impl Iterator<Item = &'a Value> + use<'a> {
    value[key].as_array().into_iter().flatten()
}

/// Asserts that every id is well-formed, and that the columns of a table have distinct ones.
pub fn assert_ids(report: &Value) {
    let require = |id: &Value, text: &Value| {
        let is_allowed = |it: char| matches!(it, 'a'..='z' | '0'..='9' | '-');
        let is_word = |word: &str| !word.is_empty() && word.chars().all(is_allowed);
        let is_id = id.as_str().is_some_and(|id| id.split('.').all(is_word));
        assert!(is_id, "{text} of {} has the id {id}", report["scenario"]);
    };
    for part in items(report, "parts") {
        require(&part["id"], &part["title"]);
        items(part, "checks").for_each(|it| require(&it["id"], &it["claim"]));
        items(part, "figures").for_each(|it| require(&it["id"], &it["name"]));
        for table in items(part, "tables") {
            require(&table["id"], &table["title"]);
            for (index, name) in items(table, "columns").enumerate() {
                let id = &table["column_ids"][index];
                require(id, name);
                let count = items(table, "column_ids").filter(|other| *other == id).count();
                assert_eq!(count, 1, "columns of {} with the id {id}", table["title"]);
            }
        }
    }
}
