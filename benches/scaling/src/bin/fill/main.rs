//! Inserts result tables into a page of `docs/`. Then it redraws the page's charts in `images/`,
//! and updates the figures of the README above, all from the page's tables. The new tables come
//! from standard input, each between the same marker comments as in the page.
//!
//! Usage: fill PAGE <TABLES

mod charts;
#[path = "../../page.rs"]
mod page;
mod results;

use std::{
    env,
    error::Error,
    fs,
    io::{self, Read},
    path::Path,
};

use self::results::{blocks, rows};

fn main() -> Result<(), Box<dyn Error>> {
    let path = env::args().nth(1).ok_or("usage: fill PAGE <TABLES")?;
    let path = Path::new(&path);
    let mut tables = String::new();
    io::stdin().read_to_string(&mut tables)?;
    let page = page::fill(&fs::read_to_string(path)?, &blocks(&tables))?;
    fs::write(path, &page)?;
    for (name, svg) in charts::all(&page) {
        fs::write(path.with_file_name("images").join(name), svg)?;
    }
    let readme = path.with_file_name("../README.md");
    if readme.exists() {
        let (updated, _) = headline(&fs::read_to_string(&readme)?, &page);
        fs::write(&readme, updated)?;
    }
    Ok(())
}

/// The README quotes the default settings, with this many connections.
const HEADLINE_CONNECTIONS: f64 = 16.0;

/// Updates the README's throughputs, and counts them. They are the figures that are
/// followed by ``under `strategy` ``, in a paragraph that contains "purchases/s".
fn headline(readme: &str, page: &str) -> (String, usize) {
    let mut rows = rows(page, "connections");
    rows.retain(|row| row.parameter == Some(HEADLINE_CONNECTIONS));
    let mut count = 0;
    let mut update = |paragraph: &str| {
        // Each word keeps the space or line break after it.
        let mut words: Vec<String> =
            paragraph.split_inclusive(char::is_whitespace).map(str::to_owned).collect();
        let marked_blocks: Vec<usize> =
            (0..words.len()).filter(|at| words[*at].trim() != "").collect();
        for (index, &at) in marked_blocks.iter().enumerate() {
            let next = marked_blocks[index + 1..].iter().map(|at| words[*at].trim());
            let mut next = next.filter(|word| *word != "purchases/s");
            let name = next.next().filter(|word| *word == "under").and_then(|_| next.next());
            let row =
                rows.iter().find(|row| Some(row.name) == name.and_then(|it| it.split('`').nth(1)));
            let old = words[at].trim();
            if let (Some(row), Some(_)) = (row, results::number(old)) {
                words[at] = words[at].replace(old, row.printed);
                count += 1;
            }
        }
        words.concat()
    };
    let paragraphs = readme.split_inclusive("\n\n").map(|paragraph| {
        if paragraph.contains("purchases/s") { update(paragraph) } else { paragraph.to_owned() }
    });
    let updated = paragraphs.collect();
    (updated, count)
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: &str = include_str!("../../../../../docs/benchmarks.md");
    const README: &str = include_str!("../../../../../README.md");
    const MEASURES: &str = include_str!("../../../../purchases");

    #[test]
    fn the_page_has_a_place_for_everything() {
        let marked_blocks = blocks(PAGE);
        let written = MEASURES.lines().filter_map(|line| line.trim().strip_prefix("place "));
        for name in written {
            assert!(
                marked_blocks.iter().any(|(place, _)| *place == name),
                "there is no place for {name}"
            );
        }
        assert_eq!(
            page::fill(PAGE, &marked_blocks).unwrap(),
            PAGE,
            "what is read is what was written"
        );
    }

    /// A caption outside its block would outlive the run that it describes.
    #[test]
    fn every_table_has_its_caption() {
        for (name, block) in blocks(PAGE) {
            let is_from_script = MEASURES.contains(&format!("place {name}\n"));
            let range = if is_from_script { "(min–max)" } else { "(95% confidence interval)" };
            assert!(block.lines().last().unwrap().contains(range), "{name}");
        }
    }

    #[test]
    fn the_charts_show_their_tables() {
        let charts = charts::all(PAGE);
        assert_eq!(charts.len(), 2, "a table is missing; run `make bench`");
        for (name, svg) in charts {
            let path = format!("{}/../../docs/images/{name}", env!("CARGO_MANIFEST_DIR"));
            let is_current = fs::read_to_string(path).unwrap() == svg;
            assert!(
                is_current,
                "{name} is outdated; run `cargo run --bin fill docs/benchmarks.md </dev/null`"
            );
            assert!(PAGE.contains(&format!("(images/{name})")), "the page does not show {name}");
        }
    }

    #[test]
    fn the_readme_quotes_the_page() {
        let (updated, count) = headline(README, PAGE);
        assert!(count > 0, "the README has no figure that `make bench` can update");
        assert_eq!(updated, README);
    }

    #[test]
    fn only_throughputs_are_updated() {
        let page = "<!-- measured: connections -->\n\n| strategy | connections | purchases/s |\n\
                    |---|---|---|\n| `safe` | 1 | 2,400 (2,200–3,200) |\n\
                    | `safe` | 16 | 13,000 (12,000–15,000) |\n| `etcd` | 16 | 610 (590–620) |\n<!-- end -->";
        let readme = |safe: &str, etcd: &str| {
            format!(
                "It sold 50 under `safe`.\n\n- 32 clients: {safe} purchases/s under `safe`, 7 \
                 under `atomic`, and {etcd} under\n  `etcd`.\n"
            )
        };
        assert_eq!(headline(&readme("9,000", "1,000"), page), (readme("13,000", "610"), 2));
    }
}
