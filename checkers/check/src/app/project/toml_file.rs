//! Reads `locklab.toml`.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt::Display,
    net::SocketAddr,
    num::NonZeroU16,
    ops::Range,
    path::PathBuf,
    str::FromStr,
};

use hyper::{
    Method,
    header::{HeaderName, HeaderValue},
};
use serde::{
    Deserialize, Deserializer,
    de::{self, IgnoredAny, IntoDeserializer},
};
use toml::{
    Spanned,
    de::{DeString, DeTable, DeValue},
};

use crate::app::{
    model::verdict::{LockFault, Verdict},
    project::{
        database_kind::DatabaseKind,
        jobs::Jobs,
        operation::{Action, Operation, SuccessRule},
        request_body,
        request_template::{Body, Placeholders, RequestTemplate},
        stub_reply::{StubReply, has_partial_wildcard},
        toml_text,
    },
};

pub(super) const NAME: &str = "locklab.toml";

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct ProjectFile {
    pub db: Option<AnyCase<DatabaseKind>>,
    pub setup: Option<String>,
    pub setup_inputs: Vec<Parsed<glob::Pattern>>,
    pub serve: Option<String>,
    pub worker: Option<String>,
    pub record: Option<String>,
    pub files: Vec<PathBuf>,
    pub overlay: Option<bool>,
    pub ignore: Vec<String>,
    pub invariants: Vec<String>,
    pub stub_replies: Vec<Parsed<StubReply>>,
    pub allow: Vec<AnyCase<Verdict>>,
    pub require: Vec<AnyCase<LockFault>>,
    pub strict: bool,
    #[serde(deserialize_with = "jobs")]
    pub jobs: Option<Jobs>,
    pub isolate: Option<bool>,
    pub allow_ports: Vec<NonZeroU16>,
    pub redis_port: Option<NonZeroU16>,
    operations: BTreeMap<Spanned<String>, OperationTable>,
    #[serde(skip)]
    pub summary: FileSummary,
}

/// What the notices about unused options need to know of the file.
#[derive(Debug, Default)]
pub(crate) struct FileSummary {
    /// The top-level keys, unless they are `false` or an empty list.
    pub keys: BTreeSet<String>,
    /// The same for all operations.
    pub operation_keys: BTreeSet<String>,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, expecting = "a table, such as [operations.pay]")]
struct OperationTable {
    run: Option<String>,
    request: Option<Spanned<String>>,
    headers: BTreeMap<Spanned<String>, String>,
    /// These two are read from the syntax tree, which has their order and their digits.
    json: Option<IgnoredAny>,
    form: Option<IgnoredAny>,
    prepare: Option<String>,
    idempotent: bool,
    success: Option<Spanned<SuccessRule>>,
}

/// A value that is written as a string.
pub(crate) struct Parsed<T>(pub T);

impl<'de, T: FromStr<Err: Display>> Deserialize<'de> for Parsed<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        String::deserialize(deserializer)?.parse().map(Self).map_err(de::Error::custom)
    }
}

/// One of a fixed set of lowercase names, which the user may write in any letter case.
#[derive(Clone, Copy)]
pub(crate) struct AnyCase<T>(pub T);

impl<'de, T: Deserialize<'de>> Deserialize<'de> for AnyCase<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let name = String::deserialize(deserializer)?.to_ascii_lowercase();
        T::deserialize(name.into_deserializer()).map(Self)
    }
}

fn jobs<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Jobs>, D::Error> {
    let text = match toml::Value::deserialize(deserializer)? {
        toml::Value::Integer(count) => count.to_string(),
        value => value.as_str().unwrap_or_default().to_owned(),
    };
    text.parse().map(Some).map_err(de::Error::custom)
}

/// The cause of an error, and where it is.
struct Mistake(Range<usize>, String);

/// The file in the working directory, if there is one, and its operations in its own order.
pub(super) fn read() -> Result<Option<(ProjectFile, Vec<Operation>)>, String> {
    toml_text::read(NAME)?.map(|text| parse(&text)).transpose()
}

fn parse(text: &str) -> Result<(ProjectFile, Vec<Operation>), String> {
    let locate = |Mistake(span, cause)| toml_text::locate(NAME, text, span.start, &cause);
    let mut file: ProjectFile =
        toml_text::parse(NAME, text).map_err(|error| misplaced_key(text).map_or(error, locate))?;
    let tree =
        DeValue::Table(DeTable::parse(text).map_err(|error| error.to_string())?.into_inner());
    let nodes = tree.get("operations").and_then(|it| it.get_ref().as_table()).into_iter().flatten();
    file.summary = FileSummary {
        keys: set_keys(&tree),
        operation_keys: nodes.flat_map(|(_, table)| set_keys(table.get_ref())).collect(),
    };
    let mut tables: Vec<_> = std::mem::take(&mut file.operations).into_iter().collect();
    tables.sort_by_key(|(name, _)| name.span().start);

    let operations = tables.into_iter().map(|(name, table)| {
        let body = body(&tree, name.get_ref()).map_err(locate)?;
        operation(name, table, body).map_err(locate)
    });
    Ok((file, operations.collect::<Result<_, _>>()?))
}

