//! Node, with Prisma, Drizzle, Knex, Sequelize or the project's own scripts.

use serde_json::Value;

use super::{
    backend::{Backend, Confidence},
    folder::{Folder, quoted},
};

const SERVERS: &str = "@adonisjs/core @hapi/hapi @nestjs/core express fastify hono koa restify";
/// These render pages, and may also be the backend.
const FULL_STACK: &str = "@remix-run/node @sveltejs/kit next nuxt";
const DATABASE_CLIENTS: &str = "@mikro-orm/core @prisma/client drizzle-orm knex kysely mariadb \
    mysql mysql2 pg pg-promise postgres prisma sequelize typeorm";
/// A script that runs one of these serves a front end, or starts other packages.
const FRONT_END_TOOLS: &str = "astro concurrently expo gatsby lerna ng parcel react-scripts turbo vite vue-cli-service webpack";
/// A script that runs one of these, and no runtime, only builds a library.
const COMPILERS: &str = "esbuild rollup tsc tsup unbuild";
const RUNTIMES: &str = "bun node nodemon tsx";

/// Their servers do not read `PORT`, and may listen only on IPv6.
const VITE_COMMANDS: [&str; 4] = ["vite", "vite:dev", "astro", "react-router"];

struct Package(Value);

impl Package {
    fn of(folder: &Folder) -> Option<Self> {
        serde_json::from_str(&folder.read("package.json")).ok().map(Self)
    }

    fn libraries(&self) -> impl Iterator<Item = &str> {
        let lists = ["dependencies", "devDependencies"].map(|key| self.0[key].as_object());
        lists.into_iter().flatten().flat_map(|list| list.keys()).map(String::as_str)
    }

    fn has_any(&self, names: &str) -> bool {
        self.libraries().any(|library| names.split(' ').any(|name| name == library))
    }

    /// The first of these scripts that exists and is suitable, with its text.
    fn script<'a>(
        &self,
        names: &'a str,
        is_suitable: impl Fn(&str) -> bool,
    ) -> Option<(&'a str, &str)> {
        let mut scripts =
            names.split(' ').filter_map(|name| Some((name, self.0["scripts"][name].as_str()?)));
        scripts.find(|(_, text)| is_suitable(text))
    }
}

fn npm((name, _): (&str, &str)) -> String {
    if name == "start" { "npm start".to_owned() } else { format!("npm run {name}") }
}

/// A command that runs this script with its server on `$PORT`.
fn serve(script @ (_, text): (&str, &str)) -> String {
    let mut last_command = text.rsplit(['&', ';']).next().unwrap_or_default().split(' ');
    if last_command.any(|word| VITE_COMMANDS.contains(&word)) {
        // The last of two equal flags counts.
        return format!("{} -- --host 127.0.0.1 --port $PORT", npm(script));
    }
    match without_fixed_port(text) {
        Some(text) => format!("npx -c {}", quoted(&text)),
        None => npm(script),
    }
}

/// Replaces the last port that a script sets, because earlier commands prepare for the server.
fn without_fixed_port(script: &str) -> Option<String> {
    let script = format!(" {script}");
    let prefixes = [" -p ", " -p", " -p=", " --port ", " --port=", " PORT="];
    let starts = prefixes.iter().flat_map(|prefix| script.match_indices(prefix));
    let ports = starts.filter_map(|(at, prefix)| {
        let start = at + prefix.len();
        let port = script[start..].split([' ', ';', '&', '"', '\'']).next()?;
        port.parse::<u16>().is_ok().then_some((start, start + port.len()))
    });
    let (start, end) = ports.max()?;
    Some(format!("{}$PORT{}", &script[1..start], &script[end..]))
}

/// Why its `package.json` was skipped, if it was.
pub(super) fn mistake(folder: &Folder) -> Option<String> {
    folder.has("package.json").then_some(())?;
    let error = serde_json::from_str::<Value>(&folder.read("package.json")).err()?;
    Some(format!("Skipped {}package.json, which is not valid JSON: {error}.", folder.0))
}

/// The names of its libraries.
pub(super) fn libraries(folder: &Folder) -> String {
    Package::of(folder)
        .map(|package| package.libraries().collect::<Vec<_>>().join(" "))
        .unwrap_or_default()
}

