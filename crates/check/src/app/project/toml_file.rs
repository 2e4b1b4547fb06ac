//! Reads `locklab.toml`.

use std::{collections::BTreeMap, fmt::Display, num::NonZeroU16, ops::Range, str::FromStr};

use hyper::{
    Method,
    header::{HeaderName, HeaderValue},
};
use serde::{Deserialize, Deserializer, de};
use serde_json::Value;
use toml::Spanned;

use crate::app::{
    judge::verdict::Verdict,
    project::{
        cli_flags::JOBS_MAX,
        operation::{Action, Operation, RequestTemplate, SuccessRule},
        toml_text,
    },
    proxy::stub::StubReply,
    statement::dialect::Dialect,
};

pub(super) const NAME: &str = "locklab.toml";

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub(super) struct ProjectFile {
    pub db: Option<Dialect>,
    pub setup: Option<String>,
    pub setup_inputs: Vec<Parsed<glob::Pattern>>,
    pub serve: Option<String>,
    pub worker: Option<String>,
    pub ignore: Vec<String>,
    pub invariants: Vec<String>,
    pub stub_replies: Vec<Parsed<StubReply>>,
    pub allow: Vec<Verdict>,
    pub strict: bool,
    #[serde(deserialize_with = "jobs")]
    pub jobs: Option<u8>,
    pub isolate: Option<bool>,
    pub allow_ports: Vec<NonZeroU16>,
    operations: BTreeMap<Spanned<String>, OperationTable>,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, expecting = "a table, such as [operations.pay]")]
struct OperationTable {
    run: Option<String>,
    request: Option<Spanned<String>>,
    headers: BTreeMap<Spanned<String>, String>,
    json: Option<Value>,
    form: BTreeMap<String, Value>,
    prepare: Option<String>,
    idempotent: bool,
    success: Option<Spanned<SuccessRule>>,
}

/// A value that is written as a string.
pub(super) struct Parsed<T>(pub T);

impl<'de, T: FromStr<Err: Display>> Deserialize<'de> for Parsed<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        String::deserialize(deserializer)?.parse().map(Self).map_err(de::Error::custom)
    }
}

fn jobs<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<u8>, D::Error> {
    let jobs = u8::try_from(i64::deserialize(deserializer)?).ok();
    let invalid = || de::Error::custom(format!("expected a number from 1 to {JOBS_MAX}"));
    jobs.filter(|it| (1..=JOBS_MAX).contains(it)).map(Some).ok_or_else(invalid)
}

/// The cause of an error, and where it is.
struct Mistake(Range<usize>, String);

/// The file in the working directory, and its operations in the order in which it has them.
pub(super) fn read() -> Result<(ProjectFile, Vec<Operation>), String> {
    let text = toml_text::read(NAME)?.ok_or_else(|| {
        format!(
            "there is no {NAME} in this folder, and no command. Run `locklab check-app --init` to \
     write that file, or pass --setup 'CMD' -- COMMAND"
        )
    })?;
    parse(&text)
}

fn parse(text: &str) -> Result<(ProjectFile, Vec<Operation>), String> {
    let locate = |Mistake(span, cause)| toml_text::locate(NAME, text, span.start, &cause);
    let mut file: ProjectFile = toml_text::parse(NAME, text)?;
    let mut tables: Vec<_> = std::mem::take(&mut file.operations).into_iter().collect();
    tables.sort_by_key(|(name, _)| name.span().start);
    if tables.is_empty() {
        return Err(format!(
            "{NAME} has no operation. Add a table such as [operations.pay], with the key `request` \
             or `run`"
        ));
    }
    let operations = tables.into_iter().map(|(name, table)| operation(name, table).map_err(locate));
    Ok((file, operations.collect::<Result<_, _>>()?))
}

fn operation(name: Spanned<String>, table: OperationTable) -> Result<Operation, Mistake> {
    let mistake = |cause: &str| Err(Mistake(name.span(), cause.to_owned()));
    let is_plain = |it: char| it.is_alphanumeric() || "-_".contains(it);
    if name.get_ref().is_empty() || !name.get_ref().chars().all(is_plain) {
        return mistake("the name of an operation can have only letters, digits, - and _");
    }
    let OperationTable { run, request, headers, json, form, prepare, idempotent, success } = table;
    let action = match (run, request) {
        (Some(_), None) if !headers.is_empty() || json.is_some() || !form.is_empty() => {
            return mistake("`headers`, `json` and `form` need `request`, and not `run`");
        }
        (None, Some(_)) if json.is_some() && !form.is_empty() => {
            return mistake("a request has either `json` or `form`");
        }
        (Some(script), None) => Action::Script(script.into()),
        (None, Some(line)) => {
            let (method, path) = request_line(&line)?;
            let text = |it: Value| it.as_str().map_or_else(|| it.to_string(), str::to_owned);
            Action::Request(RequestTemplate {
                method,
                path,
                headers: headers.into_iter().map(header).collect::<Result<_, _>>()?,
                json,
                form: form.into_iter().map(|(name, value)| (name, text(value))).collect(),
            })
        }
        _ => {
            return mistake(
                "an operation needs exactly one of the keys `request`, such as \"POST /orders\", \
                 and `run`, a shell command",
            );
        }
    };
    let prepare = prepare.map(Into::into);
    Ok(Operation {
        name: Some(name.into_inner()),
        action,
        prepare,
        is_idempotent: idempotent,
        success: success.map(success_rule).transpose()?,
    })
}

