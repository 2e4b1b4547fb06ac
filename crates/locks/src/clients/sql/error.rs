//! Classifies statement and login errors by their PostgreSQL and MySQL error codes.

use std::sync::Arc;

use sqlx::postgres::{PgDatabaseError, PgSeverity};

use super::connection_url::Target;
use crate::{
    clients::{client_state::ClientState, metrics::ErrorKind as Kind, status::ServerStatus, tls},
    error::{BackendError, Cause},
};

/// The statement has waited for a lock for too long. Postgres: 55P03 (`lock_not_available`), and
/// 57014 (`query_canceled`) if it waited for several locks one after the other. MySQL: 1205
/// (`ER_LOCK_WAIT_TIMEOUT`), 3572 (`ER_LOCK_NOWAIT`), and the time limit of a locking read: 3024
/// (`ER_QUERY_TIMEOUT`), or MariaDB's 1969 (`ER_STATEMENT_TIMEOUT`).
const CONTENDED: &[&str] = &["55P03", "57014", "1205", "3572", "3024", "1969"];

/// The database has rolled this transaction back, so that others can go on. Postgres: 40P01
/// (`deadlock_detected`), 40001 (`serialization_failure`). MySQL: 1213 (`ER_LOCK_DEADLOCK`), 3058
/// (`ER_USER_LEVEL_LOCK_DEADLOCK`), and MariaDB's 1020 (`ER_CHECKREAD`). Where several servers of a
/// group take writes, and another one was faster: 3101 (`ER_TRANSACTION_ROLLBACK_DURING_COMMIT`).
/// After a client has altered a table: 1412 (`ER_TABLE_DEF_CHANGED`) and 1615
/// (`ER_NEED_REPREPARE`), which leave the transaction open, so that we roll it back.
const ROLLED_BACK: &[&str] = &["40P01", "40001", "1213", "3058", "1020", "3101", "1412", "1615"];

/// Those of [`ROLLED_BACK`] that end a deadlock.
const DEADLOCK: &[&str] = &["40P01", "1213", "3058"];

/// A constraint of the table refused the change. CHECK: Postgres 23514, MySQL 3819, MariaDB 4025. A
/// unique key: Postgres 23505, MySQL 1062.
const CONSTRAINT: &[&str] = &["23514", "3819", "4025", "23505", "1062"];

/// The server takes no writes. Postgres: 25006, and 0A000 from a standby. MySQL: 1290 and 1836
/// (`read_only`), and 1792 (the transaction was begun as read-only).
const READ_ONLY: &[&str] = &["25006", "0A000", "1290", "1836", "1792"];

/// The binary log of a MySQL has a format that cannot record our changes: 1665.
const BINLOG_FORMAT: &[&str] = &["1665"];

/// The user lacks a right. Postgres: 42501, and 3F000 (the user may see no schema). MySQL: 1044,
/// 1142, 1143, 1227, 1370.
pub(super) const FORBIDDEN: &[&str] = &["42501", "3F000", "1044", "1142", "1143", "1227", "1370"];

/// The server is ending, or the session is. The statement may have been committed before that.
/// Postgres: 57P01 to 57P03 (the server is being shut down, has crashed, or is starting). MySQL:
/// 1053 (shutdown), 1317 (the statement was killed), 1598 (its binary log cannot be written), 1927
/// (the connection was killed). A timeout has ended the session: Postgres 57P05 (idle) and 25P04
/// (`transaction_timeout`), MySQL 4031 (`wait_timeout`).
const SESSION_TERMINATED: &[&str] =
    &["57P01", "57P02", "57P03", "57P05", "25P04", "1053", "1317", "1598", "1927", "4031"];

/// A node of Galera is not part of its cluster, and carries out nothing: 1047
/// (`ER_UNKNOWN_COM_ERROR`).
const NOT_READY: &[&str] = &["1047"];

/// A table or a column is missing. Postgres: 42P01 and 42703. MySQL: 1146 and 1054.
pub(super) const MISSING: &[&str] = &["42P01", "42703", "1146", "1054"];

/// The server's disk or its memory is full. Postgres: 53100 and 53200. MySQL: 1021, 1114 (a table
/// cannot grow) and 1041.
const OUT_OF_SPACE: &[&str] = &["53100", "53200", "1021", "1114", "1041"];

/// The server has no room for another connection. Postgres: 53300. MySQL: 1040, 1203 and 1226.
pub(super) const TOO_MANY_CONNECTIONS: &[&str] = &["53300", "1040", "1203", "1226"];

