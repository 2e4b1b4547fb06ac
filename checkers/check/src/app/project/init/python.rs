//! Django, FastAPI and Flask.

use super::{
    backend::{Backend, Confidence},
    folder::{Folder, has_word, is_installed, quoted},
};

/// The usual names of an application's module, the likeliest first.
const MODULES: [&str; 6] = ["main.py", "wsgi.py", "asgi.py", "app.py", "server.py", "__init__.py"];
const SOURCES_MAX: usize = 500;

pub(super) fn detect(folder: &Folder) -> Option<Backend> {
    let libraries = libraries(folder);
    let mut backend = if folder.has("manage.py") && !has_word(&folder.code("manage.py"), "flask") {
        django(folder)
    } else if has_word(&libraries, "fastapi") {
        fastapi(folder, &libraries)
    } else if has_word(&libraries, "flask") {
        flask(folder)
    } else {
        return None;
    };
    if backend.serve.is_none() {
        backend.confidence = Confidence::Medium;
    }
    if backend.setup.is_empty() {
        add_alembic(&mut backend);
    }
    backend.worker = celery(folder);
    Some(backend)
}

/// The text of the files in which a project lists its libraries.
pub(super) fn libraries(folder: &Folder) -> String {
    let lists = folder.files(".txt", 1).into_iter().filter(|name| name.starts_with("requirements"));
    let others = ["pyproject.toml", "Pipfile", "setup.py", "setup.cfg"].map(str::to_owned);
    let text: Vec<String> = lists.chain(others).map(|name| folder.code(&name)).collect();
    let is_prose = |line: &&str| {
        ["name", "description", "keywords"].iter().any(|key| line.trim().starts_with(key))
    };
    text.join("\n").lines().filter(|line| !is_prose(line)).collect::<Vec<_>>().join("\n")
}

fn has_library(libraries: &str, name: &str) -> bool {
    let mut names = libraries.split(|it: char| !it.is_alphanumeric() && !"-_./".contains(it));
    names.any(|library| library.eq_ignore_ascii_case(name))
}

/// The interpreter that has the project's libraries. A workspace keeps it in a parent folder.
fn python(folder: &Folder) -> String {
    let find = |name: &str| {
        let mut paths = (0..=folder.depth()).map(|levels| "../".repeat(levels) + name);
        paths.find(|path| folder.has(path))
    };
    let environment =
        [".venv", "venv", "env"].iter().find_map(|name| find(&format!("{name}/bin/python")));
    let managers =
        [("uv.lock", "uv", " --no-sync"), ("poetry.lock", "poetry", ""), ("Pipfile", "pipenv", "")];
    let manager =
        managers.iter().find(|(file, tool, _)| find(file).is_some() && is_installed(tool));
    environment
        .or(manager.map(|(_, tool, flags)| format!("{tool} run{flags} python")))
        .unwrap_or_else(|| "python3".to_owned())
}

fn django(folder: &Folder) -> Backend {
    let remark = "Your settings must read DATABASE_URL, or DB_HOST and DB_PORT, and REDIS_URL.";
    let python = python(folder);
    Backend {
        setup: vec![format!("{python} manage.py migrate")],
        serve: Some(format!("{python} manage.py runserver --noreload $PORT")),
        ..Backend::new("Django", folder, remark, &["**/migrations/*.py", "**/fixtures/*"])
    }
}

fn fastapi(folder: &Folder, libraries: &str) -> Backend {
    let remark =
        "Your settings and Alembic's env.py must read DATABASE_URL, or DB_HOST and DB_PORT.";
    let mut backend = Backend::new("FastAPI", folder, remark, &[]);
    let Some(entry) = Entry::find(folder, "FastAPI") else { return backend };
    let (root, module) = entry.module(folder);
    let root = if root.is_empty() { root } else { format!(" --app-dir {}", quoted(&root)) };
    let factory = if entry.is_factory { " --factory" } else { "" };
    let target = quoted(&format!("{module}:{}", entry.name));
    backend.serve =
        Some(format!("{} -m uvicorn {target}{factory}{root} --port $PORT", python(folder)));
    if !has_word(libraries, "uvicorn") && !libraries.contains("fastapi[") {
        backend.remarks.push("`serve` needs uvicorn, which your project does not list.".to_owned());
    }
    backend
}

fn flask(folder: &Folder) -> Backend {
    let remark = "Your configuration must read DATABASE_URL and REDIS_URL.";
    let mut backend = Backend::new("Flask", folder, remark, &["migrations/**/*.py"]);
    let configured = folder.variable(&[".env", ".flaskenv"], "FLASK_APP");
    let found = || {
        Entry::find(folder, "Flask")
            .map(|entry| format!("{}:{}", entry.file.trim_end_matches("/__init__.py"), entry.name))
    };
    let Some(app) = configured.or_else(found) else { return backend };
    let flask = format!("{} -m flask --app {}", python(folder), quoted(&app));
    backend.serve = Some(format!("{flask} run --no-reload --port $PORT"));
    // Flask-Migrate's env.py works only within the application.
    if folder.code("migrations/env.py").contains("current_app") {
        backend.setup.push(format!("{flask} db upgrade"));
    }
    backend
}

