//! `--init`: writes a `locklab.toml` for the project in the working directory.

use std::{
    fs::{self, OpenOptions},
    io::{self, Write},
    path::Path,
};

use crate::app::project::{cli_flags::CheckAppArgs, text_file, toml_file::NAME};

/// The files in which a project names its libraries.
const MANIFESTS: [&str; 8] = [
    "requirements.txt",
    "pyproject.toml",
    "Pipfile",
    "Gemfile",
    "package.json",
    "prisma/schema.prisma",
    ".env",
    ".env.example",
];
const OPERATIONS: &str = r#"
# Replace this with your own operations. Every pair is checked, and each operation against itself.
[operations.checkout]
request = "POST /checkout"   # or run = "./checkout.sh", which exits with 0 only if it succeeded
json = { customer = "$BUYER" }
# prepare = "./log-in.sh"    # runs first; the request gets its cookies, and its last line as $TOKEN
# headers = { Authorization = "Bearer $TOKEN" }
# success = { location = "/orders/*" }   # only if a refusal looks like a success
# idempotent = true          # twice must equal once, also after a crash
"#;

struct Template {
    framework: &'static str,
    /// What the project must do to use the test servers.
    remark: &'static str,
    setup: String,
    inputs: &'static [&'static str],
    serve: String,
    worker: String,
    has_worker: bool,
}

/// Writes the file if `args` asks for it, and returns the instructions for the user.
///
/// # Errors
/// The file exists or cannot be written, or the project is of no known kind.
#[must_use]
pub fn write_project_file(args: &CheckAppArgs) -> Option<Result<String, String>> {
    args.init.then(|| write(args))
}

fn write(args: &CheckAppArgs) -> Result<String, String> {
    let manifests = MANIFESTS.map(text_file::read);
    let manifests = manifests.join("\n").to_lowercase();
    let uses = |names: &[&str]| names.iter().any(|name| manifests.contains(name));
    let template = template(&uses).ok_or(
        "this folder has no manage.py, bin/rails, artisan or package.json. Run this in the root of \
         your project, or write locklab.toml as docs/check-app.md shows",
    )?;
    let Template { framework, remark, setup, inputs, serve, worker, has_worker } = template;
    let is_mysql =
        uses(&["mysql", "mariadb", "trilogy"]) && !uses(&["psycopg", "postgres", "pgsql"]);
    let db = match (args.given.has("db"), is_mysql) {
        (true, _) => args.db.to_string(),
        (false, true) => "mysql".to_owned(),
        (false, false) => "postgres".to_owned(),
    };
    let comment = if has_worker { "" } else { "# " };
    // Rust's quoting of these plain texts is valid TOML.
    let text = format!(
        "# `locklab check-app` reads this file.\n# {remark}\ndb = {db:?}\n\n\
         # Creates the tables and the seed data, such as the last unit of a product.\n\
         setup = {setup:?}\n\
         # Reuses the seed until one of these files changes. List every file that the setup reads.\n\
         # setup-inputs = {inputs:?}\n\nserve = {serve:?}\n{comment}worker = {worker:?}\n{OPERATIONS}"
    );
    let file = OpenOptions::new().write(true).create_new(true).open(NAME);
    match file.and_then(|mut file| file.write_all(text.as_bytes())) {
        Ok(()) => Ok(format!(
            "Wrote {NAME} for this {framework} project. Add your seed data to `setup`, and replace \
             the sample operation. Then run:\n\n  locklab check-app\n"
        )),
        Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {
            Err(format!("{NAME} already exists, and was left unchanged"))
        }
        Err(error) => Err(format!("cannot write {NAME}: {error}. Run this in a writable folder")),
    }
}

fn template(uses: &dyn Fn(&[&str]) -> bool) -> Option<Template> {
    let has = |path: &str| Path::new(path).exists();
    Some(if has("manage.py") {
        let python = if has(".venv/bin/python") { ".venv/bin/python" } else { "python3" };
        let package = celery_package();
        Template {
            framework: "Django",
            remark: "Your settings must read DATABASE_URL, or DB_HOST and DB_PORT, and REDIS_URL.",
            setup: format!("{python} manage.py migrate"),
            inputs: &["**/migrations/*.py", "**/fixtures/*"],
            serve: format!("{python} manage.py runserver --noreload $PORT"),
            worker: format!(
                "{python} -m celery -A {} worker --pool solo -n worker$PORT",
                package.as_deref().unwrap_or("project")
            ),
            has_worker: package.is_some(),
        }
    } else if has("bin/rails") {
        Template {
            framework: "Rails",
            remark: "Rails reads DATABASE_URL. For MySQL, export DATABASE_URL=mysql2:// first.",
            setup: "bin/rails db:schema:load db:seed".to_owned(),
            inputs: &["db/schema.rb", "db/seeds.rb"],
            serve: "bin/rails server -p $PORT -P tmp/$PORT.pid".to_owned(),
            worker: "bundle exec sidekiq --concurrency 1".to_owned(),
            has_worker: uses(&["sidekiq"]),
        }
    } else if has("artisan") {
        Template {
            framework: "Laravel",
            remark: "A cached configuration would use your real database, so the setup clears it.",
            setup: "php artisan config:clear && php artisan migrate --force --seed".to_owned(),
            inputs: &["database/**/*.php", "bootstrap/cache/config.php"],
            serve: "php -S 127.0.0.1:$PORT -t public".to_owned(),
            worker: "php artisan queue:work --sleep 1".to_owned(),
            has_worker: has("app/Jobs"),
        }
    } else if has("package.json") {
        let (setup, inputs): (_, &[&str]) = if has("prisma") {
            ("npx prisma migrate deploy", &["prisma/**/*"])
        } else if uses(&["\"knex\""]) {
            ("npx knex migrate:latest && npx knex seed:run", &["migrations/*", "seeds/*"])
        } else {
            ("npm run migrate", &["migrations/*"])
        };
        Template {
            framework: "Node",
            remark: "Pass DATABASE_URL and REDIS_URL to your clients, and listen on PORT.",
            setup: setup.to_owned(),
            inputs,
            serve: "npm start".to_owned(),
            worker: "npm run worker".to_owned(),
            has_worker: uses(&["\"worker\":"]),
        }
    } else {
        return None;
    })
}

/// The package with a `celery.py`.
fn celery_package() -> Option<String> {
    let folders =
        fs::read_dir(".").ok()?.flatten().filter(|it| it.path().join("celery.py").is_file());
    let mut names = folders.filter_map(|it| it.file_name().into_string().ok());
    names.find(|name| name.chars().all(|it| it.is_ascii_alphanumeric() || it == '_'))
}
