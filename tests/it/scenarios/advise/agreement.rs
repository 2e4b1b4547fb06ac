//! The page `/which`, `locklab advise` and `docs/choosing.md` ask the same questions, and give the
//! same advice for every case.

use super::cases::{self, without_tags};
use crate::support::{binary::text, locklab_server::Server, repository::read};
use locklab_experiments::decision::Decision;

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
        let strategy = advice.strategy.map(|id| id.row().name);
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

/// The numbered questions of the manual, each with its list of answers.
fn documented_questions() -> Vec<(String, Vec<String>)> {
    let page = read("docs/choosing.md");
    let list = page.split("\n\n").find(|paragraph| paragraph.starts_with("1. ")).unwrap();
    let mut questions: Vec<(String, Vec<String>)> = Vec::new();
    for line in list.lines() {
        if let Some(question) = line.strip_prefix(&format!("{}. ", questions.len() + 1)) {
            questions.push((plain(question), Vec::new()));
            continue;
        }
        let (_, answers) = questions.last_mut().unwrap();
        match line.trim_start().strip_prefix("- ") {
            Some(answer) => answers.push(answer.to_owned()),
            None => answers.last_mut().unwrap().push_str(line),
        }
    }
    questions
}

/// Follows the manual's "go to" references with the answers of a decision, and returns its advice.
fn documented_advice(decision: &Decision) -> String {
    let questions = documented_questions();
    let mut next = ": go to 1.".to_owned();
    for (question, answer) in &decision.steps {
        let number = next.strip_prefix(": go to ").unwrap_or_else(|| panic!("too early: {next}"));
        let (text, answers) =
            &questions[number.trim_end_matches('.').parse::<usize>().unwrap() - 1];
        assert_eq!((text, answers.len()), (&plain(question.text), question.answers.len()));
        let index = question.answers.iter().position(|it| it.value == answer.value).unwrap();
        let rest = answers[index].strip_prefix(answer.label);
        next = rest.unwrap_or_else(|| panic!("{text} lacks {:?}", answer.label)).to_owned();
    }
    next
}

#[test]
fn manual_agrees_on_every_case() {
    for decision in cases::all() {
        let advice = &decision.advice;
        let documented = documented_advice(&decision);
        assert!(plain(&documented).contains(&plain(advice.headline)), "{advice:?}: {documented}");
        // The manual names no strategy for advice that has a page of its own.
        if let (Some(id), true) = (advice.strategy, documented.contains("(`")) {
            assert!(documented.contains(&format!("`{}`", id.row().name)), "{id:?}: {documented}");
        }
    }
}
