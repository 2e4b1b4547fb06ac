//! Database users with the privileges that the manual lists.

use std::{fs, path::Path};

use locklab_locks::token::OwnerToken;

use crate::support::{repository::ROOT, sql_database::Database};

/// The statements of a section of docs/servers.md that begin so, for this user and this database.
pub fn documented_statements(section: &str, prefix: &str, user: &str, database: &str) -> String {
    let path = Path::new(ROOT).join("docs/servers.md");
    let text = fs::read_to_string(path).unwrap();
    let (_, section) = text.split_once(&format!("\n## {section}\n")).unwrap();
    let section = section.split("\n## ").next().unwrap();
    let lines: Vec<&str> = section.lines().filter(|line| line.starts_with(prefix)).collect();
    assert!(!lines.is_empty(), "nothing begins with {prefix}");
    lines.join("\n").replace("clerk", user).replace("shop", database)
}

/// Creates a unique user with the documented statement.
pub async fn create_user(database: &Database, section: &str) -> (String, String) {
    let user = format!("u{}", &OwnerToken::random().as_str()[..12]);
    let name = database.url().rsplit_once('/').unwrap().1.to_owned();
    let create = documented_statements(section, "CREATE USER", &user, &name);
    database
        .run(&create.replace(" PASSWORD 'secret'", "").replace(" IDENTIFIED BY 'secret'", ""))
        .await;
    (user, name)
}
