//! The environment variables that point the user's commands at the test servers.

use std::{
    collections::{BTreeMap, BTreeSet},
    env,
    net::SocketAddr,
    path::PathBuf,
};

use crate::app::{
    model::{
        login::{Login, encoded},
        statement::dialect::Dialect,
    },
    project::{rails_databases, settings::Project},
};
use crate::engine::{dotenv, isolation, text_file};

/// These take precedence over the variables that Locklab sets, or ask for what the proxies lack.
pub(crate) const REMOVED: [&str; 11] = [
    "PGSERVICE",
    "PGHOSTADDR",
    "PGREQUIRESSL",
    "PGSSLNEGOTIATION",
    "PGSSLROOTCERT",
    "PGSSLCERTMODE",
    "PGCHANNELBINDING",
    "PGREQUIREAUTH",
    "PGGSSENCMODE",
    "MYSQL_UNIX_PORT",
    "SPRING_DATA_REDIS_SSL_ENABLED",
];
/// The files from which frameworks read variables in development and in tests.
const DOTENV_FILES: [&str; 7] = [
    ".env",
    ".env.dev",
    ".env.development",
    ".env.test",
    ".env.testing",
    ".env.development.local",
    ".env.local",
];
/// The beginnings of the options of a URL that select a server, a login or TLS.
const SERVER_OPTIONS: [&str; 15] = [
    "host",
    "port",
    "user",
    "password",
    "dbname",
    "socket",
    "unix_socket",
    "ssl",
    "tls",
    "usessl",
    "requiressl",
    "channel_binding",
    "require_auth",
    "gssencmode",
    "service",
];
/// The schemes of servers for which Locklab has no stand-in.
const OTHER_SCHEMES: &str =
    "amqp amqps pyamqp sentinel kafka nats mongodb sqs memcached smtp smtps sqlserver mssql";

/// Where one command finds its servers.
#[derive(Clone, Copy)]
pub(crate) struct Addresses {
    pub database: SocketAddr,
    pub redis: SocketAddr,
    pub app: SocketAddr,
    pub stub: SocketAddr,
    pub smtp: SocketAddr,
}

/// What is kept of a server's URL in one of the user's variables.
struct UserUrl {
    scheme: String,
    /// The name of a database, or the number of a Redis database.
    path: String,
    options: Vec<String>,
}

impl UserUrl {
    fn parse(value: &str) -> Option<Self> {
        let (scheme, rest) = value.split_once("://")?;
        let (location, options) = rest.split_once('?').unwrap_or((rest, ""));
        let host_and_path = location.rsplit('@').next().unwrap_or_default();
        let is_own =
            |it: &&str| !SERVER_OPTIONS.iter().any(|name| it.to_lowercase().starts_with(name));
        let options = options.split('&').filter(|it| !it.is_empty()).filter(is_own);
        let is_plain = scheme.chars().all(|it| it.is_ascii_alphanumeric() || "+-_:".contains(it));
        (is_plain && (is_redis(scheme) || dialect(scheme).is_some())).then(|| Self {
            scheme: scheme.to_owned(),
            path: host_and_path.split_once('/').unwrap_or_default().1.to_owned(),
            options: options.map(str::to_owned).collect(),
        })
    }

    fn plain(scheme: &str) -> Self {
        Self { scheme: scheme.to_owned(), path: String::new(), options: Vec::new() }
    }
}

pub(crate) struct Environment {
    dialect: Dialect,
    pub login: Login,
    pub redis_password: String,
    /// Takes the place of each application's own address in `APP_URL`.
    pub public_address: Option<SocketAddr>,
    urls: BTreeMap<String, UserUrl>,
}

impl Environment {
    pub(crate) fn new(dialect: Dialect) -> Self {
        Self::with_variables(dialect, user_variables().map(|(_, name, value)| (name, value)))
    }

    pub(crate) fn with_variables(
        dialect: Dialect,
        variables: impl Iterator<Item = (String, String)>,
    ) -> Self {
        let urls = variables.filter_map(|(name, value)| Some((name, UserUrl::parse(&value)?)));
        let urls = urls.collect();
        Self {
            dialect,
            login: Login::embedded(""),
            redis_password: String::new(),
            public_address: None,
            urls,
        }
    }

    /// The databases that the user's URLs name beside that of `DATABASE_URL`.
    pub(crate) fn other_databases(&self) -> BTreeSet<String> {
        let names = self.urls.values().map(|url| self.database(url));
        names.filter(|name| *name != self.login.database).map(str::to_owned).collect()
    }

