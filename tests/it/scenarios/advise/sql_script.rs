//! Runs SQL as the manual and the advice show it, with `:name` parameters, and with comments that
//! say when to stop.

use sqlx::{AssertSqlSafe, MySqlConnection, PgConnection, Row};
use tokio::time::{self, Duration};

use crate::support::{
    polling::until,
    repository::read,
    sql_servers::{MySql, Postgres},
};

/// The lines below a heading such as `-- Setup` in the first SQL block of a manual page.
pub fn section(page: &str, name: &str) -> String {
    let page = read(page);
    let (_, block) = page.split_once("```sql\n").unwrap();
    let (block, _) = block.split_once("```").unwrap();
    let section = block.split("\n\n").find_map(|it| it.strip_prefix(&format!("-- {name}\n")));
    section.unwrap_or_else(|| panic!("no section {name}")).to_owned()
}

/// A statement, and the comments on its lines.
pub struct Statement {
    pub sql: String,
    pub comment: String,
}

/// Splits a script into statements, with each parameter replaced by a literal.
pub fn statements(script: &str, parameters: &[(&str, &str)]) -> Vec<Statement> {
    let mut all = Vec::new();
    let mut sql = String::new();
    let mut comment = String::new();
    for line in script.lines().filter(|line| !line.starts_with("--")) {
        let (code, remark) = line.split_once("--").unwrap_or((line, ""));
        sql += &format!("{code}\n");
        comment += remark;
        if code.trim_end().ends_with(';') {
            let fill = |sql: String, (name, value): &(&str, &str)| {
                sql.replace(&format!(" :{name}"), &format!(" '{value}'"))
                    .replace(&format!("(:{name}"), &format!("('{value}'"))
            };
            let sql = parameters.iter().fold(std::mem::take(&mut sql), fill);
            all.push(Statement { sql, comment: std::mem::take(&mut comment) });
        }
    }
    all
}

pub enum Database {
    Postgres(Postgres),
    MySql(MySql),
}

impl Database {
    pub async fn both() -> [Self; 2] {
        let (postgres, mysql) = tokio::join!(Postgres::shared(), MySql::shared());
        [Self::Postgres(postgres), Self::MySql(mysql)]
    }

    pub async fn connect(&self) -> Session {
        match self {
            Self::Postgres(server) => Session::Postgres(server.connect().await),
            Self::MySql(server) => Session::MySql(server.connect().await),
        }
    }

    pub fn is_mysql(&self) -> bool {
        matches!(self, Self::MySql(_))
    }

    /// Waits until a session waits for a row, or for the transaction that wrote it.
    pub async fn until_blocked(&self) {
        until("a session waits for a lock", async || match self {
            Self::Postgres(_) => {
                let waiting = "pg_stat_activity \
                               WHERE datname = current_database() AND wait_event_type = 'Lock'";
                self.count(waiting).await > 0
            }
            Self::MySql(_) => {
                // InnoDB caches this table until it has not been read for 100 ms.
                time::sleep(Duration::from_millis(110)).await;
                self.count("information_schema.innodb_trx WHERE trx_state = 'LOCK WAIT'").await > 0
            }
        })
        .await;
    }

    /// The number of rows in `SELECT * FROM {from}`.
    pub async fn count(&self, from: &str) -> usize {
        self.connect().await.query(&format!("SELECT * FROM {from}")).await.unwrap().len()
    }
}

pub enum Session {
    Postgres(PgConnection),
    MySql(MySqlConnection),
}

impl Session {
    /// An entry for each selected or matched row: its first column, if that is text.
    pub async fn query(&mut self, sql: &str) -> sqlx::Result<Vec<String>> {
        macro_rules! on {
            ($connection:expr) => {{
                let query = sqlx::raw_sql(AssertSqlSafe(sql));
                if sql.starts_with("SELECT") {
                    let rows = query.fetch_all($connection).await?;
                    rows.iter().map(|row| row.try_get::<String, _>(0).unwrap_or_default()).collect()
                } else {
                    vec![String::new(); query.execute($connection).await?.rows_affected() as usize]
                }
            }};
        }
        Ok(match self {
            Self::Postgres(connection) => on!(&mut *connection),
            Self::MySql(connection) => on!(&mut *connection),
        })
    }

    /// Runs statements. Rolls back and returns false where a comment says so.
    pub async fn run(&mut self, statements: &[Statement]) -> bool {
        for Statement { sql, comment } in statements {
            let stops = match self.query(sql).await {
                Ok(rows) => comment.contains(if rows.is_empty() { "no row:" } else { "a row:" }),
                Err(sqlx::Error::Database(error))
                    if error.is_unique_violation() && comment.contains("duplicate key:") =>
                {
                    true
                }
                Err(error) => panic!("{sql}: {error}"),
            };
            if stops {
                self.query("ROLLBACK").await.unwrap();
                return false;
            }
        }
        true
    }
}
