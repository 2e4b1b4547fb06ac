//! The environment variables that point the user's commands at the private servers.

use std::{collections::BTreeMap, env, fs::File, io::Read, net::SocketAddr};

use crate::app::{args::Dialect, plan::Buyer};

/// These take precedence over the variables that Locklab sets.
pub(crate) const REMOVED: [&str; 5] =
    ["PGSERVICE", "PGHOSTADDR", "PGREQUIRESSL", "MYSQL_UNIX_PORT", "SPRING_DATA_REDIS_SSL_ENABLED"];
/// The name of both the user and the database.
const NAME: &str = "locklab";
const DOTENV_MAX: u64 = 1 << 20;

/// Where one command finds its servers.
#[derive(Clone, Copy)]
pub(crate) struct Addresses {
    pub database: SocketAddr,
    pub redis: SocketAddr,
    pub app: SocketAddr,
}

pub(crate) struct Environment {
    dialect: Dialect,
    database_password: String,
    redis_password: String,
    /// The variables of the user's that hold a server's URL, each with its scheme.
    urls: BTreeMap<String, String>,
}

impl Environment {
    pub(crate) fn new(dialect: Dialect, database_password: &str, redis_password: &str) -> Self {
        let inherited = env::vars_os()
            .filter_map(|(name, value)| name.into_string().ok().zip(value.into_string().ok()));
        let urls = dotenv().into_iter().chain(inherited);
        let urls = urls.filter_map(|(name, value)| Some((name, scheme(&value)?.to_owned())));
        Self {
            dialect,
            database_password: database_password.to_owned(),
            redis_password: redis_password.to_owned(),
            urls: urls.collect(),
        }
    }

    /// `buyer` is `None` for the setup.
    pub(crate) fn variables(&self, at: Addresses, buyer: Option<Buyer>) -> Vec<(String, String)> {
        let (own_scheme, connection, jdbc) = match self.dialect {
            Dialect::Postgres => ("postgresql", "pgsql", "jdbc:postgresql"),
            Dialect::Mysql => ("mysql", "mysql", "jdbc:mysql"),
        };
        let mut variables = BTreeMap::new();
        let mut set = |names: &str, value: String| {
            variables.extend(names.split(' ').map(|name| (name.to_owned(), value.clone())));
        };
        set("DATABASE_URL DB_URL", self.url(own_scheme, at));
        set("SPRING_DATASOURCE_URL", self.url(jdbc, at));
        set("DB_CONNECTION", connection.to_owned());
        set("DB_HOST DATABASE_HOST PGHOST POSTGRES_HOST MYSQL_HOST", at.database.ip().to_string());
        set(
            "DB_PORT DATABASE_PORT PGPORT POSTGRES_PORT MYSQL_PORT MYSQL_TCP_PORT",
            at.database.port().to_string(),
        );
        set(
            "DB_DATABASE DB_NAME DATABASE_NAME PGDATABASE POSTGRES_DB MYSQL_DATABASE",
            NAME.to_owned(),
        );
        set(
            "DB_USERNAME DB_USER DATABASE_USER PGUSER POSTGRES_USER MYSQL_USER SPRING_DATASOURCE_USERNAME",
            NAME.to_owned(),
        );
        set(
            "DB_PASSWORD DB_PASS DATABASE_PASSWORD PGPASSWORD POSTGRES_PASSWORD MYSQL_PASSWORD \
             MYSQL_PWD SPRING_DATASOURCE_PASSWORD",
            self.database_password.clone(),
        );
        // Empty rather than removed, so that a `.env` file does not set it.
        set("DB_SOCKET", String::new());
        set("PGSSLMODE", "disable".to_owned());
        set("REDIS_URL SPRING_DATA_REDIS_URL", self.url("redis", at));
        set("REDIS_HOST", at.redis.ip().to_string());
        set("REDIS_PORT", at.redis.port().to_string());
        set("REDIS_PASSWORD", self.redis_password.clone());
        set("PORT", at.app.port().to_string());
        set("APP_URL", format!("http://{}", at.app));
        set("BUYER", if buyer == Some(Buyer::B) { "2" } else { "1" }.to_owned());
        for (name, scheme) in &self.urls {
            // The scheme may name the application's driver, as in `postgresql+asyncpg`.
            let is_kept = scheme.starts_with("redis") || dialect(scheme) == Some(self.dialect);
            variables.insert(name.clone(), self.url(if is_kept { scheme } else { own_scheme }, at));
        }
        variables.into_iter().collect()
    }

