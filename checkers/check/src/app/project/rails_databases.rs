//! Reads Rails' `config/database.yml` by its indentation. With ERB in it, the file is no YAML.

/// Whether an environment has several databases, and the file does not read `DB_PORT`.
pub(crate) fn has_unreplaced_database(file: &str, environment: &str) -> bool {
    let is_content = |line: &&str| {
        !line.trim().is_empty() && !line.trim().starts_with(['#', '<'])
            || line.trim().starts_with("<<")
    };
    let lines: Vec<&str> = file.lines().filter(is_content).collect();
    let own = entries(&lines, |line| entry(line).0 == environment);
    // An environment may merge another one that has the databases.
    let all = own.iter().flat_map(|&(key, value)| match (key, value.strip_prefix('*')) {
        ("<<", Some(anchor)) => {
            entries(&lines, |line| entry(line).1.strip_prefix('&') == Some(anchor))
        }
        _ => vec![(key, value)],
    });
    let all: Vec<_> = all.collect();
    let are_tables =
        all.iter().all(|(_, value)| value.is_empty() || value.starts_with(['&', '*', '{']));
    all.len() > 1 && are_tables && !lines.iter().any(|line| line.contains("DB_PORT"))
}

/// The keys and values directly below the first unindented line that is selected.
fn entries<'a>(lines: &[&'a str], is_selected: impl Fn(&str) -> bool) -> Vec<(&'a str, &'a str)> {
    let indent = |line: &str| line.len() - line.trim_start().len();
    let rest = lines.iter().skip_while(|line| indent(line) > 0 || !is_selected(line)).skip(1);
    let block: Vec<&str> = rest.take_while(|line| indent(line) > 0).copied().collect();
    block.iter().filter(|line| indent(line) == indent(block[0])).map(|line| entry(line)).collect()
}

fn entry(line: &str) -> (&str, &str) {
    let line = line.split(" #").next().unwrap_or_default();
    let (key, value) = line.split_once(':').unwrap_or((line, ""));
    (key.trim().trim_matches(['"', '\'']), value.trim())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_databases_of_the_environment_count() {
        let file = "default: &default\n  adapter: postgresql\n\
            development:\n  <<: *default\n  variables:\n    a: 1\n  # primary:\n\
            production: &all\n  main: &main # first\n    <<: *default\n\n<% if a %>\n  queue: *main\n<% end %>\n\
            staging:\n  <<: *all\ntest:\n  primary:\n    <<: *default\n";
        for (environment, expected) in
            [("development", false), ("production", true), ("staging", true), ("test", false)]
        {
            assert_eq!(has_unreplaced_database(file, environment), expected, "{environment}");
        }
        assert!(!has_unreplaced_database(
            &format!("{file}    port: <%= ENV['DB_PORT'] %>"),
            "production"
        ));
    }
}
