//! Go modules.

use super::{
    backend::{Backend, Confidence},
    folder::{Folder, has_word, is_installed, quoted},
};

const SERVER_NAMES: [&str; 6] = ["server", "api", "web", "app", "http", "service"];
const DATABASE_CLIENTS: [&str; 7] = ["bun", "ent", "gorm", "mysql", "pgx", "pq", "sqlx"];
/// The calls with which a program creates its tables.
const MIGRATIONS: [&str; 5] =
    ["AutoMigrate(", "goose.Up", "migrate.New", "Migrate(", "Schema.Create("];
const SOURCES_MAX: usize = 1_000;

/// The modules that it imports itself.
pub(super) fn libraries(folder: &Folder) -> String {
    let text = folder.read("go.mod");
    let lines =
        text.lines().filter(|line| !line.contains("// indirect") && !line.starts_with("module"));
    lines.filter_map(|line| line.split("//").next()).collect::<Vec<_>>().join("\n")
}

pub(super) fn detect(folder: &Folder) -> Option<Backend> {
    folder.has("go.mod").then_some(())?;
    let mut backend = Backend::new(
        "Go",
        folder,
        "Connect to DATABASE_URL and REDIS_URL, and listen on PORT.",
        &[],
    );
    let libraries = libraries(folder);
    if !DATABASE_CLIENTS.iter().any(|name| has_word(&libraries, name)) {
        backend.confidence = Confidence::Low;
    }
    let mut programs = Vec::new();
    for file in
        folder.files(".go", 3).iter().filter(|file| !file.ends_with("_test.go")).take(SOURCES_MAX)
    {
        let code = folder.code(file);
        backend.migrates_itself |= MIGRATIONS.iter().any(|call| code.contains(call));
        if code.contains("package main") && code.contains("func main(") {
            programs.push(
                file.rsplit_once('/').map_or(".".to_owned(), |(path, _)| format!("./{path}")),
            );
        }
    }
    let named =
        SERVER_NAMES.iter().find_map(|name| programs.iter().find(|path| has_word(path, name)));
    let root = programs.iter().find(|path| *path == "." || programs.len() == 1);
    backend.serve = root.or(named).map(|path| format!("go run {}", quoted(path)));
    let is_goose = |file: &&String| folder.read(file).contains("+goose Up");
    if let Some((path, _)) =
        folder.files(".sql", 3).iter().find(is_goose).and_then(|it| it.rsplit_once('/'))
        && is_installed("goose")
        && !has_word(&libraries, "mysql")
    {
        backend.setup.push(format!("goose -dir {} postgres \"$DATABASE_URL\" up", quoted(path)));
    }
    Some(backend)
}