/// The session lacks a prepared statement of this connection (26000), or has another one's (42P05).
/// A pooler has begun to share sessions.
pub(super) const OTHER_SESSION: &[&str] = &["26000", "42P05"];

/// The code of the server's answer. `None` if the server has not answered.
fn code(error: &sqlx::Error) -> Option<String> {
    let db_error = error.as_database_error()?;
    // MySQL's own numbers say more than its SQLSTATEs.
    let number = db_error
        .try_downcast_ref::<sqlx::mysql::MySqlDatabaseError>()
        .map(|error| error.number().to_string());
    Some(number.or_else(|| db_error.code().map(Into::into)).unwrap_or_default())
}

/// Whether the server has answered with one of these codes.
pub(super) fn has_code(error: &sqlx::Error, codes: &[&str]) -> bool {
    code(error).is_some_and(|code| codes.contains(&code.as_str()))
}

/// The server's message, and its code.
pub(super) fn error_message(error: &sqlx::Error) -> String {
    match (error.as_database_error(), code(error)) {
        (Some(db_error), Some(code)) => format!("{} ({code})", db_error.message()),
        _ => error.to_string(),
    }
}

/// What an error means that sqlx has returned for a statement.
pub(super) fn classify(error: sqlx::Error, client_state: &ClientState) -> BackendError {
    let backend = client_state.name();
    let Some(code) = code(&error) else {
        return match error {
            // The server has answered, but the answer makes no sense.
            sqlx::Error::ColumnDecode { .. } | sqlx::Error::Decode(_) | sqlx::Error::Encode(_) => {
                client_state.refused(error)
            }
            _ => client_state.unknown(Kind::Io, error),
        };
    };
    let is = |codes: &[&str]| codes.contains(&code.as_str());
    let cause: Cause = error_message(&error).into();
    if is(CONTENDED) {
        return BackendError::Contended { backend, cause };
    }
    if is(DEADLOCK) {
        return BackendError::deadlock(backend, cause);
    }
    if is(ROLLED_BACK) || is(CONSTRAINT) {
        return BackendError::Undone { backend, cause };
    }
    if is(SESSION_TERMINATED) {
        return client_state.unknown(Kind::Io, cause);
    }
    if is(OUT_OF_SPACE) {
        client_state.record_out_of_space(out_of_space(&cause));
    }
    if [MISSING, OUT_OF_SPACE, TOO_MANY_CONNECTIONS, READ_ONLY, BINLOG_FORMAT, FORBIDDEN, NOT_READY]
        .into_iter()
        .any(is)
    {
        // Triggers an immediate probe, which publishes the cause.
        client_state.probe_trigger.notify_one();
        return client_state.unavailable(cause);
    }
    if is(OTHER_SESSION) {
        return client_state.unavailable(cause);
    }
    if has_lost_server(&error, &code) {
        return client_state.unknown(Kind::Io, cause);
    }
    client_state.refused(cause)
}

/// Whether a pooler of Postgres may have lost its server. The statement may have been committed
/// before that. Each pooler has its own code for it: PgBouncer 08P01, Odyssey 08006, pgcat 58000,
/// and Supavisor XX000. Postgres also refuses statements with the last two. But it does not end the
/// session then, as a FATAL error does.
fn has_lost_server(error: &sqlx::Error, code: &str) -> bool {
    let db_error =
        error.as_database_error().and_then(|it| it.try_downcast_ref::<PgDatabaseError>());
    let is_fatal = |db_error: &PgDatabaseError| {
        matches!(db_error.severity(), PgSeverity::Fatal | PgSeverity::Panic)
    };
    db_error.is_some_and(|db_error| code.starts_with("08") || is_fatal(db_error))
}

/// The server's message that it has no room, with the fix.
fn out_of_space(error_message: impl std::fmt::Display) -> Arc<str> {
    format!("{error_message}: free disk space or memory. Locklab recovers automatically").into()
}

/// What the supervisor was doing when the error came.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Phase {
    Login,
    Probe,
    Migrate,
}

/// Advice about TLS, with the names that URLs of databases have for its files.
fn with_sql_parameter_names(advice: &str) -> String {
    let advice = advice.replace("tls-ca", "sslrootcert, or ssl-ca for MySQL");
    advice.replace("tls-cert, tls-key", "sslcert and sslkey, or ssl-cert and ssl-key for MySQL")
}