    /// Two databases of the user's stay two, because their tables may have the same names.
    fn database<'a>(&'a self, url: &'a UserUrl) -> &'a str {
        let main = self.urls.get("DATABASE_URL").filter(|it| !it.path.is_empty());
        let is_name = url.path.chars().all(|it| it.is_ascii_alphanumeric() || "_-".contains(it))
            && !["", "postgres", "mysql"].contains(&url.path.as_str());
        let is_other = main.is_some_and(|it| it.path != url.path)
            && dialect(&url.scheme) == Some(self.dialect);
        if is_name && is_other && !self.login.is_external {
            &url.path
        } else {
            &self.login.database
        }
    }

    pub(crate) fn variables(&self, at: Addresses, buyer: u8) -> Vec<(String, String)> {
        let (own_scheme, connection, jdbc) = match self.dialect {
            Dialect::Postgres => ("postgresql", "pgsql", "jdbc:postgresql"),
            Dialect::Mysql => ("mysql", "mysql", "jdbc:mysql"),
        };
        let mut variables = BTreeMap::new();
        let mut set = |names: &str, value: String| {
            variables.extend(names.split(' ').map(|name| (name.to_owned(), value.clone())));
        };
        set("DATABASE_URL DB_URL", self.url(&UserUrl::plain(own_scheme), at));
        set("SPRING_DATASOURCE_URL", self.url(&UserUrl::plain(jdbc), at));
        set("DB_CONNECTION", connection.to_owned());
        set("DB_HOST DATABASE_HOST PGHOST POSTGRES_HOST MYSQL_HOST", at.database.ip().to_string());
        set(
            "DB_PORT DATABASE_PORT PGPORT POSTGRES_PORT MYSQL_PORT MYSQL_TCP_PORT",
            at.database.port().to_string(),
        );
        set(
            "DB_DATABASE DB_NAME DATABASE_NAME PGDATABASE POSTGRES_DB MYSQL_DATABASE",
            self.login.database.clone(),
        );
        set(
            "DB_USERNAME DB_USER DATABASE_USER PGUSER POSTGRES_USER MYSQL_USER SPRING_DATASOURCE_USERNAME",
            self.login.user.clone(),
        );
        set(
            "DB_PASSWORD DB_PASS DATABASE_PASSWORD PGPASSWORD POSTGRES_PASSWORD MYSQL_PASSWORD \
             MYSQL_PWD SPRING_DATASOURCE_PASSWORD",
            self.login.password.clone(),
        );
        // Empty rather than removed, so that a `.env` file does not set it.
        set("DB_SOCKET", String::new());
        set("PGSSLMODE", "disable".to_owned());
        set("REDIS_URL SPRING_DATA_REDIS_URL", self.url(&UserUrl::plain("redis"), at));
        set("REDIS_HOST", at.redis.ip().to_string());
        set("REDIS_PORT", at.redis.port().to_string());
        set("REDIS_PASSWORD", self.redis_password.clone());
        set("PORT", at.app.port().to_string());
        set("APP_URL", format!("http://{}", self.public_address.unwrap_or(at.app)));
        set("STUB_URL", format!("http://{}", at.stub));
        set("STUB_SMTP_PORT", at.smtp.port().to_string());
        set("BUYER", buyer.to_string());
        for (name, url) in &self.urls {
            // The scheme may name the application's driver, as in `postgresql+asyncpg`.
            let is_kept = is_redis(&url.scheme) || dialect(&url.scheme) == Some(self.dialect);
            let own = UserUrl::plain(own_scheme);
            variables.insert(name.clone(), self.url(if is_kept { url } else { &own }, at));
        }
        variables.into_iter().collect()
    }

    fn url(&self, url: &UserUrl, at: Addresses) -> String {
        let Self { login, redis_password, .. } = self;
        let UserUrl { scheme, path, options } = url;
        let database = self.database(url);
        let mut options = options.clone();
        let base = if is_redis(scheme) {
            let scheme = if scheme.starts_with("valkey") { "valkey" } else { "redis" };
            let number = path.parse::<u8>().map(|it| format!("/{it}")).unwrap_or_default();
            format!("{scheme}://default:{redis_password}@{}{number}", at.redis)
        } else if scheme.starts_with("jdbc:") {
            let [user, password] = [&login.user, &login.password].map(|it| encoded(it));
            options.insert(0, format!("user={user}&password={password}"));
            format!("{scheme}://{}/{database}", at.database)
        } else {
            login.url(scheme, at.database, database)
        };
        if options.is_empty() { base } else { format!("{base}?{}", options.join("&")) }
    }
}

