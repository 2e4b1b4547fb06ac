//! Reads JSON lines: the output of `k6 --out json`, Locklab's `/history`, or any flat objects,
//! whose members are the columns.

use std::collections::BTreeMap;

use serde_json::{Map, Value};

use super::{
    Options, SAMPLE_ROWS, cell_error,
    column::{Column, K6_UNIT},
    counts::CountColumns,
    failure::Marker,
    heading::{self, Rank},
    limits,
    number::{is_number, trim},
    quote,
};

type Object = Map<String, Value>;

/// Headings may begin with a bracket, too: `[ms]`, or `{job="shop"}` from Prometheus.
pub(super) fn is_json(text: &str) -> bool {
    let mut start = text.chars().filter(|c| !c.is_whitespace());
    let begins_as_json = matches!(
        (start.next(), start.next()),
        (Some('{'), Some('"' | ':')) | (Some('['), Some('{' | '"' | '0'..='9'))
    );
    // A title above JSON lines is reported as invalid JSON, not as an invalid table.
    begins_as_json || text.lines().take(5).any(|line| line.starts_with("{\""))
}

fn objects(text: &str) -> impl Iterator<Item = Result<(usize, Object), String>> {
    let lines = (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty());
    lines.map(|(number, line)| {
        let object: Object = serde_json::from_str(line).map_err(|_| {
            let fix = match line.trim() {
                line if line.starts_with("{:") => "Download /history again without format=edn",
                line if line.starts_with('[') => "Convert the JSON array with `jq -c '.[]'`",
                "{" => "Convert the file with `jq -c .`",
                _ => "Repair or delete the line",
            };
            cell_error(number, line, &format!("expected one JSON object per line. {fix}"))
        })?;
        limits::check_columns(number, object.len())?;
        Ok((number, object))
    })
}

pub(super) fn read(text: &str, options: Options<'_>) -> Result<Column, String> {
    let (_, first) = objects(text).next().transpose()?.unwrap_or_default();
    let has = |members: [&str; 3]| members.iter().all(|member| first.contains_key(*member));
    let mut column = Column { delimiter: b',', ..Column::default() };
    let is_k6 = has(["metric", "type", "data"]);
    if !is_k6 && !has(["order_id", "type", "at_ns"]) {
        members(text, options, &mut column)?;
    } else if options.count_column.is_some() {
        return Err("--count-column does not apply to this file. Omit --count-column".to_owned());
    } else if is_k6 {
        k6(text, options.column, &mut column)?;
    } else if options.column.is_none() {
        history(text, &mut column)?;
    } else {
        return Err("--column does not apply to a file from /history. Omit --column".to_owned());
    }
    Ok(column)
}

fn text_of(value: Option<&Value>) -> String {
    match value {
        Some(Value::String(text)) => trim(text).to_owned(),
        Some(value) => value.to_string(),
        None => String::new(),
    }
}

fn is_failed(members: &Object) -> bool {
    let markers = Marker::among(members.iter().map(|(name, value)| (name.as_str(), value)));
    markers.into_iter().any(|(marker, value)| marker.is_failure(&text_of(Some(value))))
}

fn k6(text: &str, requested: Option<&str>, column: &mut Column) -> Result<(), String> {
    let mut metrics = Vec::new();
    // The names of the metrics that the script declared as times, quoted.
    let mut times = Vec::new();
    for object in objects(text) {
        let (line, object) = object?;
        if text_of(object.get("type")) == "Point" {
            metrics.push(text_of(object.get("metric")));
            let member = |name| object.get("data").and_then(|data| data.get(name));
            column.push(line, text_of(member("value")));
            if member("tags").and_then(Value::as_object).is_some_and(is_failed) {
                column.failed.push(line);
            }
        } else {
            if object.get("data").is_some_and(|data| data["contains"] == "time") {
                times.push(quote(&text_of(object.get("metric"))));
            }
            column.skipped.add("not a data point", 1);
        }
    }
    column.keep_metric(&metrics, requested)?;
    if times.contains(&column.name) {
        column.millis_by = Some(K6_UNIT);
    }
    Ok(())
}

/// A hold lasts from the grant to the end of the release, like `hold_ms` of a purchase.
fn history(text: &str, column: &mut Column) -> Result<(), String> {
    // Sorted by order and time, so that each release follows its grant.
    let mut events = BTreeMap::new();
    for object in objects(text) {
        let (line, object) = object?;
        let member = |name| text_of(object.get(name));
        let is_release = match member("type").as_str() {
            "granted" => false,
            // The holder is not notified of a forced release, and keeps working.
            "released" if member("how") != "forced" => true,
            _ => {
                column.skipped.add("other event", 1);
                continue;
            }
        };
        let at_ns = member("at_ns");
        let invalid =
            |_| cell_error(line, &at_ns, "the `at_ns` field must be a whole number of nanoseconds");
        let at_ns: u64 = at_ns.parse().map_err(invalid)?;
        let holder = ["order_id", "server", "clock"].map(member);
        if events.insert((holder, at_ns, is_release), line).is_some() {
            column.skipped.add("duplicate event", 1);
        }
    }
    let mut events = events.into_iter().peekable();
    while let Some(((holder, granted_ns, is_release), _)) = events.next() {
        match events.next_if(|((next, _, ends), _)| !is_release && *ends && *next == holder) {
            Some(((_, end_ns, _), line)) => column.push(line, format!("{}ns", end_ns - granted_ns)),
            None if is_release => column.skipped.add("release without grant", 1),
            None => column.skipped.add("grant without release", 1),
        }
    }
    column.cells.sort_by_key(|(line, _)| *line);
    column.name = "at_ns, from granted to released".to_owned();
    Ok(())
}

fn members(text: &str, options: Options<'_>, column: &mut Column) -> Result<(), String> {
    let mut numeric = BTreeMap::<String, bool>::new();
    for object in objects(text).take(SAMPLE_ROWS) {
        let (line, object) = object?;
        for (name, value) in object {
            *numeric.entry(name).or_default() |= is_number(&text_of(Some(&value)));
        }
        limits::check_columns(line, numeric.len())?;
    }
    // JSON has many unrelated numbers, so only a name selects a member.
    let rank = |name, is_numeric| match heading::rank(name) {
        rank if rank > Rank::Numeric && is_numeric => rank,
        _ => Rank::Excluded,
    };
    let candidates: Vec<_> = numeric.iter().map(|(name, it)| (&**name, rank(name, *it))).collect();
    let index = heading::select(&candidates, options.column, "JSON field")?;
    let names = Vec::from_iter(numeric.keys().map(String::as_str));
    let name = names[index];
    (column.name, column.heading) = (quote(name), name.to_owned());
    column.is_alone = names.len() == 1;
    column.reject_statistic()?;
    let counts = CountColumns::find(&names, |it| it != index, options)?;
    for object in objects(text) {
        let (line, object) = object?;
        let cell = text_of(object.get(name));
        if is_number(&cell) {
            let count = counts.read(line, names.len(), |it| text_of(object.get(names[it])))?;
            column.counts.extend(count.map(|count| (line, count)));
        }
        column.push(line, cell);
        if is_failed(&object) {
            column.failed.push(line);
        }
    }
    Ok(())
}
