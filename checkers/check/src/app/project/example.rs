//! `--example`: writes a small shop with a race.

use std::{env, fs, io, path::Path};

use crate::{
    app::{
        model::statement::dialect::Dialect,
        project::{
            cli_flags::{CheckAppArgs, Framework},
            toml_file,
        },
    },
    engine::flags::shell_words,
};

struct Shop {
    /// The name and the text of each file, the shop itself first.
    files: [(&'static str, &'static str); 2],
    install: &'static str,
    interpreter: &'static str,
}

macro_rules! files {
    ($folder:literal, $($name:literal),+) => {
        [$(($name, include_str!(concat!("../../../shops/", $folder, "/", $name)))),+]
    };
}

fn shop(framework: Framework, dialect: Dialect) -> Shop {
    match framework {
        Framework::Django => Shop {
            files: files!("django", "shop.py", "requirements.txt"),
            install: "python3 -m venv .venv && .venv/bin/pip install -q -r requirements.txt",
            interpreter: ".venv/bin/python",
        },
        Framework::Rails => Shop {
            files: files!("rails", "shop.rb", "Gemfile"),
            install: match dialect {
                Dialect::Postgres => "bundle install",
                Dialect::Mysql => "bundle config set --local with mysql && bundle install",
            },
            interpreter: "bundle exec ruby",
        },
        Framework::Laravel => Shop {
            files: files!("laravel", "shop.php", "composer.json"),
            install: "composer install",
            interpreter: "php",
        },
        Framework::Node => Shop {
            files: files!("node", "shop.js", "package.json"),
            install: "npm install",
            interpreter: "node",
        },
    }
}

/// Writes the example that `args` asks for, if any, and returns the instructions for the user.
///
/// # Errors
/// The folder exists or cannot be written. The text says which, for the user.
#[must_use]
pub fn write_example(args: &CheckAppArgs) -> Option<Result<String, String>> {
    let framework = args.example?;
    if !args.db.is_sql() {
        return Some(Err("the examples need an SQL database. Omit --db redis".to_owned()));
    }
    let Shop { files, install, interpreter } = shop(framework, args.db.dialect());
    let folder = format!("{framework}-shop");
    let [(name, source), _] = files;
    let project = format!(
        "# `locklab check-app` checks every pair of these operations, and each against itself.\n\
         db = \"{}\"\nsetup = \"{interpreter} {name} setup\"\n\
         serve = \"{interpreter} {name} serve\"\n\n\
         [operations.buy]\nrequest = \"POST /buy\"\nform = {{ buyer = \"$BUYER\" }}\n\n\
         [operations.restock]\nrequest = \"POST /restock\"\n",
        args.db
    );
    let written = fs::create_dir(&folder).and_then(|()| {
        let mut files = files.into_iter().chain([(toml_file::NAME, project.as_str())]);
        files.try_for_each(|(name, text)| fs::write(Path::new(&folder).join(name), text))
    });
    let line = source.lines().take_while(|line| !line.contains("FIX:")).count() + 1;
    Some(match written {
        Ok(()) => Ok(format!(
            "Wrote {folder}/{name}, a shop that can sell its last unit twice, and lose a delivery.\n\
             First install its packages:\n\n  cd {folder} && {install}\n\n\
             To find both races, run this command, and open the URL that it prints. Buy a pair of\n\
             sneakers and restock in your browser, and then press Enter in the terminal:\n\n  \
             {program} check-app --record\n\n\
             Without a browser, you can check the requests in locklab.toml instead:\n\n  \
             {program} check-app\n\n\
             Then apply the FIX on line {line} of {name}, and check it again.\n",
            program = program()
        )),
        Err(error) if error.kind() == io::ErrorKind::AlreadyExists => Err(format!(
            "{folder} already exists, and was left unchanged. Rename it, or run this in another folder"
        )),
        Err(error) => Err(format!("cannot write {folder}: {error}. Run this in a writable folder")),
    })
}

/// This program, in a form that also works in the new folder.
fn program() -> String {
    let called = env::args_os().next().unwrap_or_else(|| "locklab".into());
    let is_path = called.as_encoded_bytes().contains(&b'/');
    shell_words(&[env::current_exe().ok().filter(|_| is_path).map_or(called, Into::into)])
}