    fn url(&self, scheme: &str, at: Addresses) -> String {
        let Self { database_password, redis_password, .. } = self;
        if scheme.starts_with("redis") {
            format!("redis://default:{redis_password}@{}", at.redis)
        } else if scheme.starts_with("jdbc:") {
            format!("{scheme}://{}/{NAME}?user={NAME}&password={database_password}", at.database)
        } else {
            format!("{scheme}://{NAME}:{database_password}@{}/{NAME}", at.database)
        }
    }
}

fn dialect(scheme: &str) -> Option<Dialect> {
    let scheme = scheme.trim_start_matches("jdbc:");
    let is = |names: &[&str]| names.iter().any(|name| scheme.starts_with(name));
    let postgres = is(&["postgres", "postgis", "pgsql", "psql"]).then_some(Dialect::Postgres);
    postgres.or(is(&["mysql", "mariadb", "trilogy"]).then_some(Dialect::Mysql))
}

/// The scheme of a database's or a Redis server's URL.
fn scheme(value: &str) -> Option<&str> {
    let (scheme, _) = value.split_once("://")?;
    let is_plain = scheme.chars().all(|it| it.is_ascii_alphanumeric() || "+-_:".contains(it));
    (is_plain && (scheme.starts_with("redis") || dialect(scheme).is_some())).then_some(scheme)
}

/// The variables of the `.env` file in the working directory, which may be a folder or a pipe.
fn dotenv() -> Vec<(String, String)> {
    let mut bytes = Vec::new();
    if std::path::Path::new(".env").is_file() {
        File::open(".env").and_then(|file| file.take(DOTENV_MAX).read_to_end(&mut bytes)).ok();
    }
    parse_dotenv(&String::from_utf8_lossy(&bytes))
}

/// Skips what it does not understand: each framework has its own syntax.
fn parse_dotenv(text: &str) -> Vec<(String, String)> {
    let variable = |line: &str| {
        let (name, value) = line.trim().trim_start_matches("export ").split_once('=')?;
        let name = name.trim();
        let is_name =
            !name.is_empty() && name.chars().all(|it| it.is_ascii_alphanumeric() || it == '_');
        is_name.then(|| (name.to_owned(), value.trim().trim_matches(['"', '\'']).to_owned()))
    };
    text.trim_start_matches('\u{feff}').split(['\n', '\r']).filter_map(variable).collect()
}

/// A warning if the `.env` file names a server. It has no values, which may be secrets.
#[must_use]
pub fn dotenv_warning() -> Option<String> {
    let names_server = |(name, value): &(String, String)| {
        let is_host = name.ends_with("HOST") || name.ends_with("SOCKET");
        let is_server = ["DB_", "DATABASE", "PG", "POSTGRES", "MYSQL", "REDIS"]
            .iter()
            .any(|it| name.contains(it));
        scheme(value).is_some() || is_host && is_server && !value.is_empty()
    };
    let names: Vec<String> =
        dotenv().into_iter().filter(names_server).map(|(name, _)| name).collect();
    (!names.is_empty()).then(|| {
        format!(
            "The file .env names another server, in {}. Locklab sets the usual variables, but an \
             application that prefers that file, or a cached configuration, writes to that server.",
            names.join(", ")
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_url_of_the_user_is_replaced() {
        let file = "\u{feff}export REPLICA='postgresql+asyncpg://real/db'\r\n# A=mysql://real\n\
            BROKER = rediss://real/1\nDATABASE_URL=\"mysql://real\"\nJ=jdbc:postgresql://real\nH=http://real";
        let urls = parse_dotenv(file)
            .into_iter()
            .filter_map(|(name, it)| Some((name, scheme(&it)?.to_owned())));
        let environment =
            Environment { urls: urls.collect(), ..Environment::new(Dialect::Postgres, "p", "r") };
        let [database, redis, app] = [1, 2, 3].map(|port| SocketAddr::from(([127, 0, 0, 1], port)));
        let variables =
            BTreeMap::from_iter(environment.variables(Addresses { database, redis, app }, None));
        assert_eq!(variables["REPLICA"], "postgresql+asyncpg://locklab:p@127.0.0.1:1/locklab");
        assert_eq!(variables["DATABASE_URL"], "postgresql://locklab:p@127.0.0.1:1/locklab");
        assert_eq!(variables["J"], "jdbc:postgresql://127.0.0.1:1/locklab?user=locklab&password=p");
        assert_eq!(variables["BROKER"], "redis://default:r@127.0.0.1:2");
        assert!(!variables.contains_key("A") && !variables.contains_key("H"));
    }
}