fn success_rule(rule: Spanned<SuccessRule>) -> Result<SuccessRule, Mistake> {
    let SuccessRule { status, location, .. } = rule.get_ref();
    let cause = if *rule.get_ref() == SuccessRule::default() {
        "`success` needs at least one of the keys `status`, `location` and `body`"
    } else if status.is_some_and(|status| !(200..500).contains(&status)) {
        "the `status` of a success is a number from 200 to 499"
    } else if location.as_ref().is_some_and(|path| !path.starts_with('/')) {
        "the `location` of a success is a path without a host, such as \"/orders/*\""
    } else {
        return Ok(rule.into_inner());
    };
    Err(Mistake(rule.span(), cause.to_owned()))
}

fn request_line(line: &Spanned<String>) -> Result<(Method, String), Mistake> {
    let words: Vec<&str> = line.get_ref().split_whitespace().collect();
    if let [method, path] = words[..]
        && path.starts_with('/')
        && let Ok(method) = method.to_uppercase().parse()
    {
        return Ok((method, path.to_owned()));
    }
    let cause = "expected a method and a path without a host or spaces, such as \"POST /orders\"";
    Err(Mistake(line.span(), cause.to_owned()))
}

fn header((name, value): (Spanned<String>, String)) -> Result<(String, String), Mistake> {
    if name.get_ref().parse::<HeaderName>().is_err() || HeaderValue::from_str(&value).is_err() {
        let cause = "a header's name cannot have spaces or colons, nor its value line breaks";
        return Err(Mistake(name.span(), cause.to_owned()));
    }
    Ok((name.into_inner(), value))
}

#[cfg(test)]
mod tests {
    use super::*;

    const SAMPLE: &str = "setup = '''\na\nb'''\n[operations.pay]\nrequest = 'post /pay'\n\
        json = { n = 1 }\n[operations.cancel]\nrun = 'é'\nidempotent = true\n";

    #[test]
    fn every_encoding_and_line_ending_reads_the_same() {
        let windows = format!("\u{feff}{}", SAMPLE.replace('\n', "\r\n"));
        let utf16: Vec<u8> = windows.encode_utf16().flat_map(u16::to_le_bytes).collect();
        for bytes in [SAMPLE.as_bytes(), windows.as_bytes(), &utf16] {
            let (file, operations) = parse(&toml_text::decode(NAME, bytes).unwrap()).unwrap();
            assert_eq!(file.setup.unwrap(), "a\nb");
            let actions: Vec<String> = operations.iter().map(|it| it.action.display()).collect();
            assert_eq!(actions, ["POST /pay", "é"]);
            assert!(operations[1].is_idempotent);
        }
        assert!(
            toml_text::decode(NAME, b"a = 1\nb = '\xe9'")
                .unwrap_err()
                .contains("line 2: the text is not UTF-8")
        );
    }

    #[test]
    fn a_mistake_has_its_line_its_cause_and_what_is_valid() {
        for (text, expected) in [
            (
                "db = 'postgres'\nsetup_inputs = []",
                "line 2: unknown key `setup_inputs`, expected one of `db`, `setup`, `setup-inputs`",
            ),
            ("db = 'sqlite'", "line 1: unknown variant `sqlite`, expected `postgres` or `mysql`"),
            ("\njobs = 0", "line 2: expected a number from 1 to 32"),
            ("setup = ./seed.sh", "line 1: "),
            ("stub-replies = ['GET /a']", "line 1: no reply. Expected METHOD PATH"),
            ("setup = 'a'", "has no operation"),
            (
                "[operations]\npay = 'POST /a'",
                "line 2: invalid type: string \"POST /a\", expected a table",
            ),
            (
                "[operations.a]\nrun = 'a'\nserve = 'b'",
                "line 3: unknown key `serve`, expected one of `run`",
            ),
            ("\n[operations.a]\nprepare = 'a'", "line 2: an operation needs exactly one of"),
            ("[operations.a]\nrequest = 'GET http://a/b'", "line 2: expected a method and a path"),
            (
                "[operations.a]\nrequest = 'GET /'\nheaders = { a = \"b\\nc\" }",
                "line 3: a header's",
            ),
            ("[operations.a]\nrun = 'a'\nsuccess = {}", "line 3: `success` needs at least one"),
            (
                "[operations.a]\nrun = 'a'\nsuccess = 302",
                "line 3: invalid type: integer `302`, expected a table",
            ),
            ("[operations.a]\nrun = 'a'\nsuccess.status = 500", "from 200 to 499"),
            (
                "[operations.a]\nrun = 'a'\nsuccess = { location = 'done' }",
                "line 3: the `location`",
            ),
            ("[operations.'a,b']\nrun = 'a'", "line 1: the name of an operation"),
        ] {
            let error = parse(text).err().unwrap();
            assert!(error.contains(expected), "{text}: {error}");
        }
    }
}
