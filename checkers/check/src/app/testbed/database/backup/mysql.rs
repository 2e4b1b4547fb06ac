//! A backup on MySQL: the definitions in memory, and the rows in the tables of one more database.

use std::collections::BTreeMap;

use crate::{
    app::{
        model::login::Login,
        testbed::database::{
            connection::Connection,
            driver::Definition,
            mysql::{self, SQL_MODE},
            mysql_dump::{self, identifier},
        },
    },
    engine::inconclusive::Fallible,
};

pub(super) struct Dump {
    /// The statements that create the databases, with their character sets.
    databases: Vec<String>,
    definitions: Vec<Definition>,
    /// The statements that fill the tables, and position the sequences.
    inserts: Vec<String>,
}

pub(super) async fn back_up(
    connection: &mut Connection,
    login: &Login,
    holder: String,
) -> Fallible<Dump> {
    let scope = mysql::scope(login);
    let names =
        format!("SELECT schema_name FROM information_schema.schemata WHERE schema_name {scope}");
    let mut databases = Vec::new();
    for [name] in connection.texts(&names).await? {
        let shown =
            connection.texts(&format!("SHOW CREATE DATABASE {}", identifier(&name))).await?;
        databases.extend(shown.into_iter().map(|[_, statement]| statement));
    }

    connection.query(&format!("CREATE DATABASE {holder}")).await?;
    let mut inserts = Vec::new();
    for (table, columns) in stored_columns(connection, &scope).await? {
        if connection.query(&format!("SELECT 1 FROM {table} LIMIT 1")).await?.is_empty() {
            continue;
        }
        let columns = columns.join(",");
        let copy = format!("{holder}.t{}", inserts.len());
        connection.query(&format!("CREATE TABLE {copy} AS SELECT {columns} FROM {table}")).await?;
        inserts.push(format!("INSERT INTO {table} ({columns}) SELECT {columns} FROM {copy}"));
    }
    let definitions = mysql_dump::dump(connection, &login.database, &scope).await?;
    Ok(Dump { databases, definitions, inserts })
}

/// The columns of each table and sequence, except the generated ones. All names are quoted.
async fn stored_columns(
    connection: &mut Connection,
    scope: &str,
) -> Fallible<BTreeMap<String, Vec<String>>> {
    let quoted =
        |database: &str, table: &str| format!("{}.{}", identifier(database), identifier(table));
    let tables = format!(
        "SELECT table_schema, table_name FROM information_schema.tables
         WHERE table_type <> 'VIEW' AND table_schema {scope}"
    );
    let tables = connection.texts(&tables).await?;
    let mut tables = BTreeMap::from_iter(
        tables.iter().map(|[database, table]| (quoted(database, table), Vec::new())),
    );
    let columns = format!(
        "SELECT table_schema, table_name, column_name FROM information_schema.columns
         WHERE COALESCE(generation_expression, '') = '' AND table_schema {scope}
         ORDER BY ordinal_position"
    );
    for [database, table, column] in connection.texts(&columns).await? {
        tables.entry(quoted(&database, &table)).and_modify(|it| it.push(identifier(&column)));
    }
    Ok(tables)
}

/// The copy of the database `main` is named `new_main`. That name is random, so no other text has it.
pub(super) async fn restore(
    connection: &mut Connection,
    dump: &Dump,
    main: &str,
    new_main: &str,
) -> Fallible<()> {
    let renamed = |sql: &str| sql.replace(main, new_main);
    let definitions =
        dump.definitions.iter().map(|it| Definition { sql: renamed(&it.sql), ..it.clone() });
    let (triggers, others): (Vec<_>, Vec<_>) = definitions.partition(|it| it.is_trigger);
    for statement in &dump.databases {
        connection.query(&renamed(statement)).await?;
    }
    mysql_dump::create(connection, new_main, &others).await?;
    connection.query(SQL_MODE).await?;
    for statement in &dump.inserts {
        connection.query(&renamed(statement)).await?;
    }
    // Last, so that they do not fire for those rows.
    mysql_dump::create(connection, new_main, &triggers).await
}
