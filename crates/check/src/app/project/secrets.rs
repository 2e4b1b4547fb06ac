//! The passwords, cookies and tokens of recorded requests, which no report may show.

use std::{
    collections::{BTreeSet, HashSet},
    mem,
    ops::Range,
};

use base64::prelude::{BASE64_STANDARD, Engine};
use hyper::{HeaderMap, Uri, header};
use percent_encoding::percent_decode;
use serde_json::Value;

use crate::app::project::recorded_request::RecordedRequest;

/// A report shortens values, so any piece of a secret with this many bytes is masked.
const PIECE: usize = 8;
/// For the requests that are checked, and again for the others. A cookie that changes with each
/// response fills only the second set.
const PIECES_MAX: usize = 1_500_000;
/// A shorter password is masked as a whole word. A shorter cookie is no secret.
const WORDS_MAX: usize = 1_000;
/// How much of a body is searched, from its start and from its end.
const SEARCHED_MAX: usize = 1 << 20;
/// Parts of the names of fields and headers that hold a secret.
const SECRET_NAMES: [&str; 11] = [
    "api-key",
    "api_key",
    "apikey",
    "authorization",
    "csrf",
    "pass",
    "pwd",
    "retype",
    "secret",
    "token",
    "xsrf",
];
/// How the usual password hashes begin. A leaked hash allows an offline attack on the password.
const HASH_PREFIXES: [&str; 10] = [
    "$2a$",
    "$2b$",
    "$2y$",
    "argon2i$",
    "argon2id$",
    "pbkdf2-sha",
    "pbkdf2:sha",
    "pbkdf2_sha",
    "scrypt$",
    "scrypt:",
];
const MASK: &str = "***";

#[derive(Debug, Default)]
pub(crate) struct Secrets {
    checked: SecretSet,
    others: SecretSet,
}

#[derive(Debug, Default)]
struct SecretSet {
    pieces: HashSet<[u8; PIECE]>,
    words: BTreeSet<String>,
}

impl SecretSet {
    fn add_request(&mut self, uri: &Uri, headers: &HeaderMap, body: &[u8]) {
        for (name, value) in headers {
            let value = String::from_utf8_lossy(value.as_bytes());
            if name == header::COOKIE {
                let values = value.split(';').filter_map(|cookie| Some(cookie.split_once('=')?.1));
                values
                    .filter(|value| value.len() >= PIECE)
                    .for_each(|value| self.add_cookie(value));
            } else if is_secret_name(name.as_str()) {
                let credentials = value.rsplit(' ').next().unwrap_or_default();
                let basic = BASE64_STANDARD
                    .decode(credentials)
                    .ok()
                    .and_then(|bytes| String::from_utf8(bytes).ok());
                basic
                    .iter()
                    .filter_map(|login| login.split_once(':'))
                    .for_each(|(_, password)| self.add(password));
                self.add(credentials);
            }
        }
        self.add_form(uri.query().unwrap_or_default().as_bytes());
        let content_type = headers
            .get(header::CONTENT_TYPE)
            .and_then(|value| value.to_str().ok())
            .unwrap_or_default();
        let start = &body[..body.len().min(SEARCHED_MAX)];
        if content_type.starts_with("multipart/") {
            self.add_parts(start);
            self.add_parts(&body[body.len().saturating_sub(SEARCHED_MAX).max(start.len())..]);
        } else if let Ok(json) = serde_json::from_slice(start) {
            self.add_json(&json, false);
        } else {
            self.add_form(start);
        }
    }

    /// A cookie may also hold a message or a path, whose words are no secret.
    fn add_cookie(&mut self, value: &str) {
        let decoded = percent_decode(value.as_bytes()).decode_utf8_lossy();
        let words: Vec<&str> = decoded.split([' ', '+', '/']).collect();
        let is_random = |word: &&str| {
            word.len() >= 2 * PIECE
                || word.len() >= PIECE && word.contains(|it: char| it.is_ascii_digit())
        };
        let random: usize = words.iter().copied().filter(is_random).map(str::len).sum();
        if words.len() == 1 || 2 * random > decoded.len() {
            self.add(value);
        } else {
            words.into_iter().filter(is_random).for_each(|word| self.add(word));
        }
    }

    fn add_form(&mut self, form: &[u8]) {
        form_urlencoded::parse(form)
            .filter(|(name, _)| is_secret_name(name))
            .for_each(|(_, value)| self.add(&value));
    }

    fn add_parts(&mut self, body: &[u8]) {
        for part in String::from_utf8_lossy(body).split("; name=\"").skip(1) {
            let Some((head, content)) = part.split_once("\r\n\r\n") else { continue };
            if is_secret_name(head.split('"').next().unwrap_or_default())
                && !head.contains("filename=")
            {
                self.add(content.split("\r\n").next().unwrap_or_default());
            }
        }
    }

    fn add_json(&mut self, json: &Value, is_secret: bool) {
        match json {
            Value::String(text) if is_secret => self.add(text),
            Value::Array(items) => items.iter().for_each(|item| self.add_json(item, is_secret)),
            Value::Object(members) => members.iter().for_each(|(name, member)| {
                self.add_json(member, is_secret || is_secret_name(name));
            }),
            _ => {}
        }
    }

