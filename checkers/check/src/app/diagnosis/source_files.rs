//! Tells the files of the user's project from those of packages, runtimes and generated code.

use std::{fs, path::Path};

use serde::{Deserialize, Serialize};

use crate::{
    app::model::stack::{Frame, HOOK_FOLDER},
    engine::text::shorten,
    engine::text_file,
};

/// The folders of installed packages.
const PACKAGE_FOLDERS: [&str; 7] = [
    "/site-packages/",
    "/dist-packages/",
    "/node_modules/",
    "/gems/",
    "/vendor/",
    "/usr/share/php/",
    "/usr/share/nodejs/",
];
/// Parts of the paths of runtimes.
const RUNTIME_PATHS: [&str; 6] =
    ["/lib/python", "/lib/ruby/", "/usr/lib/", "/go/src/", "/pkg/mod/", "/libexec/src/"];
/// Drivers and ORMs, which only pass statements on. `*` ends a prefix.
const CLIENTS: &str = "\
    .prisma @mikro-orm @prisma @redis activerecord aiomysql asyncpg doctrine drizzle-orm \
    httpcore httpx ioredis knex kysely mariadb mysql* objection peewee pg pg-* postgres predis \
    psycopg* pymysql redis redis-* requests sequel sequelize sqlalchemy sqlmodel stripe \
    tortoise trilogy typeorm urllib3";
/// Servers, frameworks and queues, which do likewise.
const FRAMEWORKS: &str = "\
    @nestjs a2wsgi actioncable actionpack activejob activemodel activesupport aiohttp amqp \
    anyio asgiref better-call billiard body-parser bullmq celery click connection_pool \
    cornice django eventlet express fastapi fastify flask flask_sqlalchemy gevent graphql \
    gunicorn illuminate kombu laravel puma pyramid pyramid_* rack rack-* railties \
    rest_framework router rxjs sidekiq sinatra starlette symfony tornado transaction trio \
    twisted uvicorn waitress webob webrick werkzeug zope";
/// Where Maven and Gradle keep the sources that a JVM names by their package.
const JVM_SOURCES: [&str; 4] = ["src/main/*", "*/src/main/*", "*/*/src/main/*", "src"];
/// How many lines at the start of a file may say that it is generated.
const HEADER_LINES: usize = 5;
/// The average length of a line above which a script is minified.
const MINIFIED_LINE_MIN: usize = 200;

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct SourceLine {
    /// Relative to the working directory, or to the folder of packages.
    pub file: String,
    pub line: u32,
    pub function: Option<String>,
    /// Whether it is in an installed package, or elsewhere outside the project.
    pub is_package: bool,
}

/// `None` for a frame of infrastructure, and for a file that does not exist.
pub(crate) fn source_line(frame: &Frame) -> Option<SourceLine> {
    let root = fs::canonicalize(".").unwrap_or_default();
    let (file, is_package) = locate(&frame.file, &root)?;
    Some(SourceLine {
        file: shorten(&file, 300),
        line: frame.line,
        function: frame
            .function
            .as_deref()
            .filter(|name| !name.starts_with('<'))
            .map(|name| shorten(name, 60)),
        is_package,
    })
}

fn locate(path: &str, root: &Path) -> Option<(String, bool)> {
    let relative = Path::new(path)
        .strip_prefix(root)
        .map_or_else(|_| path.to_owned(), |rest| rest.to_string_lossy().into_owned());
    // The project itself may lie in a folder named `vendor`.
    let rooted = format!("/{}", relative.trim_start_matches("./"));
    if path.contains(HOOK_FOLDER) {
        return None;
    }

    if let Some(package) = package_path(&rooted) {
        let is_infrastructure = is_listed(package, CLIENTS) || is_listed(package, FRAMEWORKS);
        // A source map may name a source that its package does not ship.
        let is_missing = rooted.contains("/node_modules/") && !root.join(&relative).is_file();
        return (!is_infrastructure && !is_missing).then(|| (package.to_owned(), true));
    }

    let is_outside = Path::new(&relative).is_absolute();
    if is_outside && RUNTIME_PATHS.iter().any(|part| path.contains(part)) {
        return None;
    }

    let pattern = |folder| {
        format!(
            "{}/{folder}/{}",
            glob::Pattern::escape(&root.to_string_lossy()),
            glob::Pattern::escape(path)
        )
    };
    let mut by_package = JVM_SOURCES
        .into_iter()
        .filter(|_| !is_outside)
        .filter_map(|folder| glob::glob(&pattern(folder)).ok())
        .flatten()
        .flatten();
    let file =
        Some(root.join(&relative)).filter(|file| file.is_file()).or_else(|| by_package.next())?;
    let file = fs::canonicalize(file).ok().filter(|file| !is_generated(file))?;
    let own = file.strip_prefix(root).ok();
    Some((own.unwrap_or(&file).to_string_lossy().into_owned(), own.is_none()))
}

