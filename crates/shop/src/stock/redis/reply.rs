//! Parses the replies of the write and take scripts.

use std::vec;

use redis::{FromRedisValue, ParsingError, Value};

use crate::stock::{
    WriteOutcome,
    ledger::{Generation, Sold},
};

/// The reply of a script.
pub enum Reply {
    /// The generation and four numbers of each item, separated by spaces. redis-rs parses one
    /// string in a fraction of the time that it needs for an array.
    Sold(String),
    /// An array: a status, followed by its values.
    Other { status: String, values: vec::IntoIter<Value> },
}

impl FromRedisValue for Reply {
    fn from_redis_value(value: Value) -> Result<Self, ParsingError> {
        let Value::Array(values) = value else {
            return String::from_redis_value(value).map(Self::Sold);
        };
        let mut values = values.into_iter();
        let status = String::from_redis_value(values.next().unwrap_or(Value::Nil))?;
        Ok(Self::Other { status, values })
    }
}

/// The index of an item: scripts count from 1, as Lua does.
fn item(number: usize) -> usize {
    number.saturating_sub(1)
}

/// Parses [`Reply::Sold`].
fn parse_sales(sales: &str, items: impl Iterator<Item = (u32, Option<i64>)>) -> Option<Vec<Sold>> {
    let mut words = sales.split_ascii_whitespace();
    let parse_sale = |(quantity, read): (u32, Option<i64>)| {
        let generation = Generation(words.next()?.to_owned());
        let mut number = || words.next()?.parse().ok();
        let [found, stock, sold, initial] = [number()?, number()?, number()?, number()?];
        let read = read.unwrap_or(found);
        Some(Sold { generation, quantity, read, found, stock, sold, initial })
    };
    items.map(parse_sale).collect()
}

impl Reply {
    /// Whether the reply reports a sale: this one, or an earlier one with the same key.
    pub fn is_sale(&self) -> bool {
        match self {
            Self::Sold(_) => true,
            Self::Other { status, .. } => status == "repeated",
        }
    }

    /// Parses the reply. `items` has the requested units of each item, and the stock that the
    /// request had read of it, if it had read any.
    ///
    /// # Errors
    /// The reply cannot be parsed.
    pub fn into_outcome(
        self,
        items: impl Iterator<Item = (u32, Option<i64>)>,
    ) -> Result<WriteOutcome, ParsingError> {
        let (status, mut values) = match self {
            Self::Sold(sales) => {
                let outcome = parse_sales(&sales, items).map(WriteOutcome::Sold);
                return outcome.ok_or_else(|| format!("unexpected sale {sales:?}").into());
            }
            Self::Other { status, values } => (status, values),
        };
        let mut next = || values.next().unwrap_or(Value::Nil);
        Ok(match status.as_str() {
            "sold_out" => WriteOutcome::SoldOut {
                item: item(usize::from_redis_value(next())?),
                stock: i64::from_redis_value(next())?,
            },
            "absent" => WriteOutcome::Absent { item: item(usize::from_redis_value(next())?) },
            "fenced" => WriteOutcome::Fenced,
            "reset" => WriteOutcome::Reset,
            "repeated" => {
                let answer = String::from_redis_value(next())?;
                let answer = serde_json::from_str(&answer);
                WriteOutcome::Repeated(answer.map_err(|error| error.to_string())?)
            }
            status => return Err(format!("unexpected reply {status:?}").into()),
        })
    }
}