fn is_redis(scheme: &str) -> bool {
    scheme.starts_with("redis") || scheme.starts_with("valkey")
}

/// A scheme may have several parts, as in `jdbc:mysql` and Celery's `db+postgresql`.
fn dialect(scheme: &str) -> Option<Dialect> {
    let is = |names: &[&str]| {
        scheme.split([':', '+']).any(|part| names.iter().any(|name| part.starts_with(name)))
    };
    let postgres =
        is(&["postgres", "postgis", "pgsql", "psql", "ecto"]).then_some(Dialect::Postgres);
    postgres.or(is(&["mysql", "mariadb", "trilogy"]).then_some(Dialect::Mysql))
}

/// The folder in which the user's programs cache data.
pub(crate) fn cache_folder() -> Option<PathBuf> {
    absolute_path("XDG_CACHE_HOME").or_else(|| Some(absolute_path("HOME")?.join(".cache")))
}

/// The value of a variable, if it is an absolute path.
pub(super) fn absolute_path(variable: &str) -> Option<PathBuf> {
    env::var_os(variable).map(PathBuf::from).filter(|path| path.is_absolute())
}

/// A variable with the value that `extend` makes of the inherited one. `None` if only a `.env` file
/// sets it, because most loaders would then ignore that file's value.
pub(super) fn extended(
    name: &str,
    extend: impl FnOnce(Option<&str>) -> Option<String>,
) -> Option<(String, String)> {
    let value = match env::var_os(name) {
        Some(inherited) => extend(Some(inherited.to_str()?)),
        None if user_variables().any(|(_, own, _)| own == name) => None,
        None => extend(None),
    };
    Some((name.to_owned(), value?))
}

/// Each variable with the file that sets it, if any. A later one overrides an earlier one.
fn user_variables() -> impl Iterator<Item = (Option<&'static str>, String, String)> {
    let files = DOTENV_FILES.into_iter().flat_map(|file| {
        dotenv::parse(&text_file::read(file))
            .into_iter()
            .map(move |(name, it)| (Some(file), name, it))
    });
    let inherited = env::vars_os()
        .filter_map(|(name, it)| Some((None, name.into_string().ok()?, it.into_string().ok()?)));
    files.chain(inherited)
}

/// Whether a variable tells a program where a database, a cache or a broker is.
fn names_server(name: &str, value: &str) -> bool {
    let name = name.to_uppercase();
    let value = value.to_lowercase();
    let kinds = ["DB_", "DATABASE", "PG", "POSTGRES", "MYSQL", "REDIS", "RABBITMQ", "DATASOURCE"];
    let is_host = (name.ends_with("HOST") || name.ends_with("SOCKET"))
        && kinds.iter().any(|kind| name.contains(kind));
    let scheme = value.split_once("://").and_then(|(scheme, _)| scheme.split('+').next());
    let has = |keys: &[&str]| keys.iter().any(|key| value.contains(key));
    is_host && !value.is_empty()
        || UserUrl::parse(&value).is_some()
        || scheme.is_some_and(|scheme| OTHER_SCHEMES.split(' ').any(|it| it == scheme))
        || has(&["host=", "server="]) && has(&["dbname=", "database="])
        || has(&["@tcp(", "@unix("])
}

/// A warning if a variable or a file names a server that a command could still reach. It has no
/// values, which may be secrets.
fn dotenv_warning() -> Option<String> {
    let warnings = Vec::from_iter(variable_warnings().into_iter().chain(rails_warning()));
    (!warnings.is_empty()).then(|| warnings.join(" "))
}

/// A warning about the servers that the commands may use, and that isolation does not keep them from.
#[must_use]
pub fn server_warning(project: &Project) -> Option<String> {
    if isolation::is_active() && project.allowed_ports.is_empty() {
        rails_warning()
    } else {
        dotenv_warning()
    }
}