fn set_keys(table: &DeValue<'_>) -> BTreeSet<String> {
    let is_set = |value: &DeValue<'_>| {
        value.as_bool() != Some(false) && value.as_array().is_none_or(|list| !list.is_empty())
    };
    let entries = table.as_table().into_iter().flatten();
    entries.filter(|(_, it)| is_set(it.get_ref())).map(|(key, _)| key.to_string()).collect()
}

/// A key of the project that TOML takes for one of an operation, because it follows that table.
fn misplaced_key(text: &str) -> Option<Mistake> {
    let is_project_key = |key: &&Spanned<DeString<'_>>| {
        let key = key.get_ref();
        let error = toml::from_str::<ProjectFile>(&format!("'{key}' = 0")).err();
        key.chars().all(|it| it.is_ascii_lowercase() || it == '-')
            && error.is_none_or(|error| !error.message().starts_with("unknown field"))
    };
    let root = DeTable::parse(text).ok()?;
    let operations = root.get_ref().get("operations")?.get_ref().as_table()?;
    let tables = operations.values().filter_map(|table| table.get_ref().as_table());
    let key = tables.flat_map(DeTable::keys).find(is_project_key)?;
    let cause = format!(
        "`{}` applies to the whole project, and not to one operation. Move it above the first table",
        key.get_ref()
    );
    Some(Mistake(key.span(), cause))
}

fn body(tree: &DeValue<'_>, operation: &str) -> Result<Option<Body>, Mistake> {
    let key = |name: &str| tree.get("operations")?.get_ref().get(operation)?.get_ref().get(name);
    let body = match (key("json"), key("form")) {
        (Some(json), None) => request_body::json(json).map(Some),
        (None, Some(form)) => request_body::form(form),
        (Some(_), Some(form)) => Err((form, "a request has either `json` or `form`".to_owned())),
        (None, None) => Ok(None),
    };
    body.map_err(|(node, cause)| Mistake(node.span(), cause))
}

