//! Restates a scenario's advice for the page of a race, whose reader has a form instead of flags.

use super::presets::{LABELS, Lesson, flag};

/// The flag of a race that no form has.
const PROCESSES: &str = "--processes";

/// Replaces each flag of a race by the label of its field. Advice is a sentence, with `, or `
/// between alternatives. An alternative is dropped if the lesson lacks its field.
pub fn restate(text: &str, lesson: Lesson) -> String {
    let sentences = text.split(". ").filter_map(|sentence| {
        let alternatives = sentence.split(", or ").filter_map(|it| with_labels(it, lesson));
        Some(Vec::from_iter(alternatives).join(", or ")).filter(|it| !it.is_empty())
    });
    Vec::from_iter(sentences).join(". ")
}

fn with_labels(text: &str, lesson: Lesson) -> Option<String> {
    let words = text.split(' ').map(|word| {
        let is_named = |parameter: &str| word.strip_prefix("--") == Some(flag(parameter));
        match LABELS.iter().find(|(parameter, _)| is_named(parameter)) {
            Some((parameter, label)) => lesson.takes(parameter).then(|| format!("“{label}”")),
            None => (word != PROCESSES).then(|| word.to_owned()),
        }
    });
    Some(words.collect::<Option<Vec<_>>>()?.join(" "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn advice_names_only_fields_that_the_lesson_has() {
        for (lesson, text, expected) in [
            (Lesson::NoLock, "Raise --work or --concurrency", "Raise “Work” or “Buyers”"),
            (
                Lesson::NoLock,
                "Use another --retry, or more --processes",
                "Use another “Retry policy”",
            ),
            (
                Lesson::Mistake,
                "No race. Raise --work, or try another --retry",
                "No race. Raise “Work”",
            ),
            (Lesson::Mistake, "Locks expired. Raise --ttl", "Locks expired"),
            // The flags of the server are for its operator.
            (
                Lesson::Pause,
                "Set --ttl to at most 1.5s, or raise --redlock-restart-delay",
                "Set “TTL” to at most 1.5s, or raise --redlock-restart-delay",
            ),
        ] {
            assert_eq!(restate(text, lesson), expected);
        }
    }
}
