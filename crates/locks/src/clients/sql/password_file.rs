//! Looks up a password in libpq's password file, `~/.pgpass`.
//!
//! The reader of sqlx logs malformed lines with their passwords, and searches before the host and
//! the database have their defaults.

use std::{env, fs, io, path::PathBuf};

use sqlx::postgres::PgConnectOptions;

/// The usual directories of PostgreSQL's socket. The file calls the default one `localhost`.
const DEFAULT_SOCKETS: [&str; 3] = ["/var/run/postgresql", "/run/postgresql", "/tmp"];

/// The password for `target` in the file `named`, or else in that of `PGPASSFILE` or `~/.pgpass`.
pub(super) fn password(target: &PgConnectOptions, named: Option<String>) -> Option<String> {
    let named = named.or_else(|| env::var("PGPASSFILE").ok()).filter(|it| !it.is_empty());
    let path = named.map(PathBuf::from).or_else(|| Some(env::home_dir()?.join(".pgpass")))?;
    match fs::metadata(&path).and_then(|it| require_private(&it)).and_then(|()| fs::read(&path)) {
        Ok(bytes) => find(&String::from_utf8_lossy(&bytes), target),
        Err(error) if error.kind() == io::ErrorKind::NotFound => None,
        Err(error) => {
            tracing::warn!(path = %path.display(), %error, "ignoring the password file");
            None
        }
    }
}

fn require_private(file: &fs::Metadata) -> io::Result<()> {
    #[cfg(unix)]
    if std::os::unix::fs::MetadataExt::mode(file) & 0o077 != 0 {
        return Err(io::Error::other("other users can access it. Set its mode to 0600"));
    }
    Ok(())
}

/// The password of the first line that matches. Like libpq, this skips malformed lines silently.
fn find(text: &str, target: &PgConnectOptions) -> Option<String> {
    let host = target.get_socket().map_or(target.get_host().into(), |it| it.to_string_lossy());
    let port = target.get_port().to_string();
    let others = [&*port, target.get_database().unwrap_or_default(), target.get_username()];
    let is_host = |field: &str| {
        matches(field, &host) || field == "localhost" && DEFAULT_SOCKETS.contains(&&*host)
    };
    text.lines().filter(|line| !line.starts_with('#')).find_map(|line| {
        let mut fields = fields(line);
        let is_match = is_host(fields.next()?)
            && others.iter().all(|value| fields.next().is_some_and(|it| matches(it, value)));
        fields.next().filter(|_| is_match).map(unescape)
    })
}

fn matches(field: &str, value: &str) -> bool {
    field == "*" || unescape(field) == value
}

/// Splits a line at each colon that no backslash escapes.
fn fields(line: &str) -> impl Iterator<Item = &str> {
    let mut is_escaped = false;
    line.split(move |letter| {
        let is_separator = letter == ':' && !is_escaped;
        is_escaped = letter == '\\' && !is_escaped;
        is_separator
    })
}

fn unescape(field: &str) -> String {
    let mut letters = field.chars();
    let mut text = String::new();
    while let Some(letter) = letters.next() {
        text.push(if letter == '\\' { letters.next().unwrap_or(letter) } else { letter });
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_match_as_in_libpq() {
        let login = PgConnectOptions::new_without_pgpass().port(1).database("d").username("u");
        for (host, text, password) in [
            ("h", "h:1:d:u:pw", Some("pw")),
            ("h", "*:*:*:*:first\nh:1:d:u:second", Some("first")),
            ("h", "#h:1:d:u:no\r\n*:*:*:short\r\nwrapped\r\n\r\nh:1:d:u:pw\r\n", Some("pw")),
            ("h", r"h:1:d:u:a\:b\\:comment", Some(r"a:b\")),
            ("::1", r"\:\:1:1:d:u:pw", Some("pw")),
            ("h", "h:2:d:u:a\nh:1:e:u:b\nh:1:d:v:c\ni:1:d:u:d\n\\*:1:d:u:e", None),
            ("/srv/socket", "localhost:1:d:u:no\n/srv/socket:1:d:u:pw", Some("pw")),
            ("/var/run/postgresql", "localhost:1:d:u:pw", Some("pw")),
        ] {
            let target = login.clone();
            let target =
                if host.starts_with('/') { target.socket(host) } else { target.host(host) };
            assert_eq!(find(text, &target).as_deref(), password, "{text}");
        }
    }
}
