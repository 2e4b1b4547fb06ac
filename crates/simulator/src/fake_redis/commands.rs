//! The data commands of the fake Redis: strings, hashes, lists, sorted sets and expiry.

use std::{
    collections::{BTreeMap, VecDeque},
    ops::Range,
};

use super::{
    data::Data,
    resp::{OK, Reply},
};
use Reply::{NoList, Nothing, Number, Text};

type Fields = BTreeMap<String, String>;
type List = VecDeque<String>;
type Ranked = BTreeMap<String, f64>;

const NOT_AN_INTEGER: &str = "ERR value is not an integer or out of range";
const NOT_A_FLOAT: &str = "ERR value is not a valid float";
const SYNTAX_ERROR: &str = "ERR syntax error";

/// Executes a command.
///
/// # Errors
/// The error reply.
pub fn run(data: &mut Data, args: &[&str]) -> Result<Reply, String> {
    let count = |number: usize| Number(number as i64);
    let text = |text: Option<&String>| text.map_or(Nothing, |text| Text(text.clone()));
    Ok(match *args {
        ["GET", key] => text(data.read::<String>(key)?.as_deref()),
        ["SET", key, value, ref options @ ..] => set(data, key, value, options)?,
        ["SETNX", key, value] => Number((set(data, key, value, &["NX"])? == OK).into()),
        ["PSETEX", key, ttl, value] => set(data, key, value, &["PX", ttl])?,
        ["INCR", key] => add(data, key, 1)?,
        ["INCRBY", key, by] => add(data, key, integer(by)?)?,
        ["DECR", key] => add(data, key, -1)?,
        ["DECRBY", key, by] => add(data, key, -integer(by)?)?,
        ["DEL", ref keys @ ..] => count(keys.iter().filter(|key| data.delete(key)).count()),
        ["EXISTS", ref keys @ ..] => count(keys.iter().filter(|key| data.has(key)).count()),
        ["PEXPIRE", key, ttl] => Number(data.expire(key, integer(ttl)?).into()),
        ["PTTL", key] => data.left_ms(key),

        ["HGET", key, field] => text(data.read::<Fields>(key)?.and_then(|it| it.get(field))),
        ["HMGET", key, ref fields @ ..] => {
            let known = data.read::<Fields>(key)?;
            let value = |field: &&str| text(known.as_ref().and_then(|it| it.get(*field)));
            Reply::List(fields.iter().map(value).collect())
        }
        ["HSET", key, ref pairs @ ..] => data.change(key, |fields: &mut Fields| {
            let pairs = pairs
                .as_chunks()
                .0
                .iter()
                .map(|&[field, value]| (field.to_owned(), value.to_owned()));
            Ok(count(
                pairs
                    .filter(|(field, value)| fields.insert(field.clone(), value.clone()).is_none())
                    .count(),
            ))
        })?,
        ["HINCRBY", key, field, by] => {
            let by = integer(by)?;
            data.change(key, |fields: &mut Fields| {
                let value = fields.entry(field.to_owned()).or_insert_with(|| "0".to_owned());
                let sum = integer(value).map_err(|_| "ERR hash value is not an integer")? + by;
                *value = sum.to_string();
                Ok(Number(sum))
            })?
        }

        ["LLEN", key] => count(data.read::<List>(key)?.map_or(0, |list| list.len())),
        ["LINDEX", key, at] => {
            let at = integer(at)?;
            let list = data.read::<List>(key)?;
            text(list.and_then(|list| list.get(range(at, at, list.len()).next()?)))
        }
        ["LRANGE", key, from, to] => {
            let from = integer(from)?;
            let to = integer(to)?;
            let some = |list: &mut List| {
                let items = list.range(range(from, to, list.len()));
                items.cloned().map(Text).collect()
            };
            Reply::List(data.read::<List>(key)?.map(some).unwrap_or_default())
        }
        ["RPUSH", key, ref items @ ..] => data.change(key, |list: &mut List| {
            list.extend(items.iter().map(|item| (*item).to_owned()));
            Ok(count(list.len()))
        })?,
        ["LPOP", key] => data.change(key, |list: &mut List| Ok(text(list.pop_front().as_ref())))?,
        ["LTRIM", key, from, to] => {
            let from = integer(from)?;
            let to = integer(to)?;
            data.change(key, |list: &mut List| {
                *list = list.range(range(from, to, list.len())).cloned().collect();
                Ok(OK)
            })?
        }
        // Removes only the first match.
        ["LREM", key, "1", item] => {
            let index = |list: &mut List| list.iter().position(|it| it == item);
            let Some(at) = data.read::<List>(key)?.and_then(index) else { return Ok(Number(0)) };
            data.change(key, |list: &mut List| Ok(Number(list.remove(at).is_some().into())))?
        }
        // BLPOP does not block inside a transaction.
        ["BLPOP", ..] => NoList,

        ["ZADD", key, score, member] => {
            let score: f64 = score.parse().map_err(|_| NOT_A_FLOAT)?;
            data.change(key, |set: &mut Ranked| {
                Ok(Number(set.insert(member.to_owned(), score).is_none().into()))
            })?
        }
        ["ZREM", key, member] => {
            if data.read::<Ranked>(key)?.is_none_or(|set| !set.contains_key(member)) {
                return Ok(Number(0));
            }
            data.change(key, |set: &mut Ranked| Ok(Number(set.remove(member).is_some().into())))?
        }
        ["ZCARD", key] => count(data.read::<Ranked>(key)?.map_or(0, |set| set.len())),
        ["ZSCORE", key, member] => {
            let score = data.read::<Ranked>(key)?.and_then(|set| set.get(member));
            score.map_or(Nothing, |score| Text(score.to_string()))
        }
        ["ZRANGE", key, from, to, ref options @ ..] => {
            let from = integer(from)?;
            let to = integer(to)?;
            let set = data.read::<Ranked>(key)?.cloned().unwrap_or_default();
            let mut members: Vec<(String, f64)> = set.into_iter().collect();
            // Members with the same score stay in their order.
            members.sort_by(|one, other| one.1.total_cmp(&other.1));
            let has_scores = options == ["WITHSCORES"];
            let of = |(member, score): (String, f64)| {
                [Some(Text(member)), has_scores.then(|| Text(score.to_string()))]
            };
            let some = range(from, to, members.len());
            Reply::List(members.drain(some).flat_map(of).flatten().collect())
        }
        _ => return Err(format!("ERR unknown command '{}'", args.join(" "))),
    })
}

