//! Turns the clauses of a report into sentences for its pages.

/// Capitalizes the first letter.
pub fn capitalized(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}

/// Capitalizes a text that begins with a plain word, and ends it with a full stop.
#[must_use]
pub fn sentence(text: &str) -> String {
    sentence_keeping(&[], text)
}

/// Like [`sentence`], but these identifiers keep their case.
#[must_use]
pub fn sentence_keeping(identifiers: &[&str], text: &str) -> String {
    let first = text.split([' ', ',', ':']).next().unwrap_or_default();
    let is_word = first.chars().all(|it| it.is_ascii_lowercase() || it == '\'');
    let is_identifier = identifiers.contains(&first);
    let mut sentence = if is_word && !is_identifier { capitalized(text) } else { text.to_owned() };
    if !text.is_empty() && !text.ends_with(['.', '?', '!']) {
        sentence.push('.');
    }
    sentence
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn identifiers_keep_their_case() {
        assert_eq!(sentence("the lock expires"), "The lock expires.");
        assert_eq!(sentence_keeping(&["etcd"], "etcd is down."), "etcd is down.");
        assert_eq!(sentence("retry=fifo queues clients"), "retry=fifo queues clients.");
        assert_eq!(sentence(""), "");
    }
}
