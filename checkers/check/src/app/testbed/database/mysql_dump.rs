//! Dumps and loads the schema of MySQL's databases. `scope` is the condition on their names.

use std::collections::VecDeque;

use crate::{
    app::testbed::database::{connection::Connection, driver::Definition},
    engine::inconclusive::Fallible,
};

/// The kind, the database and the name of each object.
async fn objects(connection: &mut Connection, scope: &str) -> Fallible<Vec<[String; 3]>> {
    let sql = format!(
        "SELECT IF(table_type IN ('VIEW', 'SEQUENCE'), table_type, 'TABLE'), table_schema, table_name
         FROM information_schema.tables WHERE table_schema {scope} ORDER BY 1;
         SELECT routine_type, routine_schema, routine_name FROM information_schema.routines
         WHERE routine_schema {scope};
         SELECT 'TRIGGER', trigger_schema, trigger_name FROM information_schema.triggers
         WHERE trigger_name NOT LIKE 'locklab_undo%' AND trigger_schema {scope} ORDER BY action_order");
    connection.texts(&sql).await
}

pub(super) async fn dump(
    connection: &mut Connection,
    main: &str,
    scope: &str,
) -> Fallible<Vec<Definition>> {
    let mut dump = Vec::new();
    for [kind, database, name] in objects(connection, scope).await? {
        // Names in the current database are shown without it, so they suit another job's too.
        let show =
            format!("USE {}; SHOW CREATE {kind} {}", identifier(&database), identifier(&name));
        let shown = connection.query(&show).await?.concat();
        let mut fields = shown.into_iter().skip(1).map(Option::unwrap_or_default);
        let has_mode = !["TABLE", "VIEW", "SEQUENCE"].contains(&kind.as_str());
        dump.push(Definition {
            database: (database != main).then_some(database),
            sql_mode: has_mode.then(|| fields.next()).flatten().unwrap_or_default(),
            is_trigger: kind == "TRIGGER",
            sql: fields.next().unwrap_or_default(),
        });
    }
    Ok(dump)
}

pub(super) async fn load(
    connection: &mut Connection,
    main: &str,
    scope: &str,
    dump: &[Definition],
) -> Fallible<()> {
    for [kind, database, name] in objects(connection, scope).await? {
        connection
            .query(&format!(
                "DROP {kind} IF EXISTS {}.{}",
                identifier(&database),
                identifier(&name)
            ))
            .await?;
    }
    create(connection, main, dump).await
}

/// It changes the connection's database and SQL mode.
pub(super) async fn create(
    connection: &mut Connection,
    main: &str,
    dump: &[Definition],
) -> Fallible<()> {
    // A view may need an object that comes after it, so a failed definition gets another turn.
    let mut waiting = VecDeque::from_iter(dump);
    let mut failures = 0;
    while let Some(definition @ Definition { database, sql_mode, sql, .. }) = waiting.pop_front() {
        let database = identifier(database.as_deref().unwrap_or(main));
        connection.query(&format!("CREATE DATABASE IF NOT EXISTS {database}; USE {database}; SET sql_mode = '{sql_mode}'")).await?;
        match connection.query(sql).await {
            Ok(_) => failures = 0,
            Err(error) if failures >= waiting.len() => return Err(error),
            Err(_) => {
                failures += 1;
                waiting.push_back(definition);
            }
        }
    }
    Ok(())
}

pub(super) fn identifier(name: &str) -> String {
    format!("`{}`", name.replace('`', "``"))
}
