//! Advice is one fix, and a case has applied it.

use std::fs;

use locklab_check::app;

use crate::case::{Case, PROGRAMS, Report};

pub fn assert_fits(case: &str, report: &Report) {
    let text = Vec::from_iter(report.text.split_whitespace()).join(" ");
    for words in ["FOR UPDATE", "REPEATABLE READ", "SERIALIZABLE", "transactions.md"] {
        assert!(report.has_sql || !text.contains(words), "{case} has no SQL: {text}");
    }
    for fix in report.items("findings").filter_map(|finding| finding["fix"]["text"].as_str()) {
        assert!(!fix.contains(" Or ") && !fix.contains(", or "), "{case} has two fixes: {fix}");
    }
}

pub fn assert_each_kind_is_followed(reports: &[(&Case, Report)]) {
    let mut untried = app::advice_kinds().to_vec();
    for (Case { name, twin, .. }, report) in reports {
        let Some(twin) = twin else { continue };
        let Some(kind) = report.advice_kind else { panic!("{name} has a twin, but no advice") };
        let Some((case, fixed)) = reports.iter().find(|(case, _)| case.name == *twin) else {
            panic!("the twin of {name} is no case: {twin}")
        };
        assert!(case.truth == "ok" && fixed.verdict() == "ok", "{twin} does not fix {name}");
        untried.retain(|other| *other != kind);
    }
    assert!(untried.is_empty(), "name a twin that follows each of these: {untried:?}");
}

#[test]
fn the_redis_snippets_are_the_tested_code() {
    let [page, program] = ["../../../docs/redis-fixes.md", "fixes/keys.py"]
        .map(|path| fs::read_to_string(format!("{PROGRAMS}/{path}")).unwrap());
    let snippets = Vec::from_iter(page.split("```python\n").skip(1));
    assert!(!snippets.is_empty());
    for (snippet, _) in snippets.iter().filter_map(|rest| rest.split_once("```")) {
        assert!(program.contains(snippet), "fixes/keys.py lacks:\n{snippet}");
    }
}