impl Data {
    /// Deletes a key, unless it has expired. Returns whether it existed.
    fn delete(&mut self, key: &str) -> bool {
        self.has(key) && self.remove(key)
    }
}

/// Parses an integer as Redis does: no plus sign or leading zeros.
fn integer(text: &str) -> Result<i64, String> {
    let number = text.parse::<i64>().ok().filter(|number| number.to_string() == text);
    number.ok_or_else(|| NOT_AN_INTEGER.to_owned())
}

fn set(data: &mut Data, key: &str, value: &str, options: &[&str]) -> Result<Reply, String> {
    let mut ttl_ms = None;
    let mut options = options.iter();
    while let Some(option) = options.next() {
        match *option {
            "NX" if data.has(key) => return Ok(Nothing),
            "XX" if !data.has(key) => return Ok(Nothing),
            "NX" | "XX" => {}
            "PX" => ttl_ms = Some(integer(options.next().ok_or(SYNTAX_ERROR)?)?.unsigned_abs()),
            _ => return Err(SYNTAX_ERROR.to_owned()),
        }
    }
    data.set(key, value, ttl_ms);
    Ok(OK)
}

fn add(data: &mut Data, key: &str, by: i64) -> Result<Reply, String> {
    let sum = data.read::<String>(key)?.map_or(Ok(0), |text| integer(text))? + by;
    data.change(key, |text: &mut String| {
        *text = sum.to_string();
        Ok(Number(sum))
    })
}

/// An inclusive index range. Negative indices count from the end.
fn range(from: i64, to: i64, length: usize) -> Range<usize> {
    let length = length as i64;
    let index = |at: i64| if at < 0 { at + length } else { at };
    let end = (index(to) + 1).clamp(0, length);
    index(from).clamp(0, end) as usize..end as usize
}