fn operation(
    name: Spanned<String>,
    table: OperationTable,
    body: Option<Body>,
) -> Result<Operation, Mistake> {
    let mistake = |cause: &str| Err(Mistake(name.span(), cause.to_owned()));
    let is_plain = |it: char| it.is_alphanumeric() || "-_".contains(it);
    if name.get_ref().is_empty() || !name.get_ref().chars().all(is_plain) {
        return mistake("the name of an operation can have only letters, digits, - and _");
    }
    let OperationTable { run, request, headers, json, form, prepare, idempotent, success } = table;
    let action = match (run, request) {
        (Some(_), None) if !headers.is_empty() || json.is_some() || form.is_some() => {
            return mistake("`headers`, `json` and `form` need `request`, and not `run`");
        }
        (Some(script), None) => Action::Script(script.into()),
        (None, Some(line)) => Action::Request(request_template(&line, headers, body)?),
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
    } else if location.as_ref().is_some_and(|path| has_partial_wildcard(path)) {
        "in the `location` of a success, * stands for a whole segment, as in \"/orders/*\""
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

fn request_template(
    line: &Spanned<String>,
    headers: BTreeMap<Spanned<String>, String>,
    body: Option<Body>,
) -> Result<RequestTemplate, Mistake> {
    let (method, path) = request_line(line)?;
    let mistake = |cause: String| Err(Mistake(line.span(), cause));
    if path.contains('#') {
        return mistake("a client never sends what follows a #. Omit it, or write %23".to_owned());
    }
    let mut headers: Vec<_> = headers.into_iter().collect();
    headers.sort_by_key(|(name, _)| name.span().start);
    let headers = headers.into_iter().map(|(name, value)| header(name, value, body.as_ref()));
    let headers = headers.collect::<Result<_, _>>()?;
    let template = RequestTemplate { method, path, headers, body };
    match template.build(Placeholders::SAMPLE, SocketAddr::from(([127, 0, 0, 1], 80))) {
        Ok(_) => Ok(template),
        Err(error) => mistake(format!("this request cannot be sent: {error}. Check its path")),
    }
}

fn header(
    name: Spanned<String>,
    value: String,
    body: Option<&Body>,
) -> Result<(String, String), Mistake> {
    // The length may depend on the token.
    let fits = |token| {
        let length = body.map_or(0, |body| body.text(Placeholders { buyer: 1, token }).len());
        value.trim() == length.to_string()
    };
    let cause = match name.get_ref().to_lowercase().as_str() {
        name if name.parse::<HeaderName>().is_err() || HeaderValue::from_str(&value).is_err() => {
            "a header's name cannot have spaces or colons, nor its value line breaks"
        }
        "content-length" if !(fits("") && fits("1")) => {
            "this is not the length of the body. Omit the header: Locklab computes it"
        }
        "content-encoding" if !value.eq_ignore_ascii_case("identity") => {
            "Locklab does not compress a body. Omit the header, or send the request with `run`"
        }
        "upgrade" => {
            "a `request` cannot switch protocols. Use `run` with a client for that protocol"
        }
        _ => return Ok((name.into_inner(), value)),
    };
    Err(Mistake(name.span(), cause.to_owned()))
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
        let appended = [&utf16[..], b"\n"].concat();
        for bytes in [SAMPLE.as_bytes(), windows.as_bytes(), &utf16, &appended] {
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
    fn a_body_is_sent_as_it_is_written() {
        for (key, expected) in [
            (
                "json = { z = 2027-01-02, a = [19.90, 1_000, 0x10], 'k$BUYER' = '$TOKEN' }",
                r#"{"z":"2027-01-02","a":[19.90,1000,16],"k2":"a\"b"}"#,
            ),
            (
                r#"json = '{"id": $BUYER, "t": "$TOKEN", "n": null}'"#,
                r#"{"id": 2, "t": "a\"b", "n": null}"#,
            ),
            ("json = 'text'", r#""text""#),
            (
                "form = { z = 2027-01-02, ids = [1, 2], 'a[]' = [3] }",
                "z=2027-01-02&ids=1&ids=2&a[]=3",
            ),
            (
                "form.order = { qty = '$BUYER', ids = [1], lines = [{ n = true }] }",
                "order[qty]=2&order[ids][]=1&order[lines][0][n]=true",
            ),
        ] {
            let (_, operations) =
                parse(&format!("[operations.a]\nrequest = 'POST /'\n{key}")).unwrap();
            let Action::Request(request) = &operations[0].action else { panic!("{key}") };
            let text =
                request.body.as_ref().unwrap().text(Placeholders { buyer: 2, token: "a\"b" });
            assert_eq!(text.replace("%5B", "[").replace("%5D", "]"), expected);
        }
    }

    #[test]
    fn what_cannot_be_sent_or_matched_is_refused_with_its_line() {
        for (key, expected) in [
            ("json = '{id: 1}'", "not valid JSON"),
            ("json = { a = [nan] }", "cannot have this number"),
            ("form = { ids = [] }", "an empty list"),
            ("form = 'a=1'", "`form` is a table"),
            ("headers.Content-Length = '5'", "not the length of the body"),
            ("headers.Content-Encoding = 'gzip'", "does not compress"),
            ("headers.Upgrade = 'websocket'", "cannot switch protocols"),
            ("success.location = '/orders/no-*'", "a whole segment"),
        ] {
            let error = parse(&format!("[operations.a]\nrequest = 'POST /'\n{key}")).err().unwrap();
            assert!(error.contains("line 3: ") && error.contains(expected), "{error}");
        }
        let error = parse("[operations.a]\nrequest = 'GET /a#b'").err().unwrap();
        assert!(error.contains("line 2: a client never sends"), "{error}");
    }

    #[test]
    fn a_mistake_has_its_line_its_cause_and_what_is_valid() {
        for (text, expected) in [
            (
                "db = 'postgres'\nsetup_inputs = []",
                "line 2: unknown key `setup_inputs`, expected one of `db`, `setup`, `setup-inputs`",
            ),
            (
                "db = 'sqlite'",
                "line 1: unknown variant `sqlite`, expected one of `postgres`, `mysql`, `redis`",
            ),
            ("\njobs = 0", "line 2: expected a number from 1 to 32"),
            ("setup = ./seed.sh", "line 1: "),
            ("stub-replies = ['GET /a']", "line 1: no reply. Expected METHOD PATH"),
            (
                "[operations]\npay = 'POST /a'",
                "line 2: invalid type: string \"POST /a\", expected a table",
            ),
            (
                "[operations.a]\nrun = 'a'\nserve = 'b'",
                "line 3: `serve` applies to the whole project, and not to one operation. Move it",
            ),
            ("[operations.a]\nrun = 'a'\ndb = 'mysql'", "line 3: `db` applies to the whole"),
            ("[operations.a]\nrun = 'a'\njobs = 2", "line 3: `jobs` applies to the whole"),
            ("[operations.a]\nrun = 'a'\nrnu = 'b'", "line 3: unknown key `rnu`, expected one of"),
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
