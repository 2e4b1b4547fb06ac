//! Full-text search over the sections of the manual.

use maud::{Html, html};

use super::{
    markdown::Section,
    terms::{self, frequency},
};
use locklab_report::counted;

const RESULTS_MAX: usize = 20;
/// A section is listed if it has at least this share of the best score.
const SCORE_SHARE_MIN: f64 = 0.2;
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
    /// How well the section matches each term.
    matches: Vec<f64>,
    score: f64,
}

/// Lists the sections that match a query, the best first.
pub fn results(query: &str, pages: &[Source<'_>]) -> Html {
    let terms = terms::of(query);
    let mut hits = matches(&terms, pages);
    let sections_with = |term: usize| hits.iter().filter(|hit| hit.matches[term] > 0.0).count();
    let counts = Vec::from_iter((0..terms.len()).map(sections_with));
    let unknown = Vec::from_iter(terms.iter().zip(&counts).filter(|(_, count)| **count == 0));
    // Hyphens are kept at first, for names such as `late-release`.
    let unhyphenated = query.replace('-', " ");
    if unknown.iter().any(|(term, _)| term.contains('-')) && !unhyphenated.trim().is_empty() {
        return results(&unhyphenated, pages);
    }
    rank(&mut hits, &counts);
    let is_partial = hits.iter().all(|hit| hit.matches.contains(&0.0));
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
                @if is_partial && !hits.is_empty() { ". None has all your words." }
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

/// Compares every section with the terms. The score is only the bonus for a section's name.
fn matches<'a>(terms: &[String], pages: &[Source<'a>]) -> Vec<Hit<'a>> {
    let all = || pages.iter().flat_map(|page| page.sections.iter().chain(page.definitions));
    let mean_length = all().map(|it| it.text.len()).sum::<usize>() as f64 / all().count() as f64;
    let mut hits = Vec::new();
    for &Source { name: page, about, sections, definitions } in pages {
        let title = sections.first().map_or(page, |it| &it.heading);
        for (index, section) in sections.iter().chain(definitions).enumerate() {
            let about = if index == 0 { about } else { "" };
            // A whole page about the query comes first, then its definition, then any section.
            let bonus = match index {
                _ if !is_named(section, terms) => 0.0,
                0 => 3.0,
                _ if index >= sections.len() => 2.0,
                _ => 1.0,
            };
            let topic = terms::with_words_of_names(&section.heading) + " " + &about.to_lowercase();
            let [page_title, text] = [title, &section.text].map(str::to_lowercase);
            // As in BM25, repeats count less and less, and so do matches in a long text.
            let length = 0.5 + 0.5 * text.len() as f64 / mean_length;
            let matches = terms.iter().map(|term| {
                let repeats = frequency(&text, term) / length;
                1.5 * frequency(&topic, term).min(1.0)
                    + 0.3 * frequency(&page_title, term).min(1.0)
                    + 2.0 * repeats / (repeats + 1.5)
            });
            hits.push(Hit {
                page,
                title,
                about,
                section,
                matches: matches.collect(),
                score: bonus,
            });
        }
    }
    hits
}

/// Sorts the sections by score, and drops poor matches. `counts` says how many have each term: a
/// rare term weighs more, and a section loses by the weight of the terms that it lacks.
fn rank(hits: &mut Vec<Hit<'_>>, counts: &[usize]) {
    let rarity = |count: &usize| (hits.len() as f64 / (1 + count) as f64).ln_1p();
    let weights = Vec::from_iter(counts.iter().map(rarity));
    let total: f64 = weights.iter().sum();
    for hit in &mut *hits {
        let found = || weights.iter().zip(&hit.matches).filter(|(_, matched)| **matched > 0.0);
        let coverage = found().map(|(weight, _)| weight / total).sum::<f64>();
        let mean = found().map(|(weight, matched)| matched * weight / total).sum::<f64>();
        hit.score += coverage * mean;
    }
    hits.sort_by(|one, other| other.score.total_cmp(&one.score));
    let best = hits.first().map_or(0.0, |hit| hit.score);
    hits.retain(|hit| hit.score > SCORE_SHARE_MIN * best);
}

/// Whether the query is a section's heading, or one of the synonyms in it.
fn is_named(section: &Section, terms: &[String]) -> bool {
    let is_query = |name: &str| terms::of(name) == terms;
    is_query(&section.heading) || section.heading.split(',').any(is_query)
}

/// The words around the first match, with all matches marked. They come from the page's
/// description if only that matches.
fn excerpt(text: &str, about: &str, terms: &[String]) -> Html {
    let is_match =
        |word: &&str| terms.iter().any(|term| frequency(&word.to_lowercase(), term) > 0.0);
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
