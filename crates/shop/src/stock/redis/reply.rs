//! Parses the replies of the write and take scripts: an outcome tag, followed by its values.

use std::vec;

use redis::{FromRedisValue, ParsingError, Value};

use crate::stock::{
    WriteOutcome,
    ledger::{Generation, Sold},
};

/// The reply of a script.
pub struct Reply {
    status: String,
    rest: vec::IntoIter<Value>,
}

impl FromRedisValue for Reply {
    fn from_redis_value(value: Value) -> Result<Self, ParsingError> {
        let mut rest = Vec::<Value>::from_redis_value(value)?.into_iter();
        let status = String::from_redis_value(rest.next().unwrap_or(Value::Nil))?;
        Ok(Self { status, rest })
    }
}

/// The index of an item: scripts count from 1, as Lua does.
fn item(number: usize) -> usize {
    number.saturating_sub(1)
}

/// Parses a sold item: its generation and four numbers, separated by spaces. As one string, it
/// takes a fraction of the time that redis-rs needs for five values.
fn parse_sale(sale: &str) -> Option<(Generation, [i64; 4])> {
    let mut words = sale.split(' ');
    let generation = Generation(words.next()?.to_owned());
    let mut number = || words.next()?.parse().ok();
    Some((generation, [number()?, number()?, number()?, number()?]))
}

impl Reply {
    /// Whether the reply reports a sale: this one, or an earlier one with the same key.
    pub fn is_sale(&self) -> bool {
        ["sold", "repeated"].contains(&self.status.as_str())
    }

    /// Parses the reply. `items` has the requested units of each item, and the stock that the
    /// request had read of it, if it had read any.
    ///
    /// # Errors
    /// The reply cannot be parsed.
    pub fn into_outcome(
        mut self,
        items: impl Iterator<Item = (u32, Option<i64>)>,
    ) -> Result<WriteOutcome, ParsingError> {
        let mut next = || self.rest.next().unwrap_or(Value::Nil);
        Ok(match self.status.as_str() {
            "sold" => {
                let mut sales = Vec::new();
                for (quantity, read) in items {
                    let sale = String::from_redis_value(next())?;
                    let (generation, [found, stock, sold, initial]) =
                        parse_sale(&sale).ok_or_else(|| format!("unexpected sale {sale:?}"))?;
                    let read = read.unwrap_or(found);
                    sales.push(Sold { generation, quantity, read, found, stock, sold, initial });
                }
                WriteOutcome::Sold(sales)
            }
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
