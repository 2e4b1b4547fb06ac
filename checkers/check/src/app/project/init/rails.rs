//! Ruby on Rails.

use super::{
    backend::Backend,
    folder::{Folder, has_word},
};

pub(super) fn detect(folder: &Folder) -> Option<Backend> {
    folder.has("bin/rails").then_some(())?;
    let rails = folder.script("bin/rails", "ruby");
    let inputs = ["db/schema.rb", "db/structure.sql", "db/migrate/*", "db/seeds.rb"];
    let mut backend =
        Backend::new("Rails", folder, "Rails reads DATABASE_URL, and Sidekiq REDIS_URL.", &inputs);
    let schema = folder.first(&inputs[..2]).map(|_| "db:schema:load");
    if let Some(task) = schema.or(folder.has("db/migrate").then_some("db:migrate")) {
        let seed = if folder.has("db/seeds.rb") { " db:seed" } else { "" };
        backend.setup.push(format!("{rails} {task}{seed}"));
    }
    backend.serve =
        Some(format!("{rails} server -b 127.0.0.1 -p $PORT -P \"${{PIDFILE:-tmp/$PORT.pid}}\""));
    let gems = folder.code("Gemfile").replace('\'', "\"");
    let has_gem = |name: &str| gems.contains(&format!("\"{name}\""));
    // Rails takes the scheme of the URL as the name of its adapter.
    if let Some(adapter) =
        ["mysql2", "trilogy"].into_iter().find(|name| has_gem(name) && !has_gem("pg"))
    {
        backend.variables.push(format!("DATABASE_URL={adapter}:${{DATABASE_URL#*:}}"));
    }
    // A new application has Solid Queue only in production.
    let settings =
        folder.code("config/application.rb") + &folder.code("config/environments/development.rb");
    backend.worker = if has_word(&gems, "sidekiq") {
        Some("bundle exec sidekiq --concurrency 1".to_owned())
    } else if has_gem("good_job") {
        Some("bundle exec good_job start --max-threads 1".to_owned())
    } else if has_gem("delayed_job_active_record") {
        Some(format!("{rails} jobs:work"))
    } else {
        (settings.contains(":solid_queue") && folder.has("bin/jobs"))
            .then(|| folder.script("bin/jobs", "ruby"))
    };
    Some(backend)
}
