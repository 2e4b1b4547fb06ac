//! `--init`: writes a `locklab.toml` for the project in the working directory.

mod backend;
mod database;
mod folder;
mod go;
mod laravel;
mod node;
mod python;
mod rails;
mod spring;

use std::{
    cmp::Reverse,
    fs::OpenOptions,
    io::{self, Write},
};

use self::{backend::Backend, folder::Folder};
use crate::app::{
    model::statement::dialect::Dialect,
    project::{cli_flags::CheckAppArgs, database_kind::DatabaseKind, toml_file::NAME},
};

/// Node comes last, because other projects have a `package.json` for their front end.
const DETECTORS: [fn(&Folder) -> Option<Backend>; 6] =
    [python::detect, rails::detect, laravel::detect, spring::detect, go::detect, node::detect];
/// Deep enough for `apps/api`.
const DEPTH_MAX: usize = 2;
const REDIS_REMARK: &str =
    "Connect to REDIS_URL, and listen on PORT. If the address of Redis is fixed, set `redis-port`.";
const OPERATIONS: &str = r#"
# `locklab check-app --record` needs no operation. Without that flag, it checks these against each other.
[operations.checkout]
request = "POST /checkout"   # or run = "./checkout.sh", which exits with 0 only if it succeeded
json = { customer = "$BUYER" }
# prepare = "./log-in.sh"    # runs first; the request gets its cookies, and its last line as $TOKEN
# headers = { Authorization = "Bearer $TOKEN" }
# success = { location = "/orders/*" }   # only if a refusal looks like a success
# idempotent = true          # twice must equal once, also after a crash
"#;

/// Writes the file if `args` asks for it, and returns the instructions for the user.
///
/// # Errors
/// The file exists or cannot be written.
#[must_use]
pub fn write_project_file(args: &CheckAppArgs) -> Option<Result<String, String>> {
    args.init.then(|| write(args))
}

fn write(args: &CheckAppArgs) -> Result<String, String> {
    let folders = Folder::default().descendants(DEPTH_MAX);
    let found =
        folders.iter().flat_map(|folder| DETECTORS.iter().filter_map(|detect| detect(folder)));
    let mut others: Vec<Backend> = found.collect();
    others.sort_by_key(|backend| Reverse((backend.confidence, backend.serve.is_some())));
    let mut backend = if others.is_empty() {
        let remark =
            "Your commands must connect to DATABASE_URL and REDIS_URL, and listen on PORT.";
        Backend::new("", &Folder::default(), remark, &[])
    } else {
        others.remove(0)
    };
    backend.remarks.extend(folders.iter().filter_map(node::mistake).take(3));
    // A Node workspace may keep its schema in a package of its own.
    let library = others.iter().find(|other| {
        [backend.framework, other.framework] == ["Node"; 2]
            && backend.setup.is_empty()
            && other.serve.is_none()
            && !other.setup.is_empty()
    });
    let home = library.unwrap_or(&backend).folder.clone();
    let db = if args.given.has("db") {
        args.db
    } else if library.unwrap_or(&backend).setup.is_empty()
        && database::has_only_redis(&home, &folders)
    {
        DatabaseKind::Redis
    } else {
        choose_database(&home, &mut backend.remarks).into()
    };
    if db.is_sql() {
        spring::add_profile(&mut backend, db.dialect());
        database::add_variables(&mut backend, db.dialect());
        database::add_setup(&mut backend, db.dialect());
    } else {
        database::add_variables(&mut backend, db.dialect());
        REDIS_REMARK.clone_into(&mut backend.remarks[0]);
    }
    let migrator = library.unwrap_or(&backend);
    let text = file_text(&backend, migrator, db);
    let file = OpenOptions::new().write(true).create_new(true).open(NAME);
    match file.and_then(|mut file| file.write_all(text.as_bytes())) {
        Ok(()) => Ok(instructions(&backend, migrator, &others, db)),
        Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {
            Err(format!("{NAME} already exists, and was left unchanged"))
        }
        Err(error) => Err(format!("cannot write {NAME}: {error}. Run this in a writable folder")),
    }
}