/// The path within its package, if a frame is in a driver or an ORM.
pub(crate) fn client(frame: &Frame) -> Option<&str> {
    package_path(&frame.file)
        .filter(|path| is_listed(path, CLIENTS) || path.starts_with("django/db/"))
}

/// Whether a trace never leaves one package, as that of an error which a driver creates while it
/// decodes a reply. Such a trace does not show who has sent the statement.
pub(crate) fn is_within_one_package(frames: &[Frame]) -> bool {
    let mut packages = frames
        .iter()
        .filter(|frame| package_path(&frame.file).is_some() || source_line(frame).is_some())
        .map(|frame| package_path(&frame.file)?.split('/').next());
    let first = packages.next().flatten();
    first.is_some() && packages.all(|package| package == first)
}

/// The part of a path that follows its folder of packages.
pub(super) fn package_path(path: &str) -> Option<&str> {
    PACKAGE_FOLDERS
        .iter()
        .filter_map(|folder| Some(path.rsplit_once(folder)?.1))
        .min_by_key(|rest| rest.len())
}

/// `path` begins with the name of its package, which for a gem ends with its version.
fn is_listed(path: &str, packages: &str) -> bool {
    let folder = path.split('/').next().unwrap_or_default().to_lowercase();
    let words = folder
        .trim_end_matches(".py")
        .split('-')
        .take_while(|word| !word.starts_with(|it: char| it.is_ascii_digit()));
    let name = words.collect::<Vec<_>>().join("-");
    packages.split_whitespace().any(|known| {
        known.strip_suffix('*').map_or(name == known, |prefix| name.starts_with(prefix))
    })
}

fn is_generated(file: &Path) -> bool {
    let text = text_file::read(&file.to_string_lossy());
    let header = text
        .lines()
        .take(HEADER_LINES)
        .map(|line| shorten(line, 300))
        .collect::<String>()
        .to_lowercase();
    header.contains("@generated") || header.contains("generated") && header.contains("do not edit")
}

/// Whether a frame is in a minified bundle of the project, whose lines tell the reader nothing.
pub(super) fn is_minified(frame: &Frame) -> bool {
    let is_script = [".js", ".cjs", ".mjs"].iter().any(|it| frame.file.ends_with(it));
    is_script && package_path(&frame.file).is_none() && {
        let text = text_file::read(&frame.file);
        let code = text.split("//# sourceMappingURL=").next().unwrap_or_default();
        code.len() > MINIFIED_LINE_MIN * code.lines().count()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_is_a_real_file_of_the_project_or_names_its_package() {
        let folder = tempfile::tempdir().unwrap();
        let root = fs::canonicalize(folder.path()).unwrap().join("vendor/shop");
        for (file, text) in [
            ("app.js", ""),
            ("node_modules/shop/index.js", ""),
            ("api/src/main/java/org/example/Shop.java", ""),
            ("client/runtime.js", "/* Code generated by Prisma. Do not edit. */"),
        ] {
            fs::create_dir_all(root.join(file).parent().unwrap()).unwrap();
            fs::write(root.join(file), text).unwrap();
        }
        let absolute = root.join("app.js").to_string_lossy().into_owned();
        for (path, expected) in [
            (&*absolute, Some(("app.js", false))),
            ("./app.js", Some(("app.js", false))),
            ("org/example/Shop.java", Some(("api/src/main/java/org/example/Shop.java", false))),
            ("/v/site-packages/fastapi_users/manager.py", Some(("fastapi_users/manager.py", true))),
            ("vendor/acme/cart/Cart.php", Some(("acme/cart/Cart.php", true))),
            ("/v/site-packages/fastapi/routing.py", None),
            ("/v/gems/activerecord-7.1.0/lib/base.rb", None),
            ("org/postgresql/Query.java", None),
            ("client/runtime.js", None),
            ("node_modules/shop/index.js", Some(("shop/index.js", true))),
            ("node_modules/src/session.ts", None),
            ("node:internal/process", None),
        ] {
            let found = locate(path, &root);
            assert_eq!(
                found.as_ref().map(|(file, is_package)| (file.as_str(), *is_package)),
                expected,
                "{path}"
            );
        }
    }
}
