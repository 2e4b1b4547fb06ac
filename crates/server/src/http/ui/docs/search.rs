//! Full-text search over the sections of the manual.

use std::cmp::Reverse;

use maud::{Html, html};

use super::markdown::Section;
use locklab_report::counted;

/// Further words of a query are ignored, which bounds the cost of a search.
const TERMS_MAX: usize = 8;
const RESULTS_MAX: usize = 20;
/// The length of an excerpt, and how much of it precedes the match, in words.
const EXCERPT_WORDS: usize = 26;
const LEAD_IN_WORDS: usize = 6;

/// A page to search.
pub struct Source<'a> {
    /// Its file name.
    pub name: &'a str,
    /// Its description, which is searched as part of its first section.
    pub about: &'a str,
    pub sections: &'a [Section],
    pub definitions: &'a [Section],
}

struct Hit<'a> {
    page: &'a str,
    title: &'a str,
    /// The page's description, if this is its first section.
    about: &'a str,
    section: &'a Section,
    score: usize,
}

/// Lists the sections that contain every word of the query, the best match first.
pub fn results(query: &str, pages: &[Source<'_>]) -> Html {
    let query = query.to_lowercase();
    let terms: Vec<&str> = query.split_whitespace().take(TERMS_MAX).map(stem).collect();
    let hits = find(&terms, pages);
    // Hyphens are kept at first, for names such as `late-release`.
    let unhyphenated = query.replace('-', " ");
    if hits.is_empty() && unhyphenated != query && !unhyphenated.trim().is_empty() {
        return results(&unhyphenated, pages);
    }
    html! {
        div.results {
            p.seen {
                @match hits.len() {
                    0 => "No results. Try fewer or shorter words.",
                    count if count > RESULTS_MAX => {
                        "The best " (RESULTS_MAX) " of " (count) " results"
                    }
                    count => (counted(count as u64, "result", "results")),
                }
            }
            ol {
                @for Hit { page, title, about, section, .. } in hits.iter().take(RESULTS_MAX) {
                    li {
                        a href={ "/docs/" (page) "#" (section.anchor) } {
                            strong { (section.heading) }
                            @if section.heading != *title { " " small { (title) } }
                            " " span { (excerpt(&section.text, about, &terms)) }
                        }
                    }
                }
            }
        }
    }
}

fn find<'a>(terms: &[&str], pages: &[Source<'a>]) -> Vec<Hit<'a>> {
    let mut hits = Vec::new();
    for &Source { name: page, about, sections, definitions } in pages {
        let title = sections.first().map_or(page, |it| &it.heading);
        hits.extend(sections.iter().chain(definitions).enumerate().filter_map(
            |(index, section)| {
                let about = if index == 0 { about } else { "" };
                // A whole page about the query comes first, then its definition, then any section.
                let weight = match index {
                    0 => 60,
                    _ if index >= sections.len() => 40,
                    _ => 20,
                };
                let bonus = weight * usize::from(is_named(section, terms));
                let score = score(terms, title, about, section)? + bonus;
                Some(Hit { page, title, about, section, score })
            },
        ));
    }
    hits.sort_by_key(|hit| Reverse(hit.score));
    hits
}

/// Removes punctuation and a plural `s`, so that "Tokens?" finds "token".
fn stem(word: &str) -> &str {
    let trimmed = word.trim_matches(['"', '\'', '`', ',', '.', '?']);
    let word = if trimmed.is_empty() { word } else { trimmed };
    word.strip_suffix('s').filter(|stem| stem.len() > 3).unwrap_or(word)
}

/// How many words begin with a term. "lease" does not match "release".
fn matches(text: &str, term: &str) -> usize {
    let starts_word = |index: usize| !text[..index].ends_with(char::is_alphabetic);
    let is_word = term.starts_with(char::is_alphabetic);
    text.match_indices(term).filter(|(index, _)| !is_word || starts_word(*index)).count()
}

/// Whether a term is a whole word of the text, or its singular.
fn has_word(text: &str, term: &str) -> bool {
    text.match_indices(term).any(|(index, _)| {
        let rest = &text[index + term.len()..];
        !text[..index].ends_with(char::is_alphanumeric)
            && !rest.trim_prefix('s').starts_with(char::is_alphanumeric)
    })
}

/// How well a section matches. `None` if a term is missing. Whole words count most, and then a
/// match in a heading or in the page's description.
fn score(terms: &[&str], title: &str, about: &str, section: &Section) -> Option<usize> {
    let [title, about, heading, text] =
        [title, about, &section.heading, &section.text].map(str::to_lowercase);
    let term_score = |term: &&str| {
        let is_topic = heading.contains(term) || matches(&about, term) > 0;
        let in_headings = 10 * usize::from(is_topic) + 2 * usize::from(title.contains(term));
        let is_whole = [&heading, &about, &text].iter().any(|it| has_word(it, term));
        Some(50 * usize::from(is_whole) + in_headings + matches(&text, term).min(5))
            .filter(|score| *score > 0)
    };
    terms.iter().map(term_score).sum()
}

/// Whether the query is a section's heading, or one of the synonyms in it.
fn is_named(section: &Section, terms: &[&str]) -> bool {
    let is_query = |name: &str| name.split_whitespace().map(stem).eq(terms.iter().copied());
    let heading = section.heading.to_lowercase();
    is_query(&heading) || heading.split(',').any(is_query)
}

/// The words around the first match, with all matches marked. They come from the page's
/// description if only that matches.
fn excerpt(text: &str, about: &str, terms: &[&str]) -> Html {
    let is_match = |word: &&str| terms.iter().any(|term| matches(&word.to_lowercase(), term) > 0);
    let text = [text, about].into_iter().find(is_match).unwrap_or(text);
    let words: Vec<&str> = text.split_whitespace().collect();
    let start = words.iter().position(is_match).unwrap_or(0).saturating_sub(LEAD_IN_WORDS);
    html! {
        @if start > 0 { "… " }
        @for word in words.iter().skip(start).take(EXCERPT_WORDS) {
            @if is_match(word) { mark { (word) } } @else { (word) }
            " "
        }
        @if start + EXCERPT_WORDS < words.len() { "…" }
    }
}
