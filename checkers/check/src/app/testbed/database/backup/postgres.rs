//! A backup on PostgreSQL: a template for each database.

use crate::{
    app::{
        model::login::Login,
        testbed::database::{connection::Connection, postgres::identifier},
    },
    engine::inconclusive::Fallible,
};

/// What a copy of the database with the OID `$1` lacks: its settings, its grants and its owner. Each
/// row is a statement, in the parts before and after the database's name.
const PROPERTIES: &str = "
    SELECT format('SELECT set_config(%L, %L, true); ALTER %s DATABASE ', name,
                  substr(entry, length(name) + 2),
                  CASE WHEN setrole <> 0 THEN format('ROLE %s IN', setrole::regrole) END),
           format(' SET %s FROM CURRENT', name)
      FROM pg_db_role_setting, unnest(setconfig) entry, split_part(entry, '=', 1) name
      WHERE setdatabase = $1
    UNION ALL SELECT format('GRANT %s ON DATABASE ', privilege_type),
           ' TO ' || CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END
      FROM pg_database, aclexplode(datacl) WHERE oid = $1
    UNION ALL SELECT 'ALTER DATABASE ', format(' OWNER TO %s', datdba::regrole)
      FROM pg_database WHERE oid = $1";

pub(super) struct Template {
    original: String,
    name: String,
    properties: Vec<[String; 2]>,
}

pub(super) async fn back_up(
    connection: &mut Connection,
    login: &Login,
    mut new_name: impl FnMut() -> String,
) -> Fallible<Vec<Template>> {
    let mut databases = connection.texts("SELECT oid, datname FROM pg_database").await?;
    databases.retain(|[_, name]| *name == login.database || login.created.contains(name));
    let mut templates = Vec::new();
    for [oid, original] in databases {
        // A database cannot be copied while a daemon of the setup is connected to it.
        let clients =
            format!("pg_stat_activity WHERE datid = {oid} AND backend_type = 'client backend'");
        connection.query(&format!("SELECT pg_terminate_backend(pid) FROM {clients}")).await?;
        let name = new_name();
        connection
            .query(&format!("CREATE DATABASE {name} TEMPLATE {}", identifier(&original)))
            .await?;
        let properties = connection.texts(&PROPERTIES.replace("$1", &oid)).await?;
        templates.push(Template { original, name, properties });
    }
    Ok(templates)
}

/// The copy of the database `main` is named `new_main`.
pub(super) async fn restore(
    connection: &mut Connection,
    templates: &[Template],
    main: &str,
    new_main: &str,
) -> Fallible<()> {
    for Template { original, name, properties } in templates {
        let target = identifier(if original == main { new_main } else { original });
        connection.query(&format!("CREATE DATABASE {target} TEMPLATE {name}")).await?;
        for [start, end] in properties {
            connection.query(&format!("{start}{target}{end}")).await?;
        }
    }
    Ok(())
}
