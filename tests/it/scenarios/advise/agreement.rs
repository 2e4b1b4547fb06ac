//! The page `/which`, `locklab advise` and `docs/choosing.md` ask the same questions, and give the
//! same advice for every case.

use super::cases::{self, without_tags};
use crate::support::{binary::text, locklab_server::Server, repository::read};
use locklab_scenarios::decision::Decision;

/// A text without line breaks and Markdown, in lower case.
fn plain(text: &str) -> String {
    let text: String = (text.split("](").enumerate())
        .map(|(index, part)| if index == 0 { part } else { part.split_once(')').unwrap().1 })
        .collect();
    let words: Vec<&str> = text.split_whitespace().collect();
    words.join(" ").replace(['`', '[', '*'], "").replace('…', "...").to_lowercase()
}

#[tokio::test]
async fn page_and_command_agree_on_every_case() {
    let server = Server::start(&[]);
    let decisions = cases::all();
    assert!(decisions.len() >= 24, "{} cases", decisions.len());
    for decision in decisions {
        let advice = &decision.advice;
        let path = cases::path(&decision);
        let html = server.get(&path).await.with_status(200).text;
        let page = without_tags(&html);
        assert!(
            page.contains(&decision.command()) && page.contains(&advice.code),
            "{path}: {page}"
        );

        let printed = text(&cases::advise(&decision.command()).await.stdout);
        assert!(printed.lines().count() <= 25, "{path}: {printed}");
        assert!(printed.lines().all(|line| line.chars().count() <= 80), "{path}: {printed}");
        let code: String = advice.code.lines().map(|line| format!("  {line}\n")).collect();
        assert!(printed.contains(&code), "{path}: the code is not wrapped: {printed}");

        let page = plain(&page);
        let printed = plain(&printed);
        assert!(printed.starts_with(&plain(advice.headline)), "{path}: {printed}");
        let strategy = advice.strategy.map(|id| id.name());
        let optional = [strategy, advice.limit.as_deref(), advice.run_id, advice.note];
        let optional = optional.into_iter().flatten();
        let answers = decision.steps.iter().map(|(_, answer)| answer.label);
        for part in [advice.headline, advice.reason, advice.risk].into_iter().chain(optional) {
            let part = plain(part);
            assert!(page.contains(&part) && printed.contains(&part), "{path}: {part}\n{printed}");
        }
        assert!(printed.contains(&plain(&answers.collect::<Vec<_>>().join(" > "))), "{printed}");
        for (question, answer) in &decision.steps {
            let chosen = format!("aria-current=\"true\">{}</a>", answer.label);
            assert!(html.contains(question.text) && html.contains(&chosen), "{path}: {chosen}");
        }
    }
}

/// The cells of a table's row.
fn cells(row: &str) -> Vec<&str> {
    row.trim_matches('|').split('|').map(str::trim).collect()
}

/// The advice of each row of the manual that has the answers of a decision. A table has a column
/// for each of its questions, and then one for the advice.
fn documented_advice(decision: &Decision) -> Vec<String> {
    let is_chosen = |text: &str, cell: &str| {
        let step = decision.steps.iter().find(|(question, _)| question.text == text);
        step.map_or("Any", |(_, answer)| answer.label).starts_with(cell)
    };
    let (last_question, _) = decision.steps.last().unwrap();
    let page = read("docs/choosing.md");
    let mut found = Vec::new();
    for table in page.split("\n\n").filter(|table| table.contains(last_question.text)) {
        let questions = cells(table.lines().next().unwrap());
        for row in table.lines().skip(2) {
            let mut answers = cells(row);
            let advice = answers.pop().unwrap();
            if questions.iter().zip(answers).all(|(&text, cell)| is_chosen(text, cell)) {
                found.push(advice.to_owned());
            }
        }
    }
    found
}

#[test]
fn manual_agrees_on_every_case() {
    for decision in cases::all() {
        let advice = &decision.advice;
        let rows = documented_advice(&decision);
        let documented = rows.iter().find(|row| plain(row).contains(&plain(advice.headline)));
        let documented = documented.unwrap_or_else(|| panic!("{advice:?}: {rows:?}"));
        // The manual names no strategy for advice that has a page of its own.
        if let (Some(id), true) = (advice.strategy, documented.contains("(`")) {
            assert!(documented.contains(&format!("`{}`", id.name())), "{id:?}: {documented}");
        }
    }
}