fn variable_warnings() -> Vec<String> {
    let unused = SocketAddr::from(([127, 0, 0, 1], 0));
    let at = Addresses { database: unused, redis: unused, app: unused, stub: unused, smtp: unused };
    let replaced = BTreeMap::from_iter(Environment::new(Dialect::Postgres).variables(at, 1));
    let mut files: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    let mut unreplaced = BTreeSet::new();
    for (file, name, _) in user_variables().filter(|(_, name, value)| names_server(name, value)) {
        if !replaced.contains_key(&name) && !REMOVED.contains(&name.as_str()) {
            unreplaced.insert(name);
        } else if let Some(file) = file {
            files.entry(file).or_default().push(name);
        }
    }
    let mut warnings = Vec::new();
    if !unreplaced.is_empty() {
        warnings.push(format!(
            "Locklab cannot replace the server in {}. Unless they are isolated, your commands can \
             reach it. Point each of these variables at a test server.",
            Vec::from_iter(unreplaced).join(", ")
        ));
    }
    warnings.extend(files.into_iter().map(|(file, names)| {
        format!(
            "The file {file} names another server, in {}. Locklab sets the usual variables, but an \
             application that prefers that file, or a cached configuration, writes to that server.",
            names.join(", ")
        )
    }));
    warnings
}

fn rails_warning() -> Option<String> {
    let environment = env::var("RAILS_ENV").unwrap_or_else(|_| "development".to_owned());
    let file = text_file::read("config/database.yml");
    rails_databases::has_unreplaced_database(&file, &environment).then(|| {
        format!(
            "The file config/database.yml has several databases for {environment}, and Rails applies \
             DATABASE_URL only to the primary one. Make the others read DB_HOST and DB_PORT."
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn replaced(file: &str) -> (BTreeMap<String, String>, BTreeSet<String>) {
        let environment = Environment {
            login: Login::embedded("p"),
            redis_password: "r".to_owned(),
            ..Environment::with_variables(Dialect::Postgres, dotenv::parse(file).into_iter())
        };
        let [database, redis, app] = [1, 2, 3].map(|port| SocketAddr::from(([127, 0, 0, 1], port)));
        let at = Addresses { database, redis, app, stub: app, smtp: app };
        (environment.variables(at, 1).into_iter().collect(), environment.other_databases())
    }

    #[test]
    fn every_url_of_the_user_is_replaced() {
        let (variables, _) = replaced(
            "export REPLICA='postgresql+asyncpg://real/db'\r\n# A=mysql://real\n\
             BROKER = rediss://real/1\nDATABASE_URL=\"mysql://real\"\nJ=jdbc:postgresql://real\nH=http://real",
        );
        assert_eq!(variables["REPLICA"], "postgresql+asyncpg://locklab:p@127.0.0.1:1/locklab");
        assert_eq!(variables["DATABASE_URL"], "postgresql://locklab:p@127.0.0.1:1/locklab");
        assert_eq!(variables["J"], "jdbc:postgresql://127.0.0.1:1/locklab?user=locklab&password=p");
        assert_eq!(variables["BROKER"], "redis://default:r@127.0.0.1:2/1");
        assert!(!variables.contains_key("A") && !variables.contains_key("H"));
    }

    #[test]
    fn second_databases_and_options_are_kept_but_not_hosts_or_tls() {
        let (variables, others) = replaced(
            "DATABASE_URL=postgres://u:a/b@real/shop?sslmode=require&schema=app&host=real\n\
             REPLICA=postgres://replica/shop\nRESULTS=db+postgresql://real/results",
        );
        assert_eq!(
            variables["DATABASE_URL"],
            "postgres://locklab:p@127.0.0.1:1/locklab?schema=app"
        );
        assert_eq!(variables["REPLICA"], "postgres://locklab:p@127.0.0.1:1/locklab");
        assert_eq!(variables["RESULTS"], "db+postgresql://locklab:p@127.0.0.1:1/results");
        assert_eq!(Vec::from_iter(others), ["results"]);
    }

    #[test]
    fn servers_are_recognized_in_every_usual_form() {
        for (name, value, expected) in [
            ("ConnectionStrings__Default", "Host=db;Database=shop", true),
            ("DSN", "u@tcp(db:3306)/shop", true),
            ("DSN", "host=db dbname=shop", true),
            ("BROKER", "amqp://broker", true),
            ("SPRING_REDIS_HOST", "cache", true),
            ("DB_SOCKET", "", false),
            ("DOCKER_HOST", "tcp://docker", false),
        ] {
            assert_eq!(names_server(name, value), expected, "{name}={value}");
        }
    }
}