fn add_alembic(backend: &mut Backend) {
    let folder = &backend.folder;
    let flag = match folder.files("alembic.ini", 2).first() {
        Some(file) if file != "alembic.ini" => format!(" -c {}", quoted(file)),
        None if !folder.code("pyproject.toml").contains("[tool.alembic]") => return,
        _ => String::new(),
    };
    backend.setup.push(format!("{} -m alembic{flag} upgrade head", python(folder)));
    backend.inputs = vec!["**/versions/*.py".to_owned()];
}

fn celery(folder: &Folder) -> Option<String> {
    let entry = Entry::find(folder, "Celery").filter(|entry| !entry.is_factory)?;
    let (root, module) = entry.module(folder);
    let root =
        if root.is_empty() { root } else { format!("PYTHONPATH={}:$PYTHONPATH ", quoted(&root)) };
    let target = quoted(&format!("{module}:{}", entry.name));
    Some(format!(
        "{root}{} -m celery -A {target} worker --pool solo -n worker$PORT",
        python(folder)
    ))
}

/// Where a project creates an object of a framework's class.
struct Entry {
    file: String,
    code: String,
    /// A variable of the module, or a function that returns the object.
    name: String,
    is_factory: bool,
}

impl Entry {
    fn find(folder: &Folder, class: &str) -> Option<Self> {
        let mut files = folder.files(".py", 3);
        files.retain(|file| !file.contains("test"));
        files.sort_by_key(|file| {
            let rank = MODULES.iter().position(|name| file.rsplit('/').next() == Some(name));
            (rank.is_none(), file.matches('/').count(), rank)
        });
        files.truncate(SOURCES_MAX);
        let find = |callee: &str, may_be_factory: bool| {
            files.iter().find_map(|file| {
                let code = folder.code(file);
                let (name, is_factory) =
                    creator(&code, callee).filter(|it| may_be_factory || !it.1)?;
                Some(Self { name: name.to_owned(), is_factory, file: file.clone(), code })
            })
        };
        let entry = find(class, true)?;
        // A module that calls the factory also passes its arguments.
        entry.is_factory.then(|| find(&entry.name, false)).flatten().or(Some(entry))
    }

    /// The folder from which it is imported, and the name of its module there.
    fn module(&self, folder: &Folder) -> (String, String) {
        let parts: Vec<&str> = self.file.trim_end_matches(".py").split('/').collect();
        let last = parts.len() - 1;
        let imports = |name: &str| {
            let mut words =
                self.code.lines().map(|line| line.split([' ', '.']).take(2).collect::<Vec<_>>());
            words.any(|words| matches!(words[..], ["from" | "import", own] if own == name))
        };
        let parent = Folder(
            folder.0.clone() + &parts[..last].iter().map(|it| format!("{it}/")).collect::<String>(),
        );
        // A file that is named after a library, such as `celery.py`, does not make its import a local one.
        let libraries = libraries(folder);
        let is_local = |name: &str| name != parts[last] && !has_library(&libraries, name);
        let imports_sibling = parent.files(".py", 1).iter().any(|file| {
            file.trim_end_matches(".py")
                .split('/')
                .next()
                .is_some_and(|name| imports(name) && is_local(name))
        });
        let is_package =
            |index: &usize| folder.has(&format!("{}/__init__.py", parts[..=*index].join("/")));
        let start = (0..last).find(|index| imports(parts[*index]));
        let start =
            start.or(imports_sibling.then_some(last)).or_else(|| (0..last).find(is_package));
        let (root, module) = parts.split_at(start.unwrap_or(0));
        (root.join("/"), module.join(".").trim_end_matches(".__init__").to_owned())
    }
}

/// The variable that holds an object of `class`, or else the function that creates one.
fn creator<'a>(code: &'a str, class: &str) -> Option<(&'a str, bool)> {
    let calls = |line: &'a str, callee: &str| {
        let (target, value) = line.split_once('=')?;
        let called = value.split_once('(')?.0.trim().rsplit('.').next()?;
        (called == callee).then(|| target.split(':').next().unwrap_or_default().trim_end())
    };
    let variable = |callee: &str| {
        code.lines()
            .filter(|line| !line.starts_with([' ', '\t']))
            .find_map(|line| calls(line, callee))
    };
    if let Some(name) = variable(class) {
        return Some((name, false));
    }
    let creation = code.lines().position(|line| calls(line, class).is_some())?;
    let header = code.lines().take(creation).filter_map(|line| line.strip_prefix("def ")).last()?;
    let function = header.split('(').next()?.trim();
    Some(variable(function).map_or((function, true), |name| (name, false)))
}
