//! Finds the secrets of a request by the names of their fields.

use std::{collections::BTreeSet, io::Read, mem};

use base64::prelude::{BASE64_STANDARD, Engine};
use flate2::read::{GzDecoder, ZlibDecoder};
use hyper::{HeaderMap, Uri, header};
use percent_encoding::percent_decode_str;

use crate::app::model::{
    graphql,
    multipart::{self, Part},
};
use crate::engine::secrets::{
    index::WINDOW,
    naming::{is_random_secret, is_secret_name, looks_random},
};

/// How deep documents are nested in strings, as GraphQL in JSON in a form is.
const DEPTH_MAX: usize = 6;
const INFLATED_MAX: u64 = 64 << 20;
const FIELDS_MAX: usize = 100_000;
/// A shorter number, as in `max_tokens=100`, is an amount.
const DIGITS_MIN: usize = 4;

#[derive(Default)]
pub(super) struct Fields {
    pub secrets: BTreeSet<String>,
    pub cookies: BTreeSet<String>,
    /// The segments of the route, and the names of the secret fields.
    pub names: BTreeSet<String>,
    /// The GraphQL variables that are passed as secret arguments.
    variables: BTreeSet<String>,
}

impl Fields {
    pub(super) fn of(uri: &Uri, headers: &HeaderMap, body: &[u8]) -> Self {
        let mut fields = Self::default();
        fields.add_path(uri.path());
        for (name, value) in headers {
            fields.add_header(name.as_str(), &String::from_utf8_lossy(value.as_bytes()));
        }
        let header = |name| headers.get(name).and_then(|value| value.to_str().ok());
        let inflated = header(header::CONTENT_ENCODING).and_then(|coding| inflate(body, coding));
        let body = inflated.as_deref().unwrap_or(body);

        let add_content = |fields: &mut Self| {
            fields.add_form(uri.query().unwrap_or_default(), 0);
            match multipart::parts(headers, body) {
                Some(parts) => parts.for_each(|part| fields.add_part(&part)),
                None => fields.add_file(body),
            }
        };
        add_content(&mut fields);
        // A variable's value may come before its use.
        if !fields.variables.is_empty() {
            add_content(&mut fields);
        }
        fields
    }

    /// As in `/password/reset/TOKEN`.
    fn add_path(&mut self, path: &str) {
        let mut follows_secret_name = false;
        for segment in path.split('/') {
            if follows_secret_name && looks_random(segment) {
                self.secrets.insert(segment.to_owned());
            } else if !segment.contains(char::is_numeric) && !looks_random(segment) {
                self.names.insert(segment.to_owned());
            }
            follows_secret_name |= is_secret_name(segment);
        }
    }

    fn add_header(&mut self, name: &str, value: &str) {
        if name == header::COOKIE {
            for (name, value) in value.split(';').filter_map(|cookie| cookie.split_once('=')) {
                self.add_cookie(name, value.trim_matches('"'));
            }
        } else if name.ends_with("authorization") {
            let credentials = value.split_once(' ').map_or(value, |(_, rest)| rest);
            let basic = BASE64_STANDARD.decode(credentials).unwrap_or_default();
            // Stripe and others take an API key as the user's name.
            match str::from_utf8(&basic).ok().and_then(|login| login.split_once(':')) {
                Some((key, password)) if password.is_empty() || looks_random(key) => {
                    self.secrets.extend([key, password].map(str::to_owned));
                }
                login => self.secrets.extend(login.map(|(_, password)| password.to_owned())),
            }
            self.add_field(name, credentials, false, 0);
        } else {
            self.add_field(name, value, false, 0);
        }
    }

    /// A cookie may also hold a message or a path, whose words are no secret.
    fn add_cookie(&mut self, name: &str, value: &str) {
        let decoded = percent_decode_str(value).decode_utf8_lossy();
        let words: Vec<&str> = decoded.split([' ', '+', '/']).collect();
        let random = words.iter().copied().filter(|word| {
            word.len() >= 2 * WINDOW || word.len() >= WINDOW && word.contains(char::is_numeric)
        });
        if is_secret_name(name) && !is_constant(value)
            || words.len() == 1 && value.len() >= WINDOW
            || 2 * random.clone().map(str::len).sum::<usize>() > decoded.len()
        {
            self.cookies.insert(value.to_owned());
        } else {
            self.cookies.extend(random.map(str::to_owned));
        }
        self.add_text(&decoded, false, 1);
    }

    fn add_part(&mut self, part: &Part<'_>) {
        if let Ok(text) = str::from_utf8(part.content) {
            self.add_field(&part.name, text, false, 0);
        }
    }

    fn add_file(&mut self, content: &[u8]) {
        if !content.contains(&0) {
            self.add_text(&String::from_utf8_lossy(content), false, 0);
        }
    }

    fn add_field(&mut self, name: &str, value: &str, is_in_secret: bool, depth: usize) {
        let is_named = self.is_secret(name);
        let is_secret = is_in_secret || is_named || is_random_secret(name, value);
        if is_secret && !is_constant(value) && self.secrets.len() < FIELDS_MAX {
            self.names.extend(is_named.then(|| name.to_owned()));
            if !value.starts_with("{\"") {
                self.secrets.insert(value.to_owned());
            }
        }
        self.add_text(value, is_secret && value.starts_with(['{', '[']), depth + 1);
    }

