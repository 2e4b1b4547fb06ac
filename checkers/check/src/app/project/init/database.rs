//! Which database a backend uses, and how its commands reach the test database.

use super::{
    backend::Backend,
    folder::{Folder, has_word, is_installed, quoted},
    go, node, python, spring,
};
use crate::{app::model::statement::dialect::Dialect, engine::dotenv};

const POSTGRES: &str =
    "asyncpg neondatabase pg pgsql pgx postgis postgres postgresql pq psycopg psycopg2";
const MYSQL: &str = "aiomysql asyncmy mariadb mysql mysql2 mysqlclient planetscale pymysql trilogy";
const UNSUPPORTED: [&str; 7] =
    ["h2", "mongodb", "mongoose", "mssql", "sqlite", "sqlite3", "sqlserver"];
/// With those above, and any name with `sql` or `mongo`, these show data outside of Redis.
const OTHER_STORES: &str = "activerecord arangodb beanie boltdb bbolt cassandra clickhouse \
    couchbase couchdb derby diesel doctrine drizzle duckdb dynamodb dynamoose ecto elasticsearch \
    firebase firestore gocql gorm hibernate jdbc jpa knex kysely lowdb motor mybatis nedb neo4j \
    odmantic oracle oracledb orm pdo peewee pg8000 pony prisma pynamodb pyodbc r2dbc rethinkdb \
    sequel sequelize supabase surrealdb tedious tinydb typeorm";
const REDIS_CLIENTS: &str = "aioredis bull bullmq coredis ioredis iovalkey jedis lettuce predis \
    redigo redis redisson redix rq rueidis sidekiq valkey";
const SOURCES_MAX: usize = 500;
/// A line of configuration selects a database only with one of these.
const KEYS: [&str; 8] =
    ["://", "adapter", "backends.", "client", "db_connection", "dialect", "image", "provider"];
const DOTENV_FILES: [&str; 5] = [".env", ".env.local", ".env.example", ".env.sample", "app.env"];
const COMPOSE_FILES: [&str; 4] =
    ["compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml"];

/// The database of the first source that names exactly one: the framework's configuration, the
/// variables, the libraries, and then Compose. Otherwise, it is the unsupported one, if any.
pub(super) fn detect(folder: &Folder) -> Result<Dialect, Option<&'static str>> {
    let mut unsupported = None;
    for text in sources(folder) {
        if let Some(dialect) = only_dialect(&text) {
            return Ok(dialect);
        }
        if !names_any(&text, POSTGRES) {
            unsupported =
                unsupported.or(UNSUPPORTED.into_iter().find(|name| has_word(&text, name)));
        }
    }
    Err(unsupported)
}

/// Whether `folder` has a Redis client, and no folder of the `project` has any other database.
pub(super) fn has_only_redis(folder: &Folder, project: &[Folder]) -> bool {
    let other_manifests = ["composer.json", "Cargo.toml", "mix.exs"].map(|name| folder.code(name));
    let own = [&libraries(folder)[..], &other_manifests, &imports(folder)].concat();
    let names_database = |text: String| {
        [POSTGRES, MYSQL, OTHER_STORES].iter().chain(&UNSUPPORTED).any(|it| names_any(&text, it))
            || ["sql", "mongo"].iter().any(|part| text.to_lowercase().contains(part))
    };
    let rest = sources(folder).into_iter().chain(project.iter().flat_map(libraries));
    own.iter().any(|text| names_any(text, REDIS_CLIENTS))
        && !own.into_iter().chain(rest).any(names_database)
}

/// The modules that its code imports. Python and Node have SQLite without a library.
fn imports(folder: &Folder) -> Vec<String> {
    let mut modules = Vec::new();
    let files = [".py", ".js", ".mjs", ".ts"].into_iter().flat_map(|it| folder.files(it, 3));
    for file in files.take(SOURCES_MAX) {
        for line in folder.read(&file).lines().map(str::trim) {
            let module = match line.split_once(' ') {
                Some(("import", names)) if file.ends_with(".py") => Some(names),
                Some(("from", rest)) => rest.split_once(" import ").map(|(name, _)| name),
                _ => line.contains(":sqlite").then_some("sqlite"),
            };
            modules.extend(module.map(str::to_owned));
        }
    }
    modules
}

fn libraries(folder: &Folder) -> [String; 5] {
    [
        python::libraries(folder),
        folder.code("Gemfile"),
        spring::libraries(folder),
        go::libraries(folder),
        node::libraries(folder),
    ]
}