fn choose_database(folder: &Folder, remarks: &mut Vec<String>) -> Dialect {
    database::detect(folder).unwrap_or_else(|unsupported| {
        remarks.push(match unsupported {
            Some(name) => format!("Your project names {name}, but a check needs PostgreSQL or MySQL. Add a driver for one."),
            None => "Could not tell which database you use, so `db` is postgres. For MySQL or MariaDB, change it to mysql.".to_owned(),
        });
        Dialect::Postgres
    })
}

/// `migrator` is the backend that has the setup.
fn file_text(backend: &Backend, migrator: &Backend, db: DatabaseKind) -> String {
    let key = |name: &str, owner: &Backend, command: Option<&String>, sample: &str| match command {
        Some(command) => format!("{name} = {}", string(&owner.command(command))),
        None => format!("# {name} = {}", string(&owner.command(sample))),
    };
    let setup = (!migrator.setup.is_empty()).then(|| migrator.setup.join(" && "));
    let home = glob::Pattern::escape(&migrator.folder.0);
    let patterns = migrator.inputs.iter().map(|pattern| format!("{home}{pattern}"));
    let has_match =
        |pattern: &String| glob::glob(pattern).is_ok_and(|mut paths| paths.next().is_some());
    let inputs: Vec<String> = patterns.filter(has_match).map(|pattern| string(&pattern)).collect();
    let remarks: String = backend.remarks.iter().map(|remark| format!("# {remark}\n")).collect();
    let data = if db.is_sql() {
        format!(
            "# Creates the tables and the seed data, such as the last unit of a product.\n{}\n\
             # Reuses the seed until one of these files changes. List every file that the setup reads.\n\
             # setup-inputs = [{}]\n{}",
            key("setup", migrator, setup.as_ref(), "./migrate-and-seed.sh"),
            inputs.join(", "),
            backend.session_table.as_deref().map(ignored_sessions).unwrap_or_default(),
        )
    } else {
        format!(
            "# Makes Locklab's Redis answer at this port of localhost.\n# redis-port = 6379\n\n\
             # Creates the seed data, such as the last unit of a product.\n{}\n",
            key("setup", migrator, setup.as_ref(), "./seed.sh"),
        )
    };
    format!(
        "# `locklab check-app` reads this file.\n{remarks}db = \"{db}\"\n\n\
         {data}\n\
         # Each runs twice, in the foreground.\n{}\n{}\n{OPERATIONS}",
        key("serve", backend, backend.serve.as_ref(), "./server --port $PORT"),
        key("worker", backend, backend.worker.as_ref(), "./worker"),
    )
}

fn ignored_sessions(table: &str) -> String {
    format!(
        "\n# Each page view saves its URL in the session, so any two requests race there.\n\
         # With this line, no race on a session's contents is found.\nignore = [{}]\n",
        string(&format!("{table}.payload"))
    )
}

/// A string of JSON is one of TOML too.
fn string(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}

fn instructions(
    backend: &Backend,
    migrator: &Backend,
    others: &[Backend],
    db: DatabaseKind,
) -> String {
    let name = |backend: &Backend| match backend.folder.0.as_str() {
        "" => format!("this {} project", backend.framework),
        path => format!("the {} project in {path}", backend.framework),
    };
    let mut lines = vec![match backend.framework {
        "" => format!("Found no backend of a known kind, so {NAME} is a template."),
        _ => format!("Wrote {NAME} for {}.", name(backend)),
    }];
    let rivals = others.iter().filter(|it| {
        it.confidence == backend.confidence && it.serve.is_some() && it.folder != backend.folder
    });
    lines.extend(
        rivals.take(3).map(|other| format!("To check {} instead, run --init there.", name(other))),
    );
    lines.extend(backend.remarks.iter().cloned());
    lines.push(match migrator.setup[..] {
        [] if !db.is_sql() => "If your application needs seed data, fill in `setup`.".to_owned(),
        [] => "Found no command to migrate the database: fill in `setup`, with your seed data."
            .to_owned(),
        _ => "Add your seed data to `setup`.".to_owned(),
    });
    lines.extend(
        backend
            .serve
            .is_none()
            .then(|| "Found no command that starts the server: fill in `serve`.".to_owned()),
    );
    format!(
        "{}\nThen run this, use your application in a browser, and press Enter:\n\n  locklab check-app --record\n\n\
         To check requests that you write yourself, replace the sample operation, and omit --record.\n",
        lines.join("\n")
    )
}
