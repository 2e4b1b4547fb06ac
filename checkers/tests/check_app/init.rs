//! What `--init` writes for each kind of project.

use crate::support::temp_project::TempProject;

/// Returns what it printed. `expected` are the keys that it sets.
async fn assert_keys(files: &[(&str, &str)], expected: &[&str]) -> String {
    let project = TempProject::new(files);
    let (code, output) = project.check("--init").await;
    assert_eq!(code, 0, "{output}");
    assert!(output.contains("press Enter: locklab check-app --record"), "{output}");
    let file = project.read("locklab.toml");
    let keys = file.lines().take_while(|line| !line.starts_with('['));
    let keys: Vec<&str> = keys.filter(|line| !line.is_empty() && !line.starts_with('#')).collect();
    assert_eq!(keys, expected, "{file}");
    let (code, error) = project.check("--only other").await;
    assert!(code == 64 && error.contains("only checkout"), "{error}");
    output
}

const POSTGRES: &str = r#"db = "postgres""#;
const MYSQL: &str = r#"db = "mysql""#;

#[tokio::test]
async fn fastapi_is_found_beside_a_front_end() {
    let files = [
        ("package.json", r#"{"scripts": {"dev": "vite"}}"#),
        (
            "frontend/package.json",
            r#"{"scripts": {"start": "next start"}, "dependencies": {"next": "1"}}"#,
        ),
        (".venv/bin/python", ""),
        (
            "my api/pyproject.toml",
            "description = 'not on mysql'\ndependencies = ['fastapi[standard]']",
        ),
        ("my api/.env", "# DB=mysql://a\nDSN=postgresql+asyncpg://127.0.0.1:1/mysql"),
        ("my api/alembic.ini", ""),
        ("my api/src/shop/__init__.py", ""),
        ("my api/src/shop/main.py", "def build():\n    api = FastAPI()\n    return api"),
    ];
    let start =
        "cd 'my api' && export DSN=postgresql+asyncpg:${DATABASE_URL#*:} && ../.venv/bin/python -m";
    let setup = format!(r#"setup = "{start} alembic upgrade head""#);
    let serve = format!(
        r#"serve = "{start} uvicorn shop.main:build --factory --app-dir src --port $PORT""#
    );
    let output = assert_keys(&files, &[POSTGRES, &setup, &serve]).await;
    assert!(output.contains("the FastAPI project in my api/"), "{output}");
}

#[tokio::test]
async fn flask_and_django_get_their_own_commands() {
    let utf16: String =
        "Flask\r\nPyMySQL\r\n# psycopg\r\n".chars().flat_map(|it| [it, '\0']).collect();
    let files = [
        ("requirements.txt", utf16.as_str()),
        ("shop/__init__.py", "def create_app():\n    app = Flask(__name__)"),
        ("run.py", "web = create_app('local')"),
        ("migrations/env.py", "from flask import current_app"),
    ];
    let setup = r#"setup = "python3 -m flask --app run.py:web db upgrade""#;
    let serve = r#"serve = "python3 -m flask --app run.py:web run --no-reload --port $PORT""#;
    assert_keys(&files, &[MYSQL, setup, serve]).await;

    let files = [
        ("manage.py", ""),
        ("site/__init__.py", ""),
        (
            "site/settings.py",
            "# django.db.backends.postgresql\nD = {'ENGINE': 'django.db.backends.mysql'}",
        ),
        ("requirements.txt", "redis==5"),
        ("site/redis.py", ""),
        ("site/celery.py", "import redis\nfrom celery import Celery\napp = Celery('site')"),
    ];
    let keys = [
        MYSQL,
        r#"setup = "python3 manage.py migrate""#,
        r#"serve = "python3 manage.py runserver --noreload $PORT""#,
        r#"worker = "python3 -m celery -A site.celery:app worker --pool solo -n worker$PORT""#,
    ];
    assert_keys(&files, &keys).await;
}

#[tokio::test]
async fn node_gets_only_the_scripts_and_tools_that_it_has() {
    let start = r#"serve = "npm start""#;
    let output = assert_keys(
        &[("package.json", r#"{"scripts": {"start": "node a.js"}}"#)],
        &[POSTGRES, start],
    )
    .await;
    assert!(output.contains("fill in `setup`"), "{output}");

    let package = r#"{"scripts": {"start": "node a.js", "migrate": "prisma migrate dev"},
        "devDependencies": {"prisma": "6", "drizzle-kit": "1"}}"#;
    let schema = ("db/schema.prisma", "// provider = \"postgresql\"\nprovider = \"mysql\"");
    let setup = r#"setup = "npx prisma db push --schema db/schema.prisma""#;
    assert_keys(&[("package.json", package), schema], &[MYSQL, setup, start]).await;

    let files = [
        ("package.json", r#"{"scripts": {"dev": "turbo dev"}}"#),
        (
            "apps/api/package.json",
            r#"{"scripts": {"dev": "tsx a.ts"}, "dependencies": {"hono": "4"}}"#,
        ),
        (
            "packages/db/package.json",
            r#"{"scripts": {"dev": "tsc"}, "dependencies": {"drizzle-orm": "1", "drizzle-kit": "1", "mysql2": "3"}}"#,
        ),
        ("packages/db/drizzle.config.ts", "export default { out: './sql', dialect: 'mysql' }"),
        ("packages/db/sql/0000.sql", ""),
    ];
    let setup = r#"setup = "cd packages/db && npx drizzle-kit migrate""#;
    assert_keys(&files, &[MYSQL, setup, r#"serve = "cd apps/api && npm run dev""#]).await;
}

#[tokio::test]
async fn rails_and_laravel_load_only_what_exists() {
    let files = [
        ("bin/rails", ""),
        ("db/migrate/1.rb", ""),
        ("Gemfile", "gem 'mysql2'\n# gem 'pg'\n# gem 'sidekiq'"),
    ];
    let start = "export DATABASE_URL=mysql2:${DATABASE_URL#*:} && ruby bin/rails";
    let setup = format!(r#"setup = "{start} db:migrate""#);
    let serve = format!(
        r#"serve = "{start} server -b 127.0.0.1 -p $PORT -P \"${{PIDFILE:-tmp/$PORT.pid}}\"""#
    );
    assert_keys(&files, &[MYSQL, &setup, &serve]).await;

    let files = [
        ("artisan", ""),
        ("public/index.php", ""),
        ("app/Jobs/Mail.php", ""),
        (".env", "DB_CONNECTION=sqlite\n# DB_CONNECTION=mysql\nQUEUE_CONNECTION=sync"),
    ];
    let setup = r#"setup = "php artisan config:clear && php artisan migrate --force""#;
    let output =
        assert_keys(&files, &[POSTGRES, setup, r#"serve = "php -S 127.0.0.1:$PORT -t public""#])
            .await;
    assert!(output.contains("names sqlite"), "{output}");
}

#[tokio::test]
async fn spring_boot_and_go_are_set_up_with_the_databases_client() {
    let files = [
        ("pom.xml", "<a>spring-boot-starter-web</a><!-- <a>mysql</a> --><a>postgresql</a>"),
        ("mvnw", ""),
        (
            "src/main/resources/application.yml",
            "spring:\n  datasource:\n    url: jdbc:postgresql://db/a",
        ),
    ];
    let setup = r#"setup = "echo 'SELECT 1' | psql -Xq -v ON_ERROR_STOP=1""#;
    let serve = r#"serve = "SERVER_PORT=$PORT sh ./mvnw --offline --quiet spring-boot:run""#;
    assert_keys(&files, &[POSTGRES, setup, serve]).await;

    let main = "package main\nfunc main() {}";
    let files = [
        ("go.mod", "require (\n a/jackc/pgx/v5 v5\n a/mysql v1 // indirect\n)"),
        ("cmd/admin/main.go", main),
        ("cmd/api/main.go", main),
        ("db/schema.sql", ""),
    ];
    let setup = r#"setup = "psql -Xq -v ON_ERROR_STOP=1 <db/schema.sql""#;
    assert_keys(&files, &[POSTGRES, setup, r#"serve = "go run ./cmd/api""#]).await;
}

#[tokio::test]
async fn any_other_project_gets_a_template() {
    let files = [("mix.exs", ""), ("assets/package.json", r#"{"scripts": {"start": "vite"}}"#)];
    let output = assert_keys(&files, &[POSTGRES]).await;
    assert!(output.contains("is a template") && output.contains("fill in `serve`"), "{output}");
}

#[tokio::test]
async fn a_malformed_package_file_is_named() {
    let output = assert_keys(&[("api/package.json", "{\"scripts\": {},\n}")], &[POSTGRES]).await;
    assert!(
        output.contains("api/package.json, which is not valid JSON: trailing comma at line 2"),
        "{output}"
    );
}

#[tokio::test]
async fn a_node_server_gets_the_port() {
    for (library, script, serve) in [
        ("@sveltejs/kit", "vite dev", "npm start -- --host 127.0.0.1 --port $PORT"),
        ("next", "next start", "npm start"),
        ("next", "next start -p 3001", "npx -c 'next start -p $PORT'"),
        (
            "nuxt",
            "wait --port 5432 && nuxt --port=80",
            "npx -c 'wait --port 5432 && nuxt --port=$PORT'",
        ),
        ("express", "PORT=80 DB_PORT=1 node a.js", "npx -c 'PORT=$PORT DB_PORT=1 node a.js'"),
        ("@sveltejs/kit", "vite build && node build", "npm start"),
    ] {
        let package = serde_json::json!({"scripts": {"start": script}, "dependencies": {library: "1", "pg": "8"}});
        assert_keys(
            &[("package.json", &package.to_string())],
            &[POSTGRES, &format!("serve = {serve:?}")],
        )
        .await;
    }
}

#[tokio::test]
async fn laravel_is_served_through_its_router() {
    let setup = r#"setup = "php artisan config:clear && php artisan migrate --force""#;
    let packaged = "vendor/laravel/framework/src/Illuminate/Foundation/resources/server.php";
    for (file, router) in
        [("server.php", "server.php"), (packaged, packaged), ("composer.json", packaged)]
    {
        let files = [("artisan", ""), ("public/index.php", ""), (file, r#""laravel/framework""#)];
        let serve = format!(r#"serve = "cd public && php -S 127.0.0.1:$PORT ../{router}""#);
        assert_keys(&files, &[POSTGRES, setup, &serve]).await;
    }
}

#[tokio::test]
async fn redis_is_the_database_only_if_there_is_no_other() {
    let python = ("requirements.txt", "redis[hiredis]==5");
    for (files, db) in [
        (&[python][..], "redis"),
        (&[("app.py", "import os, redis")], "redis"),
        (&[("package.json", r#"{"dependencies": {"express": "5", "ioredis": "5"}}"#)], "redis"),
        (&[("go.mod", "require a/redis/go-redis/v9 v9")], "redis"),
        (&[("Gemfile", "gem 'redis'\n# gem 'pg'")], "redis"),
        (&[("pom.xml", "spring-boot-starter-data-redis"), ("src/main/A.java", "")], "redis"),
        (&[("compose.yaml", "image: redis")], "postgres"),
        (&[("requirements.txt", "redis\nPyMySQL")], "mysql"),
        (&[("requirements.txt", "redis\nPyMySQL\npsycopg")], "postgres"),
        (&[("requirements.txt", "redis\npymongo")], "postgres"),
        (&[("requirements.txt", "redis\nSQLAlchemy")], "postgres"),
        (&[python, ("app.py", "import os, sqlite3")], "postgres"),
        (&[python, ("compose.yaml", "image: cassandra")], "postgres"),
        (&[python, ("manage.py", "")], "postgres"),
    ] {
        let project = TempProject::new(files);
        let (_, output) = project.check("--init").await;
        assert!(project.read("locklab.toml").contains(&format!("\ndb = {db:?}")), "{files:?}");
        assert_eq!(output.contains("DATABASE_URL"), db != "redis", "{output}");
    }
}

#[tokio::test]
async fn only_laravels_database_sessions_are_ignored() {
    let config = ("config/session.php", "['driver' => env('SESSION_DRIVER', 'database')]");
    for (files, table) in [
        (&[config][..], Some("sessions")),
        (&[config, (".env", "SESSION_DRIVER=cookie")], None),
        (&[(".env.example", "SESSION_DRIVER=database\nSESSION_TABLE=visits")], Some("visits")),
        (&[("config/session.php", "['driver' => 'database', 'table' => 'web']")], Some("web")),
        (&[("database/migrations/1.php", "Schema::create('sessions', $f);")], Some("sessions")),
        (&[], None),
    ] {
        let project = TempProject::new(&[files, &[("artisan", "")]].concat());
        project.check("--init").await;
        let file = project.read("locklab.toml");
        let expected = table.map(|table| format!(r#"ignore = ["{table}.payload"]"#));
        assert_eq!(file.lines().find(|it| it.starts_with("ignore")), expected.as_deref());
    }
}
