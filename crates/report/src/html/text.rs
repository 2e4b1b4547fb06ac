//! Renders the texts of a report, which mark code with backticks. Everything else is escaped.

use maud::{Html, html};

/// Renders text in which backticks mark names.
pub fn prose(text: &str) -> Html {
    with_code(text, |plain| html! { (plain) })
}

/// Like [`prose`]. In addition, flags are code, and pages of the manual are links.
pub fn linked(text: &str) -> Html {
    with_code(
        text,
        |plain| html! { @for word in plain.split_inclusive(' ') { (render_word(word)) } },
    )
}

/// Renders pairs of backticks as code, and the rest with `plain`. A single backtick is text.
fn with_code(text: &str, plain: impl Fn(&str) -> Html) -> Html {
    let mut rest = text;
    let mut pairs = Vec::new();
    while let Some((before, after)) = rest.split_once('`')
        && let Some((name, after)) = after.split_once('`')
    {
        pairs.push((before, name));
        rest = after;
    }
    html! { @for (before, name) in pairs { (plain(before)) code { (name) } } (plain(rest)) }
}

fn render_word(word: &str) -> Html {
    let (before, rest) = word.split_at(usize::from(word.starts_with('(')));
    let (name, after) = rest.split_at(rest.trim_end_matches([' ', '.', ',', ':', ';', ')']).len());
    // The server has the pages of both manuals under `/docs/`.
    let served = name.trim_start_matches("checkers/");
    let is_flag = name.strip_prefix("--").is_some_and(|it| it.starts_with(char::is_lowercase));
    html! {
        @if is_guide(served) { (before) a href={ "/" (served) } { (name) } (after) }
        @else if is_flag { (before) code.flag { (name) } (after) }
        @else { (word) }
    }
}

/// Whether a text is the path of a page of the manual, with an optional anchor.
pub fn is_guide(text: &str) -> bool {
    let is_name = |it: &str| it.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
    let (path, anchor) = text.split_once('#').unwrap_or((text, ""));
    let page = path.strip_circumfix("docs/", ".md");
    page.is_some_and(is_name) && is_name(anchor)
}

/// Renders names of strategies, which are separated by commas.
pub fn strategies(names: &str) -> Html {
    html! {
        @for (number, name) in names.split(", ").enumerate() {
            @if number > 0 { ", " }
            code.strategy { (name) }
        }
    }
}

/// Splits a text into its first sentence, without the full stop, and the rest.
pub(super) fn first_sentence(text: &str) -> (&str, &str) {
    let is_in_code = |end: usize| !text[..end].matches('`').count().is_multiple_of(2);
    match text.match_indices(". ").find(|(end, _)| !is_in_code(*end)) {
        Some((end, _)) => (&text[..end], &text[end + 2..]),
        None => (text.trim_suffix('.'), ""),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn code_flags_and_guides_are_marked_and_the_rest_is_text() {
        for (text, expected) in [
            ("`a<b` and `c", "<code>a&lt;b</code> and `c"),
            ("add --expect=listed.", "add <code class=\"flag\">--expect=listed</code>."),
            ("(docs/a-b.md#c).", "(<a href=\"/docs/a-b.md#c\">docs/a-b.md#c</a>)."),
            ("checkers/docs/a.md", "<a href=\"/docs/a.md\">checkers/docs/a.md</a>"),
            ("`docs/a.md --b`", "<code>docs/a.md --b</code>"),
            ("docs/\"><b>.md docs/../a.md -- é(", "docs/&quot;&gt;&lt;b&gt;.md docs/../a.md -- é("),
        ] {
            assert_eq!(linked(text).into_string(), expected);
        }
    }

    #[test]
    fn a_sentence_does_not_end_in_code() {
        assert_eq!(first_sentence("Run `a. b` now. Then wait."), ("Run `a. b` now", "Then wait."));
        assert_eq!(first_sentence("It took 1.5 s."), ("It took 1.5 s", ""));
    }
}
