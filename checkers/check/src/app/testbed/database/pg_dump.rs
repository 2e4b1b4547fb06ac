//! Dumps a schema with PostgreSQL's own program.

use std::net::SocketAddr;

use locklab_embedded::clean_env;
use tokio::process::Command;

use crate::{
    app::model::login::Login,
    engine::{
        inconclusive::{Fallible, inconclusive},
        text::shorten,
    },
};

/// The statements that create every object of a database.
pub(super) async fn schema(login: &Login, address: SocketAddr) -> Fallible<String> {
    let output = Command::from(clean_env::command("pg_dump"))
        .args(["--schema-only", "--encoding=UTF8", "--lock-wait-timeout=20s", "--no-password"])
        .args(["--no-publications", "--no-subscriptions", "--no-comments"])
        .env("PGHOST", address.ip().to_string())
        .env("PGPORT", address.port().to_string())
        .env("PGUSER", &login.user)
        .env("PGPASSWORD", &login.password)
        .env("PGDATABASE", &login.database)
        .env("PGSSLMODE", "disable")
        .kill_on_drop(true)
        .output()
        .await;
    let cause = match output {
        Ok(output) if output.status.success() => {
            // Commands of psql, and a setting that an older server lacks.
            let skipped = ["\\restrict ", "\\unrestrict ", "SET transaction_timeout = 0;"];
            let dump = String::from_utf8_lossy(&output.stdout);
            return Ok(dump
                .split_inclusive('\n')
                .filter(|line| !skipped.iter().any(|start| line.starts_with(start)))
                .collect());
        }
        Ok(output) => shorten(String::from_utf8_lossy(&output.stderr).trim(), 150),
        Err(error) => error.to_string(),
    };
    inconclusive(format!("pg_dump failed ({cause}). Put that of the server's version on PATH"))
}