/// The texts that may name a database, the most reliable first.
fn sources(folder: &Folder) -> Vec<String> {
    let root = Folder::default();
    let selecting = |text: String| {
        let text = text.to_lowercase();
        let lines = text.lines().filter(|line| KEYS.iter().any(|key| line.contains(key)));
        // The name of a database or a host says nothing about its kind.
        lines.filter_map(|line| line.split("://").next()).collect::<Vec<_>>().join("\n")
    };
    let is_settings = |file: &String| {
        file.ends_with(".prisma")
            || file.ends_with(".py") && file.contains("settings")
            || ["drizzle.config.", "knexfile.", "config/database.yml"]
                .iter()
                .any(|name| file.starts_with(name))
    };
    let files = folder.files("", 3).into_iter().filter(is_settings);
    let settings = files.map(|file| folder.code(&file)).chain([spring::settings(folder, "")]);
    let variables =
        [folder, &root].into_iter().flat_map(|it| DOTENV_FILES.map(|name| it.code(name)));
    let configuration = [settings.collect::<Vec<_>>().join("\n")].into_iter().chain(variables);
    // Laravel has its default there, which its variables override.
    let configuration = configuration.chain([folder.code("config/database.php")]);
    let compose =
        [folder, &root].into_iter().flat_map(|it| COMPOSE_FILES.map(|name| it.code(name)));
    configuration.map(selecting).chain(libraries(folder)).chain(compose.map(selecting)).collect()
}

fn names_any(text: &str, names: &str) -> bool {
    names.split(' ').any(|name| has_word(text, name))
}

fn only_dialect(text: &str) -> Option<Dialect> {
    match [POSTGRES, MYSQL].map(|names| names_any(text, names)) {
        [true, false] => Some(Dialect::Postgres),
        [false, true] => Some(Dialect::Mysql),
        _ => None,
    }
}

/// Points the backend's own variables at the test database, with the driver that their URLs name.
/// A check does that itself only for the `.env` files of the working directory.
pub(super) fn add_variables(backend: &mut Backend, dialect: Dialect) {
    let folder = &backend.folder;
    let Some(file) = folder.first(&DOTENV_FILES) else { return };
    if folder.depth() == 0 && DOTENV_FILES[..2].contains(&file) {
        return;
    }
    for (name, value) in dotenv::parse(&folder.read(file)) {
        let Some((scheme, _)) = value.split_once("://") else { continue };
        let is_plain = scheme.chars().all(|it| it.is_ascii_alphanumeric() || "+_".contains(it));
        let is_set = backend.variables.iter().any(|it| it.starts_with(&format!("{name}=")));
        let (source, value) = match only_dialect(scheme) {
            _ if !is_plain || is_set => continue,
            Some(own) if own == dialect && scheme.contains('+') => {
                ("", format!("{scheme}:${{DATABASE_URL#*:}}"))
            }
            Some(own) if own == dialect => ("DATABASE_URL", "$DATABASE_URL".to_owned()),
            None if scheme == "redis" => ("REDIS_URL", "$REDIS_URL".to_owned()),
            _ => continue,
        };
        if name != source {
            backend.variables.push(format!("{name}={value}"));
        }
    }
}

/// Gives a backend without a migration tool a setup with the database's own client, if it has one.
pub(super) fn add_setup(backend: &mut Backend, dialect: Dialect) {
    let client = match dialect {
        Dialect::Postgres => is_installed("psql").then(|| "psql -Xq -v ON_ERROR_STOP=1".to_owned()),
        Dialect::Mysql => {
            let program = ["mariadb", "mysql"].into_iter().find(|name| is_installed(name));
            program.map(|program| format!("{program} -h $DB_HOST -u $DB_USER $DB_NAME"))
        }
    };
    let Some(client) = client.filter(|_| backend.setup.is_empty()) else { return };
    let files = backend.folder.files(".sql", 3);
    let migration = files.iter().find(|file| file.ends_with(".up.sql"));
    let schema = files.iter().find(|file| file.rsplit('/').next() == Some("schema.sql"));
    if backend.migrates_itself {
        backend.setup.push(format!("echo 'SELECT 1' | {client}"));
        backend.remarks.push(
            "The setup only connects: the application must create its tables when it starts."
                .to_owned(),
        );
    } else if let Some((path, _)) = migration.and_then(|file| file.rsplit_once('/')) {
        backend.setup.push(format!(
            "ls {}/*.up.sql | sort -V | while read -r f; do {client} <\"$f\" || exit; done",
            quoted(path)
        ));
        backend.inputs = vec![format!("{path}/*.up.sql")];
    } else if let Some(file) = schema {
        backend.setup.push(format!("{client} <{}", quoted(file)));
        backend.inputs = vec![file.clone()];
    }
}
