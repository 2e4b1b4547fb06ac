//! The kinds of SQL database that an application can use.

#[derive(Debug, Clone, Copy, PartialEq, Eq, strum::Display, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub(crate) enum Dialect {
    /// PostgreSQL
    Postgres,
    /// MySQL or MariaDB
    Mysql,
}
