//! The text that ends most reports. It has one snapshot, so that a rewording changes one file.

use std::collections::BTreeMap;

use crate::case::{Case, Report};

/// Returns the report with `[footer]` in place of its footer, and that footer on one line.
pub fn split(report: &str) -> Option<(String, String)> {
    let start = match report.find("\nNot compared: ") {
        Some(newline) => newline + 1,
        // A failure's footer follows its count of schedules.
        None => {
            let count = report.find("\nRan ")?;
            count + report[count..].find(". ")? + 2
        }
    };
    let (before, rest) = report.split_at(start);
    // The count of pairs may follow.
    let is_footer = |line: &&str| !line.starts_with(|it: char| it == '\n' || it.is_ascii_digit());
    let length = rest.split_inclusive('\n').take_while(is_footer).map(str::len).sum();
    let (footer, after) = rest.split_at(length);
    let footer = Vec::from_iter(footer.split_whitespace()).join(" ");
    Some((format!("{before}[footer]\n{after}"), footer))
}

/// Each distinct footer, with the cases whose reports have it.
pub fn list(reports: &[(&Case, Report)]) -> String {
    let mut cases = BTreeMap::<String, String>::new();
    for (case, report) in reports {
        if let Some((_, footer)) = split(&report.text) {
            *cases.entry(footer).or_default() += &format!("  {}\n", case.name);
        }
    }
    Vec::from_iter(cases.iter().map(|(footer, names)| format!("{footer}\n{names}"))).join("\n")
}
