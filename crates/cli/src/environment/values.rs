//! Normalizes lists and numbers before clap parses them, so that every flag and variable accepts
//! the same forms. The definition of a flag decides what its value is, so new flags are covered.

use std::{any::TypeId, ffi::OsString};

use clap::{Arg, Command};
use tokio::time::Duration;

use crate::secret::MULTI_HOST_SCHEMES;
use locklab_shop::stock::whole_number;

/// Normalizes the value of every flag on a command line. The first word is the program.
pub(super) fn normalize_arguments(mut command: &Command, args: &mut [OsString]) {
    let mut pending: Option<&Arg> = None;
    for arg in args.iter_mut().skip(1) {
        let flag = pending.take();
        let Some(text) = arg.to_str() else { continue };
        match (text.strip_prefix("--"), flag) {
            (Some(""), _) => return,
            (Some(long), _) => match long.split_once('=') {
                Some((name, value)) => {
                    if let Some(flag) = flag_with_value(command, name) {
                        *arg = format!("--{name}={}", normalize(flag, value)).into();
                    }
                }
                None => pending = flag_with_value(command, long),
            },
            (None, Some(flag)) => *arg = normalize(flag, text).into(),
            (None, None) => command = command.find_subcommand(text).unwrap_or(command),
        }
    }
}

fn flag_with_value<'a>(command: &'a Command, name: &str) -> Option<&'a Arg> {
    let mut flags = command.get_arguments().filter(|flag| flag.get_action().takes_values());
    flags.find(|flag| flag.get_long() == Some(name))
}

/// The value in the form that the flag's parser expects. Invalid values are left for it to reject.
pub(super) fn normalize(flag: &Arg, value: &str) -> String {
    if flag.get_value_delimiter().is_none() {
        return normalize_item(flag, value);
    }
    items(value).map(|item| normalize_item(flag, item)).collect::<Vec<_>>().join(",")
}

fn normalize_item(flag: &Arg, value: &str) -> String {
    let is = |id: TypeId| flag.get_value_parser().type_id() == id;
    let integers =
        [TypeId::of::<u8>(), TypeId::of::<u16>(), TypeId::of::<u32>(), TypeId::of::<u64>()];
    match flag.get_id().as_str() {
        // These two are single addresses that contain a list of hosts.
        "zookeeper_hosts" => list(value),
        "redis_url" => redis_hosts(value).unwrap_or_else(|| value.to_owned()),
        _ if integers.into_iter().any(is) => {
            let number = unsigned(value);
            whole_number(number).map_or_else(|| number.to_owned(), |number| number.to_string())
        }
        _ if is(TypeId::of::<f64>()) || is(TypeId::of::<Duration>()) => unsigned(value).to_owned(),
        _ => value.to_owned(),
    }
}

/// Splits at commas, trims each item, and drops empty items.
fn items(text: &str) -> impl Iterator<Item = &str> {
    text.split(',').map(str::trim).filter(|item| !item.is_empty())
}

fn list(text: &str) -> String {
    items(text).collect::<Vec<_>>().join(",")
}

/// Normalizes the hosts of a Sentinel or cluster URL, but not its password, which may have commas.
fn redis_hosts(url: &str) -> Option<String> {
    let scheme =
        MULTI_HOST_SCHEMES.iter().find_map(|scheme| Some(url.find(scheme)? + scheme.len()))?;
    let query = url.find('?').unwrap_or(url.len());
    let start = scheme + url.get(scheme..query)?.rfind('@').map_or(0, |at| at + 1);
    let end = url[start..].find(['/', '?', '#']).map_or(url.len(), |at| start + at);
    Some(format!("{}{}{}", &url[..start], list(&url[start..end]), &url[end..]))
}

/// A number without surrounding whitespace and without a plus sign.
fn unsigned(text: &str) -> &str {
    let text = text.trim();
    let digits = text.strip_prefix('+');
    digits.filter(|rest| rest.starts_with(|first: char| first.is_ascii_digit())).unwrap_or(text)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Cli;

    #[test]
    fn only_lists_and_numbers_change() {
        let command = Cli::command_line();
        for (given, expected) in [
            ("--embed| redlock, ,etcd,|--stock= +1e3", "--embed|redlock,etcd|--stock=1000"),
            ("--log-slow|+1.5s |--otlp-sample= 0.5", "--log-slow|1.5s|--otlp-sample=0.5"),
            ("--stock=+-5|--history=++5|--keep=+", "--stock=+-5|--history=++5|--keep=+"),
            ("--admin-token|+1, ,2|--redis-prefix= a,", "--admin-token|+1, ,2|--redis-prefix= a,"),
            ("--admin-token|oversell|--lock=a,", "--admin-token|oversell|--lock=a,"),
            ("oversell|--all|--lock|a, b|--retry=c,", "oversell|--all|--lock|a,b|--retry=c,"),
            ("retry|--lock=a,|--retry=b, c|--embed=,", "retry|--lock=a,|--retry=b,c|--embed="),
            ("compare|--concurrency=8e0, +2|--work=+1ms", "compare|--concurrency=8,2|--work=1ms"),
            ("--|--stock=+5", "--|--stock=+5"),
            ("--zookeeper-hosts=u:p@a:1, b:2/lab", "--zookeeper-hosts=u:p@a:1,b:2/lab"),
            ("--redis-url=redis://:p,, w@a", "--redis-url=redis://:p,, w@a"),
            (
                "--redis-url=redis+sentinel://:p,,w@a:1, b:2,/main?sentinel_password=x,,@y",
                "--redis-url=redis+sentinel://:p,,w@a:1,b:2/main?sentinel_password=x,,@y",
            ),
        ] {
            let args = ["locklab"].into_iter().chain(given.split('|'));
            let mut args: Vec<OsString> = args.map(OsString::from).collect();
            normalize_arguments(&command, &mut args);
            assert_eq!(args[1..], expected.split('|').collect::<Vec<_>>());
        }
    }
}
