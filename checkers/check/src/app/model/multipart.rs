//! Reads a `multipart/form-data` body, which may be cut short.

use std::{io::BufRead, iter, mem};

use hyper::{HeaderMap, header};

pub(crate) struct Part<'a> {
    pub name: String,
    pub is_file: bool,
    pub content: &'a [u8],
}

/// `None` unless the headers declare a boundary.
pub(crate) fn parts<'a>(
    headers: &HeaderMap,
    body: &'a [u8],
) -> Option<impl Iterator<Item = Part<'a>>> {
    let content_type = headers.get(header::CONTENT_TYPE)?.to_str().ok()?;
    let delimiter = format!("--{}", parameter(content_type, "boundary")?);

    let mut rest = body;
    let lines = iter::from_fn(move || {
        (rest.skip_until(b'\n').ok()? > 0).then_some(body.len() - rest.len())
    });
    let ends = lines.filter(move |start| body[*start..].starts_with(delimiter.as_bytes()));
    let mut start = 0;
    Some(
        ends.chain([body.len()])
            .filter_map(move |end| part(&body[mem::replace(&mut start, end)..end])),
    )
}

fn part(bytes: &[u8]) -> Option<Part<'_>> {
    let (head, content) = bytes.split_at(bytes.windows(4).position(|it| it == b"\r\n\r\n")?);
    let head = String::from_utf8_lossy(head);
    Some(Part {
        name: parameter(&head, "name").unwrap_or_default().to_owned(),
        is_file: parameter(&head, "filename").is_some(),
        content: content.trim_ascii(),
    })
}

/// A parameter of a header, as in `form-data; name="a"`.
fn parameter<'a>(header: &'a str, name: &str) -> Option<&'a str> {
    let mut pairs = header.split([';', '\r']).filter_map(|pair| pair.trim().split_once('='));
    pairs.find(|(own, _)| own.eq_ignore_ascii_case(name)).map(|(_, value)| value.trim_matches('"'))
}
