//! The name of a Redis lock: its key with `*` for each id, such as `lock:order_*`.

use crate::{app::model::encoding, engine::redis_command::KeyId};

/// They join the words of a name, but also occur inside a UUID or a URL-safe token.
const JOINERS: [char; 2] = ['-', '_'];
/// Shorter text cannot be told from a name by its mix of characters.
const TOKEN_MIN: usize = 16;

pub(crate) fn lock_name((_, key): &KeyId) -> String {
    without_ids(&encoding::text(key))
}

/// Also has a `*` for what `mask` hides. Masking the name instead would leave parts of a secret.
pub(crate) fn masked_lock_name((_, key): &KeyId, mask: impl Fn(&str) -> String) -> String {
    let key = encoding::text(key);
    let masked = mask(&key);
    if masked == key {
        return without_ids(&key);
    }
    let start = common_length(key.chars(), masked.chars());
    let end = key.len() - common_length(key[start..].chars().rev(), masked[start..].chars().rev());
    without_ids(&format!("{}*{}", &key[..start], &key[end..]))
}

/// The glob pattern of the keys that begin with this name.
pub(crate) fn prefix_pattern(name: &str) -> String {
    let literals = name.split('*').filter(|it| !it.is_empty());
    let start = if name.starts_with('*') { "*" } else { "" };
    start.to_owned() + &String::from_iter(literals.map(|it| glob::Pattern::escape(it) + "*"))
}

fn common_length(one: impl Iterator<Item = char>, other: impl Iterator<Item = char>) -> usize {
    one.zip(other).take_while(|(one, other)| one == other).map(|(it, _)| it.len_utf8()).sum()
}

fn without_ids(key: &str) -> String {
    let is_separator = |it: char| !it.is_alphanumeric() && !JOINERS.contains(&it);
    map_parts(key, is_separator, |segment| {
        let segment = without_token(segment);
        let has_digit = segment.contains(char::is_numeric);
        map_parts(&segment, |it| JOINERS.contains(&it), |word| without_number(word, has_digit))
    })
}

fn map_parts(
    text: &str,
    is_separator: impl Fn(char) -> bool,
    map: impl Fn(&str) -> String,
) -> String {
    let parts = text.split_inclusive(&is_separator).map(|part| {
        let content = part.trim_end_matches(&is_separator);
        map(content) + &part[content.len()..]
    });
    parts.collect()
}

/// Keeps the words before and after a token, which may itself contain joiners.
fn without_token(segment: &str) -> String {
    let is_word = |part: &&str| part.len() >= 3 && part.chars().all(char::is_lowercase);
    let start: usize = segment.split(JOINERS).take_while(is_word).map(|it| it.len() + 1).sum();
    let suffix: usize = segment.rsplit(JOINERS).take_while(is_word).map(|it| it.len() + 1).sum();
    let end = segment.len().saturating_sub(suffix);
    match segment.get(start..end) {
        Some(rest) if is_token(rest) => format!("{}*{}", &segment[..start], &segment[end..]),
        _ => segment.to_owned(),
    }
}

/// A token mixes its cases, and has far more capitals than a name in camel case.
fn is_token(text: &str) -> bool {
    let cases =
        Vec::from_iter(text.chars().filter(|it| it.is_alphabetic()).map(char::is_uppercase));
    let capitals = cases.iter().filter(|is_upper| **is_upper).count();
    let changes = cases.array_windows().filter(|[one, next]| one != next).count();
    text.len() >= TOKEN_MIN && changes >= 3 && capitals * 4 >= cases.len()
}

/// `feed` is a word, unless it is beside digits, as in a UUID.
fn without_number(word: &str, is_beside_digit: bool) -> String {
    let hexadecimal_min = if is_beside_digit { 4 } else { 8 };
    let is_hexadecimal =
        word.len() >= hexadecimal_min && word.bytes().all(|it| it.is_ascii_hexdigit());
    let stem = word.trim_end_matches(char::is_numeric);
    if is_hexadecimal || stem.contains(char::is_numeric) {
        "*".to_owned()
    } else if stem == word {
        word.to_owned()
    } else {
        format!("{stem}*")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_are_replaced() {
        for (key, expected) in [
            ("lock_order_7", "lock_order_*"),
            (":1:user42", ":*:user*"),
            ("cart:9f86d081-abcd-4c7d-a123-0b0f00a08e6c", "cart:*-*-*-*-*"),
            ("cart:q7RtLx2B_Kw9nfYe4-paZ", "cart:*"),
            ("cart_-kTqZ_bWnRxGhLmPcVdQe_lock", "cart_*_lock"),
            ("ChargeCustomerCard_42", "ChargeCustomerCard_*"),
        ] {
            assert_eq!(without_ids(key), expected);
        }
    }

    #[test]
    fn words_are_kept() {
        for key in
            ["lock:{sneaker}", "lock:reserveInventoryItem", "lock:feed", "STOCK_LOCK_größe", ""]
        {
            assert_eq!(without_ids(key), key);
        }
    }

    #[test]
    fn no_part_of_a_secret_is_kept() {
        let key = (0, "lock:hunter2:cart".into());
        assert_eq!(masked_lock_name(&key, |it| it.replace("hunter2", "***")), "lock:*:cart");
    }

    #[test]
    fn the_pattern_matches_other_ids() {
        for (name, key) in [("lock:*", "lock:8"), ("*:a[*]", "1:a[2]"), ("a**b", "a1b"), ("a", "a")]
        {
            let pattern = glob::Pattern::new(&prefix_pattern(name)).unwrap();
            assert!(pattern.matches(key) && !pattern.matches("other"), "{pattern}");
        }
    }
}
