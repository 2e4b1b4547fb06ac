//! Spring Boot, with Maven or Gradle.

use super::{backend::Backend, folder::Folder};
use crate::app::model::statement::dialect::Dialect;

const RESOURCES: &str = "src/main/resources";
const BUILD_FILES: [&str; 3] = ["pom.xml", "build.gradle.kts", "build.gradle"];

pub(super) fn libraries(folder: &Folder) -> String {
    BUILD_FILES.map(|name| folder.code(name)).join("\n")
}

/// The settings of a profile, whose name begins with a hyphen, or the default ones.
pub(super) fn settings(folder: &Folder, profile: &str) -> String {
    ["properties", "yml", "yaml"]
        .map(|it| folder.code(&format!("{RESOURCES}/application{profile}.{it}")))
        .join("\n")
}

pub(super) fn detect(folder: &Folder) -> Option<Backend> {
    let build = folder.first(&BUILD_FILES).filter(|_| folder.has("src/main"))?;
    let code = folder.code(build);
    ["spring-boot", "springframework.boot", "spring.boot"]
        .iter()
        .find(|name| code.contains(*name))?;
    let tool = |wrapper: &str, installed: &str| {
        let parents = (1..=folder.depth()).map(|levels| "../".repeat(levels));
        let mut paths = ["./".to_owned()].into_iter().chain(parents).map(|parent| parent + wrapper);
        paths
            .find(|path| folder.has(path))
            .map_or_else(|| installed.to_owned(), |path| folder.script(&path, "sh"))
    };
    let run = match build {
        "pom.xml" => format!("{} --offline --quiet spring-boot:run", tool("mvnw", "mvn")),
        _ => format!("{} --offline --no-daemon bootRun", tool("gradlew", "gradle")),
    };
    let remark = "Spring reads SPRING_DATASOURCE_URL. Run the application once before, so that it builds offline.";
    Some(Backend {
        serve: Some(format!("SERVER_PORT=$PORT {run}")),
        migrates_itself: true,
        ..Backend::new("Spring Boot", folder, remark, &[])
    })
}

/// Selects the profile that is named after the database, if the default one has none.
pub(super) fn add_profile(backend: &mut Backend, dialect: Dialect) {
    let names = match dialect {
        Dialect::Postgres => ["postgres", "postgresql"],
        Dialect::Mysql => ["mysql", "mariadb"],
    };
    let has_datasource = |profile: &str| settings(&backend.folder, profile).contains("datasource");
    if let Some(name) =
        names.iter().find(|name| has_datasource(&format!("-{name}")) && !has_datasource(""))
    {
        backend.variables.push(format!("SPRING_PROFILES_ACTIVE={name}"));
    }
}
