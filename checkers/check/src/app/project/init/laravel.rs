//! Laravel.

use super::{backend::Backend, folder::Folder};

const ROUTER: &str = "vendor/laravel/framework/src/Illuminate/Foundation/resources/server.php";

pub(super) fn detect(folder: &Folder) -> Option<Backend> {
    folder.has("artisan").then_some(())?;
    let remark = "A cached configuration would use your real database, so the setup clears it.";
    let seeder =
        folder.first(&["database/seeders/DatabaseSeeder.php", "database/seeds/DatabaseSeeder.php"]);
    let seed = if seeder.is_some() { " --seed" } else { "" };
    // With `sync`, jobs run within the request, and a worker would never connect.
    let has_queue = match folder.variable(&[".env", ".env.example"], "QUEUE_CONNECTION") {
        Some(connection) => ["database", "redis"].contains(&connection.as_str()),
        None => !folder.code("config/queue.php").contains("'QUEUE_CONNECTION', 'sync'"),
    };
    Some(Backend {
        setup: vec![
            "php artisan config:clear".to_owned(),
            format!("php artisan migrate --force{seed}"),
        ],
        serve: folder.has("public").then(|| serve(folder)),
        worker: (has_queue && folder.has("app/Jobs"))
            .then(|| "php artisan queue:work --sleep 1".to_owned()),
        session_table: session_table(folder),
        ..Backend::new(
            "Laravel",
            folder,
            remark,
            &["database/**/*.php", "bootstrap/cache/config.php"],
        )
    })
}

/// `None` unless the sessions are in the database.
fn session_table(folder: &Folder) -> Option<String> {
    let table = session_setting(folder, "table").unwrap_or_else(|| "sessions".to_owned());
    let is_in_database = match session_setting(folder, "driver") {
        Some(driver) => driver == "database",
        // That is the default since Laravel 11, but an API may have no such table.
        None => {
            let migrations = Folder(format!("{}database/migrations/", folder.0));
            migrations
                .files(".php", 0)
                .iter()
                .any(|it| migrations.code(it).contains(&format!("'{table}'")))
        }
    };
    is_in_database.then_some(table)
}

/// Evaluates `'key' => 'value'` or `'key' => env('NAME', 'default')` in `config/session.php`.
fn session_setting(folder: &Folder, key: &str) -> Option<String> {
    let variable = |name: &str| folder.variable(&[folder.first(&[".env", ".env.example"])?], name);
    let code = folder.code("config/session.php").replace('"', "'").replace(char::is_whitespace, "");
    let Some((_, value)) = code.split_once(&format!("'{key}'=>")) else {
        return variable(&format!("SESSION_{}", key.to_uppercase()));
    };
    let mut strings = value.split(')').next()?.split('\'').skip(1).step_by(2);
    let configured = if value.starts_with("env(") { variable(strings.next()?) } else { None };
    configured.or_else(|| strings.next().map(str::to_owned))
}

/// Without a router script, PHP before 8.4 answers 404 to a route that ends like a file.
fn serve(folder: &Folder) -> String {
    let awaits_install =
        !folder.has("vendor") && folder.read("composer.json").contains("\"laravel/framework\"");
    match folder.first(&["server.php", ROUTER]).or(awaits_install.then_some(ROUTER)) {
        Some(router) => format!("cd public && php -S 127.0.0.1:$PORT ../{router}"),
        None => "php -S 127.0.0.1:$PORT -t public".to_owned(),
    }
}
