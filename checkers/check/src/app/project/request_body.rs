//! Turns the keys `json` and `form` of an operation into a body, in the order in which they are
//! written.

use serde::de::IgnoredAny;
use serde_json::Value;
use toml::{
    Spanned,
    de::{DeTable, DeValue},
};

use crate::app::project::request_template::{Body, Placeholders};

type Node<'a> = Spanned<DeValue<'a>>;

/// The value that cannot be sent, and why.
type Built<'a, T> = Result<T, (&'a Node<'a>, String)>;

/// A string that holds an object or an array is JSON already. TOML has no null, and no other way
/// to make `$BUYER` a number.
pub(super) fn json<'a>(node: &'a Node<'a>) -> Built<'a, Body> {
    let pasted = node.get_ref().as_str().filter(|text| text.trim_start().starts_with(['{', '[']));
    let Some(text) = pasted else { return json_text(node).map(Body::Json) };
    let body = Body::Json(text.to_owned());
    match serde_json::from_str::<IgnoredAny>(&body.text(Placeholders::SAMPLE)) {
        Ok(_) => Ok(body),
        Err(error) => {
            Err((node, format!("the text of `json` is not valid JSON: {error} of that text")))
        }
    }
}

fn json_text<'a>(node: &'a Node<'a>) -> Built<'a, String> {
    let quoted = |text: &str| Value::from(text).to_string();
    Ok(match node.get_ref() {
        DeValue::Table(table) => {
            let member = |(name, value)| Ok(format!("{}:{}", quoted(name), json_text(value)?));
            let members = members(table).map(member).collect::<Built<'a, Vec<_>>>()?;
            format!("{{{}}}", members.join(","))
        }
        DeValue::Array(items) => {
            format!("[{}]", items.iter().map(json_text).collect::<Built<'a, Vec<_>>>()?.join(","))
        }
        DeValue::String(_) | DeValue::Datetime(_) => quoted(&scalar(node)?),
        _ => scalar(node)?,
    })
}

/// Tables nest as `order[qty]`, which Rails, Laravel and Express read. A list repeats its name,
/// which Django and Spring read. The others want the name `ids[]`, so a nested list gets that.
pub(super) fn form<'a>(node: &'a Node<'a>) -> Built<'a, Option<Body>> {
    let Some(table) = node.get_ref().as_table() else {
        return Err((node, "`form` is a table, such as { quantity = 1 }".to_owned()));
    };
    let mut fields = Vec::new();
    for (name, value) in members(table) {
        add_fields(&mut fields, name, value)?;
    }
    Ok((!fields.is_empty()).then_some(Body::Form(fields)))
}

fn add_fields<'a>(
    fields: &mut Vec<(String, String)>,
    name: &str,
    node: &'a Node<'a>,
) -> Built<'a, ()> {
    let count = fields.len();
    match node.get_ref() {
        DeValue::Table(table) => {
            for (key, value) in members(table) {
                add_fields(fields, &format!("{name}[{key}]"), value)?;
            }
        }
        DeValue::Array(items) => {
            for (index, item) in items.iter().enumerate() {
                let bare = name.trim_end_matches("[]");
                let name = match item.get_ref() {
                    DeValue::Table(_) | DeValue::Array(_) => format!("{bare}[{index}]"),
                    _ if name.contains('[') => format!("{bare}[]"),
                    _ => name.to_owned(),
                };
                add_fields(fields, &name, item)?;
            }
        }
        _ => fields.push((name.to_owned(), scalar(node)?)),
    }
    if fields.len() == count {
        return Err((
            node,
            "a form cannot send an empty list or table. Omit it, or use `json`".to_owned(),
        ));
    }
    Ok(())
}

fn members<'a>(table: &'a DeTable<'a>) -> impl Iterator<Item = (&'a str, &'a Node<'a>)> {
    let mut members: Vec<_> = table.iter().collect();
    members.sort_by_key(|(name, _)| name.span().start);
    members.into_iter().map(|(name, value)| (&**name.get_ref(), value))
}

/// A number keeps its digits, so that `19.90` and a large id arrive as written.
fn scalar<'a>(node: &'a Node<'a>) -> Built<'a, String> {
    let text = match node.get_ref() {
        DeValue::String(text) => Some(text.to_string()),
        DeValue::Boolean(truth) => Some(truth.to_string()),
        DeValue::Datetime(time) => Some(time.to_string()),
        DeValue::Integer(number) => {
            i128::from_str_radix(number.as_str(), number.radix()).ok().map(|it| it.to_string())
        }
        DeValue::Float(number) => {
            let digits = number.as_str().trim_start_matches('+');
            digits.parse().is_ok_and(f64::is_finite).then(|| digits.to_owned())
        }
        DeValue::Array(_) | DeValue::Table(_) => None,
    };
    text.ok_or_else(|| (node, "a request cannot have this number. Write it as a string".to_owned()))
}
