//! The declared ids of reports.

use locklab_test_support::{report_ids, repository};

/// `assert_ids` sees only the reports that tests produce. This also covers rare checks.
#[test]
fn every_report_id_matches_a_text_in_the_code() {
    let mut code = String::new();
    for (path, text) in repository::package_files() {
        if !path.ends_with("tests.rs") {
            let text = text.split("#[cfg(test)]\nmod tests {").next().unwrap();
            // Joins the lines of string literals.
            code.extend(text.split("\\\n").map(str::trim_start));
        }
    }
    let mut stale = report_ids::declarations();
    stale.retain(|it| {
        let literals = it.pattern.split(['{', '}']).step_by(2);
        !literals.map(|it| it.trim_matches([' ', ',', ':'])).all(|it| code.contains(it))
    });
    let stale: Vec<String> =
        stale.iter().map(|it| format!("{} {} = {}", it.kind, it.id, it.pattern)).collect();
    assert!(stale.is_empty(), "update these patterns in {}: {stale:#?}", report_ids::PATH);
}
