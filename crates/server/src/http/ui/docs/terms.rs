//! Turns a query into search terms, and finds them in a text.

/// Further words of a query are ignored, which bounds the cost of a search.
const TERMS_MAX: usize = 8;

/// Words that make a question, but say nothing about its topic.
const STOP_WORDS: &[&str] = &[
    "a", "about", "an", "and", "are", "be", "can", "could", "did", "do", "does", "for", "from",
    "happens", "how", "i", "if", "in", "is", "it", "its", "me", "mean", "means", "my", "of", "on",
    "or", "should", "so", "that", "the", "there", "this", "to", "vs", "was", "we", "what",
    "what's", "when", "where", "which", "who", "why", "will", "with", "you", "your",
];

/// The endings of a word's forms, each with the length of the shortest stem before it.
const ENDINGS: [(&str, usize); 8] =
    [("ies", 3), ("ied", 3), ("ing", 4), ("ed", 4), ("es", 4), ("s", 3), ("e", 4), ("y", 4)];

/// How much a word counts that only begins with a term, as "postgresql" does with "postgres".
const PREFIX_WEIGHT: f64 = 0.25;

/// The stems of a query's words, in lower case. Stop words count only if there are no others.
pub fn of(query: &str) -> Vec<String> {
    let query = query.to_lowercase().replace('’', "'");
    let words = Vec::from_iter(query.split_whitespace().map(without_punctuation));
    let has_topic = words.iter().any(|word| !STOP_WORDS.contains(word));
    let topics = words.into_iter().filter(|word| !has_topic || !STOP_WORDS.contains(word));
    topics.take(TERMS_MAX).map(|word| stem(word).to_owned()).collect()
}

fn without_punctuation(word: &str) -> &str {
    let trimmed = word.trim_matches(['"', '\'', '`', ',', '.', '?', '!', '“', '”']);
    if trimmed.is_empty() { word } else { trimmed }
}

/// Removes an ending, so that "expires" finds "expired" and "expiry".
fn stem(word: &str) -> &str {
    let mut stems = ENDINGS.iter().filter_map(|(ending, shortest)| {
        word.strip_suffix(ending).filter(|stem| stem.len() >= *shortest)
    });
    stems.next().unwrap_or(word)
}

/// How often a text in lower case has a term. "lease" does not match "release".
pub fn frequency(text: &str, term: &str) -> f64 {
    let is_word = term.starts_with(char::is_alphabetic);
    let starts = text.match_indices(term).map(|(index, _)| index);
    let starts = starts.filter(|index| !is_word || !text[..*index].ends_with(char::is_alphabetic));
    let weight = |index: usize| {
        let rest = text[index + term.len()..].split(|it: char| !it.is_alphanumeric()).next();
        let rest = rest.unwrap_or_default();
        let is_whole = rest.is_empty() || ENDINGS.iter().any(|(ending, _)| *ending == rest);
        if is_whole { 1.0 } else { PREFIX_WEIGHT }
    };
    starts.map(weight).sum()
}

/// A heading in lower case, followed by the words of a name such as `BackendDown`.
pub fn with_words_of_names(heading: &str) -> String {
    let mut words = String::new();
    for letter in heading.chars() {
        if letter.is_uppercase() && words.ends_with(char::is_lowercase) {
            words.push(' ');
        }
        words.push(letter);
    }
    format!("{heading} {words}").to_lowercase()
}
