//! The kinds of database that an application can use.

use clap::ValueEnum;
use serde::Deserialize;

#[derive(
    Debug, Clone, Copy, PartialEq, Eq, ValueEnum, Deserialize, strum::Display, strum::IntoStaticStr,
)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub(crate) enum Dialect {
    /// PostgreSQL
    Postgres,
    /// MySQL or MariaDB
    Mysql,
}