/// What a failed login means.
pub(super) fn login_failure(error: &sqlx::Error, target: &Target) -> ServerStatus {
    // MySQL regards a socket as secure and expects the password in clear text there, while sqlx
    // asks for an RSA key. The server takes that request for a wrong password.
    if target.may_use_mysql_socket_without_tls() && has_code(error, &["1045"]) {
        let fix = "check the user and password in the URL. If they are correct, set \
            ssl-mode=REQUIRED, or remove socket= to use TCP. Over a Unix socket, the first login \
            with caching_sha2_password requires TLS";
        return ServerStatus::Refusing(format!("{}: {fix}", error_message(error)).into());
    }
    let is_tls = tls::explain(error).is_some() || matches!(error, sqlx::Error::Tls(_));
    match server_status(error, Phase::Login) {
        ServerStatus::Refusing(why) if is_tls && target.verifies_host() => {
            let note = match target {
                Target::Postgres(_) => {
                    "channel_binding=require and sslrootcert=system each imply \
                     sslmode=verify-full, and so does verify-ca while the system's CAs are in use \
                     (see docs/servers.md)"
                }
                Target::MySql(_) => {
                    "VERIFY_CA implies VERIFY_IDENTITY while the system's CAs are in use (see \
                     docs/servers.md)"
                }
            };
            ServerStatus::Refusing(format!("{why}; {note}").into())
        }
        other => other,
    }
}

/// The server status that an error implies.
pub(super) fn server_status(error: &sqlx::Error, phase: Phase) -> ServerStatus {
    let error_message = error_message(error);
    let Some(code) = code(error) else {
        // MySQL blocks a host after repeated aborted handshakes, so these errors cause a backoff.
        return match (tls::explain(error), error) {
            (Some(why), _) => ServerStatus::Refusing(with_sql_parameter_names(&why).into()),
            (None, sqlx::Error::Tls(_)) => {
                let fix = "enable TLS on the server, or disable it in the URL (sslmode, ssl-mode)";
                ServerStatus::Refusing(format!("{error_message}: {fix}").into())
            }
            _ if error_message.contains("authentication plugin") => {
                let fix = "switch the user to a standard password authentication plugin";
                ServerStatus::Refusing(format!("{error_message}: {fix}").into())
            }
            _ => ServerStatus::Away(error_message.into()),
        };
    };
    let is = |codes: &[&str]| codes.contains(&code.as_str());
    let with_fix = |fix: &str| format!("{error_message}: {fix}").into();
    if is(TOO_MANY_CONNECTIONS) {
        return ServerStatus::Refusing(with_fix(
            "raise the server's connection limit, or use smaller pools",
        ));
    }
    if is(OUT_OF_SPACE) {
        return ServerStatus::Unfit(out_of_space(error_message));
    }
    if is(READ_ONLY) {
        return ServerStatus::Unfit(with_fix(
            "the server is read-only. Connect to the primary, or enable writes",
        ));
    }
    if is(BINLOG_FORMAT) {
        return ServerStatus::Unfit(with_fix("set binlog_format to ROW or MIXED on the server"));
    }
    if is(NOT_READY) {
        return ServerStatus::Unfit(with_fix("wait for the node to rejoin its Galera cluster"));
    }
    if is(CONTENDED) {
        return ServerStatus::Unfit(with_fix(
            "another session has locked the tables. Locklab recovers when that session unlocks \
             the tables",
        ));
    }
    match code.as_str() {
        "3D000" | "1049" => {
            ServerStatus::Refusing(with_fix("create the database, or use an existing one"))
        }
        "28000" if error_message.contains("pg_hba.conf") => ServerStatus::Refusing(with_fix(
            "allow this host in pg_hba.conf, or check sslmode in the URL",
        )),
        "28P01" | "28000" | "1045" | "1698" => {
            ServerStatus::Refusing(with_fix("check the user and password in the URL"))
        }
        // MySQL also answers so for some users that do not exist.
        "1524" => ServerStatus::Refusing(with_fix(
            "check the user in the URL. After an upgrade to MySQL 8.4 or later, run ALTER USER … \
             IDENTIFIED WITH caching_sha2_password BY '…'",
        )),
        // Only a pooler answers with this code.
        "08P01" if phase == Phase::Login => ServerStatus::Refusing(error_message.into()),
        "08P01" => {
            let fix = "check that the pooler can reach the server, and uses session or \
                transaction pooling";
            ServerStatus::Unfit(with_fix(fix))
        }
        _ if is(SESSION_TERMINATED) || is(MISSING) || is(ROLLED_BACK) => {
            ServerStatus::Away(error_message.into())
        }
        _ => ServerStatus::Refusing(error_message.into()),
    }
}
