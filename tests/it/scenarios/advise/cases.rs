//! Every path through the decision tree, and helpers to read the page `/which`.

use std::process::Output;

use crate::support::binary::{command, output};
use locklab_scenarios::decision::Decision;

/// The decision at every leaf of the tree.
pub fn all() -> Vec<Decision> {
    below(&[])
}

/// The decision for the query of a URL.
pub fn decide(query: &str) -> Decision {
    let pairs = query.split('&').filter_map(|pair| pair.split_once('='));
    let pairs: Vec<_> = pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
    Decision::from_query(&pairs)
}

fn below(answers: &[(String, String)]) -> Vec<Decision> {
    let decision = Decision::from_query(answers);
    let Some(&(question, _)) = decision.steps.get(answers.len()) else { return vec![decision] };
    let branches = question.answers.iter().flat_map(|answer| {
        below(&[answers, &[(question.name.to_owned(), answer.value.to_owned())]].concat())
    });
    branches.collect()
}

/// The URL of a decision's page.
pub fn path(decision: &Decision) -> String {
    let pairs =
        decision.steps.iter().map(|(question, it)| format!("{}={}", question.name, it.value));
    format!("/which?{}", pairs.collect::<Vec<_>>().join("&"))
}

/// Runs a `locklab advise` command line. Without a `PATH`, no backend starts, and the advice is
/// printed at once.
pub async fn advise(line: &str) -> Output {
    let mut advise = command(&line.split_whitespace().skip(1).collect::<Vec<_>>());
    advise.env("PATH", "/nowhere");
    output(advise).await
}

/// The text of an HTML page.
pub fn without_tags(html: &str) -> String {
    let text: String =
        html.split('<').map(|part| part.split_once('>').map_or(part, |(_, text)| text)).collect();
    [("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&#39;", "'"), ("&amp;", "&")]
        .iter()
        .fold(text, |text, (entity, character)| text.replace(entity, character))
}