pub(super) fn detect(folder: &Folder) -> Option<Backend> {
    let package = Package::of(folder)?;
    let has_server = package.has_any(SERVERS);
    let has_database = package.has_any(DATABASE_CLIENTS);
    let is_full_stack = has_database && package.has_any(FULL_STACK);
    let is_server = |text: &str| {
        let runs = |tools: &str| {
            text.split([' ', '"']).any(|word| tools.split(' ').any(|tool| tool == word))
        };
        (is_full_stack || !runs(FRONT_END_TOOLS)) && (!runs(COMPILERS) || runs(RUNTIMES))
    };
    let start = package.script("start start:prod serve start:dev dev", is_server);
    let remark = "Pass DATABASE_URL and REDIS_URL to your clients, and listen on PORT.";
    let mut backend = Backend::new("Node", folder, remark, &[]);
    backend.serve =
        start.map(serve).or_else(|| folder.has("server.js").then(|| "node server.js".to_owned()));
    backend.confidence = match backend.serve {
        Some(_) if is_full_stack || has_database && has_server => Confidence::High,
        Some(_) if has_database || has_server => Confidence::Medium,
        None if !has_database && !has_server => return None,
        _ => Confidence::Low,
    };
    let is_built = |(_, text): (&str, &str)| {
        ["next start", "dist", "build/", ".output"].iter().any(|it| text.contains(it))
    };
    if start.is_some_and(is_built) && package.script("build", |_| true).is_some() {
        backend
            .remarks
            .push("`serve` starts your build. Run `npm run build` after each change.".to_owned());
    }
    backend.worker = package.script("worker start:worker worker:start", |_| true).map(npm);
    add_setup(&mut backend, &package);
    Some(backend)
}

fn add_setup(backend: &mut Backend, package: &Package) {
    let folder = &backend.folder;
    let config = |stem: &str| {
        let mut names =
            ["ts", "js", "mjs", "cjs", "mts", "json"].into_iter().map(|it| format!("{stem}.{it}"));
        names.find(|name| folder.has(name))
    };
    // `prisma migrate dev` asks questions, and the others write new migrations.
    let applies = |text: &str| {
        !["migrate dev", "generate", ":make", "create"].iter().any(|it| text.contains(it))
    };
    let own = package
        .script("db:migrate migrate migrate:deploy db:deploy migration:run migrate:up", applies);
    let mut seed = package.script("db:seed seed", |_| true).map(npm);
    let mut inputs = vec!["migrations/**/*".to_owned()];
    let schema = folder.files(".prisma", 3).into_iter().next();
    let tool = if let Some(schema) = schema.filter(|_| package.has_any("prisma @prisma/client")) {
        let home = &schema[..schema.rfind('/').map_or(0, |slash| slash + 1)];
        let settings = config("prisma.config").map(|name| folder.code(&name));
        let is_found = ["", "prisma/"].contains(&home)
            || settings.is_some()
            || package.0["prisma"]["schema"].is_string();
        let flag = if is_found { String::new() } else { format!(" --schema {}", quoted(&schema)) };
        if package.0["prisma"]["seed"].is_string()
            || settings.is_some_and(|it| it.contains("seed:"))
        {
            seed = Some("npx prisma db seed".to_owned());
        }
        inputs = vec![schema.clone(), format!("{home}migrations/**/*"), format!("{home}seed.*")];
        let has_migrations =
            ["migrations", "../migrations"].iter().any(|it| folder.has(&format!("{home}{it}")));
        Some(format!(
            "npx prisma {}{flag}",
            if has_migrations { "migrate deploy" } else { "db push" }
        ))
    } else if let Some(name) = config("drizzle.config").filter(|_| package.has_any("drizzle-kit")) {
        let code = folder.code(&name);
        let out = ["out:", "\"out\":"]
            .iter()
            .find_map(|key| code.split_once(key)?.1.split(['"', '\'', '`']).nth(1));
        let out = out.unwrap_or("drizzle").trim_start_matches("./").trim_end_matches('/');
        inputs = vec![format!("{out}/**/*")];
        Some(format!(
            "npx drizzle-kit {}",
            if folder.has(out) { "migrate" } else { "push --force" }
        ))
    } else if config("knexfile").is_some() && package.has_any("knex") {
        seed = seed.or(folder.has("seeds").then(|| "npx knex seed:run".to_owned()));
        inputs = vec!["migrations/*".to_owned(), "seeds/*".to_owned()];
        Some("npx knex migrate:latest".to_owned())
    } else {
        let is_configured = folder.first(&[".sequelizerc", "migrations"]).is_some();
        (is_configured && package.has_any("sequelize-cli"))
            .then(|| "npx sequelize-cli db:migrate".to_owned())
    };
    // A script may pass flags that its tool needs, but it cannot migrate without migrations.
    let is_push = tool.as_ref().is_some_and(|command| command.contains(" push"));
    if let Some(migrate) = own.filter(|_| !is_push).map(npm).or(tool) {
        backend.setup = [migrate].into_iter().chain(seed).collect();
        backend.inputs = inputs;
    }
}