    fn add(&mut self, secret: &str) {
        let decoded = percent_decode(secret.as_bytes()).decode_utf8_lossy();
        let encoded: String = form_urlencoded::byte_serialize(secret.as_bytes()).collect();
        for form in [secret, &decoded, &encoded] {
            let room = PIECES_MAX.saturating_sub(self.pieces.len());
            self.pieces.extend(
                form.as_bytes()
                    .windows(PIECE)
                    .filter_map(|piece| <[u8; PIECE]>::try_from(piece).ok())
                    .take(room),
            );
        }
        if (3..PIECE).contains(&secret.len()) && self.words.len() < WORDS_MAX {
            self.words.insert(secret.to_owned());
        }
    }
}

impl Secrets {
    pub(crate) fn add(&mut self, request: &RecordedRequest, is_checked: bool) {
        let set = if is_checked { &mut self.checked } else { &mut self.others };
        set.add_request(&request.uri, &request.headers, &request.body);
    }

    pub(crate) fn mask(&self, text: &str) -> String {
        let sets = [&self.checked, &self.others];
        let mut is_hidden = vec![false; text.len()];
        for (start, _) in text
            .as_bytes()
            .windows(PIECE)
            .enumerate()
            .filter(|(_, piece)| sets.iter().any(|set| set.pieces.contains(*piece)))
        {
            is_hidden[start..start + PIECE].fill(true);
        }
        let words = sets.iter().flat_map(|set| &set.words);
        for (start, word) in words.flat_map(|word| text.match_indices(word)) {
            let end = start + word.len();
            if !text[..start].ends_with(char::is_alphanumeric)
                && !text[end..].starts_with(char::is_alphanumeric)
            {
                is_hidden[start..end].fill(true);
            }
        }
        password_hashes(text).for_each(|range| is_hidden[range].fill(true));
        let mut masked = String::new();
        let mut was_hidden = false;
        for (index, character) in text.char_indices() {
            match (is_hidden[index], mem::replace(&mut was_hidden, is_hidden[index])) {
                (false, _) => masked.push(character),
                (true, false) => masked += MASK,
                (true, true) => {}
            }
        }
        masked
    }
}

/// Where a text has password hashes, without the name of their algorithm.
fn password_hashes(text: &str) -> impl Iterator<Item = Range<usize>> {
    let prefixes = HASH_PREFIXES.iter().flat_map(|prefix| text.match_indices(prefix));
    prefixes.filter_map(|(start, prefix)| {
        let last = start + prefix.len() - 1;
        let is_part = |it: char| it.is_ascii_alphanumeric() || "$./+=,:".contains(it);
        let hash = text[last..].split(|it| !is_part(it)).next()?.trim_end_matches([',', '.']);
        Some(last + hash.find(['$', ':'])? + 1..last + hash.len())
    })
}

fn is_secret_name(name: &str) -> bool {
    let name = name.to_lowercase();
    SECRET_NAMES.iter().any(|part| name.contains(part)) && !name.contains("passenger")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_secret_is_masked_wherever_it_was_sent_and_however_it_is_cut() {
        let mut secrets = Secrets::default();
        let mut add = |uri: &str, headers: &[(&'static str, &str)], body: &str| {
            let headers = headers.iter().map(|(name, value)| {
                (header::HeaderName::from_static(name), value.parse().unwrap())
            });
            secrets.others.add_request(&uri.parse().unwrap(), &headers.collect(), body.as_bytes());
        };
        add(
            "/?access_token=query-0001",
            &[
                ("cookie", "lang=en; flash=An+ordinary+text; id=s%3Acookie-0002"),
                ("authorization", "Basic YW5uOmh1bnRlcjI="),
            ],
            "user[password]=form+0003%21&title=ordinary+text",
        );
        add(
            "/",
            &[("authorization", "Bearer bearer-0004")],
            r#"{"login": {"Password": "json-0005"}}"#,
        );
        add(
            "/",
            &[("content-type", "multipart/form-data; boundary=x")],
            "--x\r\nContent-Disposition: form-data; name=\"pwd\"\r\n\r\npart-0006\r\n--x--",
        );
        let text = "query-0001 's:cookie-00…' hunter2 'form 0003!' bearer-0004 json-0005 part-0006 en ordinary text";
        assert_eq!(secrets.mask(text), "*** '***…' *** '***' *** *** *** en ordinary text");
    }

    #[test]
    fn a_password_hash_shows_only_its_algorithm() {
        for (text, masked) in [
            ("password=pbkdf2_sha256$870000$Zk3$a+b/c=, id=1", "password=pbkdf2_sha256$***, id=1"),
            ("VALUES ('$2y$12$N9qo8uLO./ickg…', $2)", "VALUES ('$2y$***…', $2)"),
            ("is $argon2id$v=19$m=65536,t=3,p=4$c29t$RdesA.", "is $argon2id$***."),
            ("'scrypt:32768:8:1$Ab1$9f'", "'scrypt:***'"),
            ("algorithm=pbkdf2_sha256, price=$2", "algorithm=pbkdf2_sha256, price=$2"),
        ] {
            assert_eq!(Secrets::default().mask(text), masked);
        }
    }

    #[test]
    fn other_requests_leave_room_for_the_secrets_of_a_checked_one() {
        let mut secrets = Secrets::default();
        secrets.others.pieces.extend((0..PIECES_MAX as u64).map(u64::to_le_bytes));
        let login = RecordedRequest { body: "password=form-0001".into(), ..Default::default() };
        secrets.add(&login, true);
        assert_eq!(secrets.mask("form-0001"), "***");
    }
}
