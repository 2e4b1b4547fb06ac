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
        ..Backend::new(
            "Laravel",
            folder,
            remark,
            &["database/**/*.php", "bootstrap/cache/config.php"],
        )
    })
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