    fn is_secret(&self, name: &str) -> bool {
        is_secret_name(name) || self.variables.contains(name.trim_start_matches('$'))
    }

    /// Searches a body, or a value that may be a document or a URL itself. Clients often declare a
    /// wrong content type, so the form of the text decides.
    fn add_text(&mut self, text: &str, is_secret: bool, depth: usize) {
        let text = text.trim();
        let has_syntax =
            ['=', ':', '>'].iter().any(|symbol| text.trim_end_matches('=').contains(*symbol));
        if depth > DEPTH_MAX || !has_syntax && !is_secret {
            return;
        }
        let authority =
            text.split_once("://").and_then(|(_, rest)| rest.split(['/', ' ', '"']).next());
        let login = authority.and_then(|authority| authority.rsplit_once('@')?.0.split_once(':'));
        self.secrets.extend(login.map(|(_, password)| password.to_owned()));
        let is_form = text
            .split_once('=')
            .is_some_and(|(name, _)| !name.contains([' ', '\n', '"', '{', '<', '(']));
        if is_form {
            text.lines().for_each(|line| self.add_form(line, depth));
        } else {
            self.add_document(text, is_secret, depth);
        }
    }

    fn add_form(&mut self, form: &str, depth: usize) {
        for (name, value) in form_urlencoded::parse(form.as_bytes()) {
            self.add_field(name.rsplit('?').next().unwrap_or_default(), &value, false, depth);
        }
    }

    /// Reads the names and values of JSON, GraphQL, XML or YAML. Unlike a parser, this builds no
    /// tree, and goes on after a syntax error.
    fn add_document(&mut self, mut rest: &str, is_secret: bool, depth: usize) {
        let mut level = 0_usize;
        // The level from which everything belongs to a secret field.
        let mut secret_level = is_secret.then_some(0);
        let mut name = String::new();
        // As in `{"name": "smtp_password", "value": "…"}`, in either order.
        let mut pair = [String::new(), String::new()];
        while let Some(token) = next_token(&mut rest) {
            let is_in_secret = secret_level.is_some();
            let value = match token {
                "{" | "[" | "(" => {
                    level += 1;
                    secret_level =
                        secret_level.or(self.is_secret(&mem::take(&mut name)).then_some(level));
                    continue;
                }
                "}" | "]" | ")" => {
                    secret_level.take_if(|secret| *secret == level);
                    level = level.saturating_sub(1);
                    let [label, value] = mem::take(&mut pair);
                    self.add_field(&label, &value, false, DEPTH_MAX);
                    name.clear();
                    continue;
                }
                "<" => {
                    let tag = rest.split('<').next().and_then(|element| element.split_once('>'));
                    if let Some((tag, content)) = tag.filter(|(tag, _)| !tag.starts_with('/')) {
                        let tag = tag.split(' ').next().unwrap_or_default();
                        self.add_field(tag, content.trim(), false, DEPTH_MAX);
                    }
                    continue;
                }
                // The type of a GraphQL variable, before its default value.
                _ if name.starts_with('$') && !token.starts_with(['"', '$']) => continue,
                _ if rest.trim_start().starts_with([':', '=']) => {
                    name = unquoted(token);
                    continue;
                }
                _ if token.starts_with('"') || level > 0 && token.parse::<u64>().is_ok() => {
                    unquoted(token)
                }
                _ if level == 0 && self.is_secret(&name) => {
                    let (tail, next) =
                        rest.split_at(rest.find(char::is_whitespace).unwrap_or(rest.len()));
                    rest = next;
                    [token, tail.trim_end_matches(['\'', ';', ','])].concat()
                }
                _ => {
                    let is_secret = self.is_secret(&mem::take(&mut name)) || is_in_secret;
                    self.variables
                        .extend(token.strip_prefix('$').filter(|_| is_secret).map(str::to_owned));
                    continue;
                }
            };
            self.add_field(&name, &value, is_in_secret, depth);
            match mem::take(&mut name).as_str() {
                "key" | "name" | "path" if !value.contains(' ') => pair[0] = value,
                "value" => pair[1] = value,
                _ => {}
            }
        }
    }
}

/// The next string, word or bracket. A comment is searched like any other text.
fn next_token<'a>(rest: &mut &'a str) -> Option<&'a str> {
    *rest = &rest[rest.find(|it| graphql::is_name_character(it) || "\"{}[]()<".contains(it))?..];
    graphql::next_token(rest)
}

fn unquoted(token: &str) -> String {
    let decoded = token.contains('\\').then(|| serde_json::from_str(token).ok()).flatten();
    decoded.unwrap_or_else(|| token.trim_matches('"').to_owned())
}

fn inflate(body: &[u8], coding: &str) -> Option<Vec<u8>> {
    let decoder: Box<dyn Read> = match coding {
        "gzip" => Box::new(GzDecoder::new(body)),
        "deflate" => Box::new(ZlibDecoder::new(body)),
        _ => return None,
    };
    let mut inflated = Vec::new();
    decoder.take(INFLATED_MAX).read_to_end(&mut inflated).ok()?;
    Some(inflated)
}

/// As in `show_password=true`.
fn is_constant(value: &str) -> bool {
    ["true", "false", "null", "yes", "off"].iter().any(|word| value.eq_ignore_ascii_case(word))
        || value.len() < DIGITS_MIN && value.chars().all(char::is_numeric)
}
