//! A connection to either database that returns every value as text.

use std::net::IpAddr;

use futures_util::{StreamExt, TryStreamExt, future};
use sqlx::{
    AssertSqlSafe, ConnectOptions, Executor, MySqlConnection, PgConnection, Row as _,
    mysql::{MySqlConnectOptions, MySqlRow, MySqlSslMode},
    postgres::{PgConnectOptions, PgRow, PgSslMode},
};
use tokio::time;

use crate::{
    app::{
        model::{statement::dialect::Dialect, table::Row},
        waits,
    },
    engine::{
        flags::seconds,
        inconclusive::{Fallible, Inconclusive, inconclusive},
        text::shorten,
    },
};

/// Further rows of a result are dropped.
pub(super) const ROWS_MAX: usize = 200_000;
/// A longer result is an error.
const BYTES_MAX: usize = 128 << 20;

pub(super) enum Connection {
    Postgres(Box<PgConnection>),
    Mysql(Box<MySqlConnection>),
    Closed,
}

impl Connection {
    pub(super) async fn open(url: &str, dialect: Dialect) -> Fallible<Self> {
        let login = time::timeout(waits::DATABASE_LOGIN, Self::log_in(url, dialect)).await;
        login.unwrap_or_else(|_| {
            inconclusive(format!(
                "the database did not answer in {}",
                seconds(waits::missed(waits::DATABASE_LOGIN))
            ))
        })
    }

    async fn log_in(url: &str, dialect: Dialect) -> Fallible<Self> {
        Ok(match dialect {
            Dialect::Postgres => {
                let options = url.parse::<PgConnectOptions>()?.ssl_mode(PgSslMode::Disable);
                // Otherwise the user's PGHOSTADDR would replace the host.
                let address: IpAddr = options.get_host().parse()?;
                let options = options.hostaddr(address);
                Self::Postgres(Box::new(options.disable_statement_logging().connect().await?))
            }
            Dialect::Mysql => {
                let options = url.parse::<MySqlConnectOptions>()?.ssl_mode(MySqlSslMode::Disabled);
                Self::Mysql(Box::new(options.disable_statement_logging().connect().await?))
            }
        })
    }

    /// Runs one or more statements.
    pub(super) async fn query(&mut self, sql: &str) -> Fallible<Vec<Row>> {
        let mut rows = Vec::new();
        let mut size = 0;
        self.scan(sql, |row| {
            size += row.iter().flatten().map(String::len).sum::<usize>();
            rows.push(row);
            rows.len() < ROWS_MAX && size <= BYTES_MAX
        })
        .await?;
        if size > BYTES_MAX {
            return inconclusive(
                "there are more than 128 MiB of rows to compare. Use a smaller seed or operation",
            );
        }
        Ok(rows)
    }

    /// Passes each row to `visit`, until that returns false.
    pub(super) async fn scan(
        &mut self,
        sql: &str,
        mut visit: impl FnMut(Row) -> bool,
    ) -> Fallible<()> {
        let sql = sqlx::raw_sql(AssertSqlSafe(sql.to_owned()));
        let rows = match self {
            Self::Postgres(connection) => {
                connection.fetch(sql).map(|it| postgres_row(&it?)).boxed()
            }
            Self::Mysql(connection) => connection.fetch(sql).map(|it| mysql_row(&it?)).boxed(),
            Self::Closed => return inconclusive("the database was dropped"),
        };
        match time::timeout(waits::DATABASE_QUERY, rows.try_all(|row| future::ready(visit(row))))
            .await
        {
            // The message may quote a value.
            Ok(Err(sqlx::Error::Database(error))) => inconclusive(shorten(error.message(), 500)),
            Ok(scanned) => Ok(scanned.map(drop)?),
            Err(_) => inconclusive(format!(
                "the database did not answer in {}",
                seconds(waits::missed(waits::DATABASE_QUERY))
            )),
        }
    }

    /// Like [`Self::query`], for `N` columns. NULL becomes the empty text.
    pub(super) async fn texts<const N: usize>(&mut self, sql: &str) -> Fallible<Vec<[String; N]>> {
        let texts = |row: Row| {
            let texts: Vec<String> =
                row.into_iter().take(N).map(Option::unwrap_or_default).collect();
            texts.try_into().map_err(|_| Inconclusive::new(format!("too few columns from: {sql}")))
        };
        self.query(sql).await?.into_iter().map(texts).collect()
    }
}

fn postgres_row(row: &PgRow) -> Result<Row, sqlx::Error> {
    (0..row.len()).map(|index| row.try_get_unchecked(index)).collect()
}

fn mysql_row(row: &MySqlRow) -> Result<Row, sqlx::Error> {
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    (0..row.len())
        .map(|index| Ok(row.try_get_unchecked::<Option<&[u8]>, _>(index)?.map(text)))
        .collect()
}
