//! `locklab-accepted.toml`: the findings and gaps that the user knows of, and that let the check pass.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    io::Write,
    path::Path,
};

use serde::Deserialize;
use toml::Spanned;

use crate::{
    app::{
        model::{
            lock_name::masked_lock_name,
            verdict::{LockFault, Verdict},
        },
        project::{secrets::Secrets, toml_text},
    },
    engine::{redis_command::KeyId, text::shorten},
};

pub(crate) const NAME: &str = "locklab-accepted.toml";

const HEADER: &str = "\
# The findings of `locklab check-app` that do not fail the check. `--accept` adds to this file.
# Say in `reason` why each one may stay. To make one fail again, delete its entry.
";

/// What identifies a finding when its code moves, and its ids change.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Fingerprint {
    /// Empty for the command line's operation.
    pub operations: BTreeSet<String>,
    /// What an entry may have instead: former routes, or other pairs with the same lock fault. An
    /// entry has none.
    pub other_operations: Vec<BTreeSet<String>>,
    pub verdict: Verdict,
    /// The tables, columns, keys and calls that differ.
    pub differences: BTreeSet<String>,
    /// The verdicts and the differences that older entries may have for the run. An entry has none.
    pub former_harms: Vec<(Verdict, BTreeSet<String>)>,
    /// The verb and the table of each conflicting statement.
    pub statements: BTreeSet<String>,
    /// The same for the step that opens the race window, if that was measured.
    pub read: Option<String>,
    /// The same for each read that has missed a write. An entry has none.
    pub stale_reads: BTreeSet<String>,
    /// The same for every statement of the failing run. An entry has none.
    pub run_statements: BTreeSet<String>,
    /// The class of an unhandled error, and the constraint behind it.
    pub error: Option<String>,
}

impl Fingerprint {
    pub(crate) fn of_lock(
        operations: BTreeSet<String>,
        fault: LockFault,
        key: &KeyId,
        secrets: &Secrets,
    ) -> Self {
        let statement = |mask: fn(&Secrets, &str) -> String| {
            BTreeSet::from([format!(
                "redis lock {}",
                masked_lock_name(key, |it| mask(secrets, it))
            )])
        };
        // An entry may have been written while the name had no secret of the environment.
        let unmasked = statement(Secrets::mask_requests);
        Self {
            operations,
            other_operations: Vec::new(),
            verdict: fault.into(),
            differences: BTreeSet::new(),
            former_harms: Vec::new(),
            statements: statement(Secrets::mask_output),
            read: None,
            stale_reads: unmasked.clone(),
            run_statements: unmasked,
            error: None,
        }
    }

    /// Whether `other` is this finding, and has not grown.
    pub(crate) fn covers(&self, other: &Self) -> bool {
        let has_same_cause = match (&self.read, &other.read) {
            (Some(own), Some(read)) => own == read,
            _ => {
                let has_stale_read = !self.statements.is_disjoint(&other.stale_reads);
                self.statements == other.statements
                    || has_stale_read && self.statements.is_subset(&other.run_statements)
            }
        };
        has_same_cause && self.covers_harm(other)
    }

    /// Likewise, if another version of Locklab has blamed other statements of the same run.
    fn covers_run(&self, other: &Self) -> bool {
        let is_measured = self.read.is_some() && other.read.is_some();
        let occurs = self.statements.is_subset(&other.run_statements);
        self.covers(other) || !is_measured && occurs && self.covers_harm(other)
    }

    fn covers_harm(&self, other: &Self) -> bool {
        let has_operations = self.operations == other.operations
            || other.other_operations.contains(&self.operations);
        let includes = |verdict: Verdict, differences: &BTreeSet<String>| {
            self.verdict.includes(verdict) && differences.is_subset(&self.differences)
        };
        let has_harm = self.error == other.error && includes(other.verdict, &other.differences);
        let has_former_harm = (self.error.is_none() || self.error == other.error)
            && other
                .former_harms
                .iter()
                .any(|(verdict, differences)| includes(*verdict, differences));
        has_operations && (has_harm || has_former_harm)
    }

    /// As the file has it. The name of a Redis key or of an outside call may contain a secret.
    pub(crate) fn masked(&self, secrets: &Secrets) -> Self {
        let mask =
            |texts: &BTreeSet<String>| texts.iter().map(|text| secrets.mask_output(text)).collect();
        Self {
            differences: mask(&self.differences),
            statements: mask(&self.statements),
            read: self.read.as_ref().map(|read| secrets.mask_output(read)),
            stale_reads: mask(&self.stale_reads),
            run_statements: mask(&self.run_statements),
            former_harms: self
                .former_harms
                .iter()
                .map(|(verdict, it)| (*verdict, mask(it)))
                .collect(),
            ..self.clone()
        }
    }

    /// Whether its operations come from `locklab.toml`. Unlike a route, such a name has no space.
    pub(crate) fn has_named_operations(&self) -> bool {
        self.operations.first().is_some_and(|name| !name.contains(' '))
    }
}

#[derive(Debug)]
pub(crate) struct AcceptedEntry {
    pub fingerprint: Fingerprint,
    pub reason: String,
    pub line: usize,
}

impl AcceptedEntry {
    /// An entry may be unmasked, or have only some of its secrets masked.
    pub(crate) fn matches(&self, finding: &Fingerprint, secrets: &Secrets) -> bool {
        self.fingerprint.covers(finding)
            || self.fingerprint.masked(secrets).covers(&finding.masked(secrets))
    }

    /// Whether it matches, whichever statements of the run are blamed.
    pub(crate) fn matches_run(&self, finding: &Fingerprint, secrets: &Secrets) -> bool {
        self.fingerprint.covers_run(finding)
            || self.fingerprint.masked(secrets).covers_run(&finding.masked(secrets))
    }
}

/// An entry for the requests of one route that never raced each other.
#[derive(Debug)]
pub(crate) struct AcceptedGap {
    pub operations: BTreeSet<String>,
    pub reason: String,
    pub line: usize,
}

#[derive(Debug)]
pub(crate) struct Accepted {
    pub findings: Vec<AcceptedEntry>,
    pub gaps: Vec<AcceptedGap>,
}

/// What `--accept` adds, each with its title.
#[derive(Default)]
pub(crate) struct NewEntries {
    pub findings: Vec<(Fingerprint, String)>,
    /// By their routes.
    pub gaps: BTreeMap<BTreeSet<String>, String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct AcceptedFile {
    #[serde(default)]
    finding: Vec<Spanned<EntryTable>>,
    #[serde(default)]
    gap: Vec<Spanned<GapTable>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, expecting = "a table that begins with [[gap]]")]
struct GapTable {
    #[serde(default)]
    reason: String,
    id: GapId,
    operations: BTreeSet<String>,
}

/// The gaps that can be accepted.
#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
enum GapId {
    UnracedPair,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, expecting = "a table that begins with [[finding]]")]
struct EntryTable {
    #[serde(default)]
    reason: String,
    #[serde(default)]
    operations: BTreeSet<String>,
    verdict: Verdict,
    differences: BTreeSet<String>,
    statements: BTreeSet<String>,
    error: Option<String>,
    read: Option<String>,
}

/// The entries of the file in the working directory, if there is one.
pub(super) fn read() -> Result<Accepted, String> {
    parse(&toml_text::read(NAME)?.unwrap_or_default())
}

fn parse(text: &str) -> Result<Accepted, String> {
    let file: AcceptedFile = toml_text::parse(NAME, text)?;
    let line_ends = Vec::from_iter(text.match_indices('\n').map(|(offset, _)| offset));
    let line_at = |offset: usize| line_ends.partition_point(|end| *end < offset) + 1;
    let gap = |table: Spanned<GapTable>| {
        let line = line_at(table.span().start);
        let GapTable { reason, id: GapId::UnracedPair, operations } = table.into_inner();
        AcceptedGap { operations, reason, line }
    };
    let entry = |table: Spanned<EntryTable>| {
        let line = line_at(table.span().start);
        let EntryTable { reason, operations, verdict, differences, statements, error, read } =
            table.into_inner();
        AcceptedEntry {
            fingerprint: Fingerprint {
                operations,
                verdict,
                differences,
                statements,
                other_operations: Vec::new(),
                former_harms: Vec::new(),
                read,
                stale_reads: BTreeSet::new(),
                run_statements: BTreeSet::new(),
                error,
            },
            reason,
            line,
        }
    };
    Ok(Accepted {
        findings: file.finding.into_iter().map(entry).collect(),
        gaps: file.gap.into_iter().map(gap).collect(),
    })
}

/// Appends each entry, after its title as a comment. The rest of the file stays as the user wrote it.
pub(crate) fn add(entries: &NewEntries) -> Result<(), String> {
    if entries.findings.is_empty() && entries.gaps.is_empty() {
        return Ok(());
    }
    let old = toml_text::read(NAME)?;
    let mut text = extended(old.as_deref().unwrap_or(HEADER), entries)?;
    if fs::read(NAME).is_ok_and(|bytes| bytes.contains(&b'\r')) {
        text = text.replace('\n', "\r\n");
    }
    toml_text::check_size(&format!("with the new entries, {NAME}"), text.len())?;
    // A rename, so that an interruption cannot cost the user's reasons.
    let write = || {
        let Ok(path) = fs::canonicalize(NAME) else { return fs::write(NAME, &text) };
        let mut file = tempfile::NamedTempFile::new_in(path.parent().unwrap_or(Path::new(".")))?;
        file.write_all(text.as_bytes())?;
        file.as_file().set_permissions(path.metadata()?.permissions())?;
        file.persist(path).map(drop).map_err(|error| error.error)
    };
    write()
        .map_err(|error| format!("cannot write {NAME}: {error}. Make it and its folder writable"))
}

fn extended(old: &str, NewEntries { findings, gaps }: &NewEntries) -> Result<String, String> {
    // A JSON string is also a TOML string, except for this one character.
    let string =
        |text: &str| serde_json::Value::from(text).to_string().replace('\u{7f}', "\\u007f");
    let array = |items: &BTreeSet<String>| {
        format!("[{}]", items.iter().map(|item| string(item)).collect::<Vec<_>>().join(", "))
    };
    let mut text = format!("{}\n", old.trim_end_matches('\n'));
    for (Fingerprint { operations, verdict, differences, statements, read, error, .. }, title) in
        findings
    {
        text += &format!("\n# {}\n[[finding]]\nreason = \"\"\n", shorten(title, 300));
        text.extend(
            (!operations.is_empty()).then(|| format!("operations = {}\n", array(operations))),
        );
        text += &format!(
            "verdict = \"{verdict}\"\ndifferences = {}\nstatements = {}\n",
            array(differences),
            array(statements)
        );
        text.extend(read.iter().map(|read| format!("read = {}\n", string(read))));
        text.extend(error.iter().map(|error| format!("error = {}\n", string(error))));
    }
    for (operations, title) in gaps {
        text += &format!(
            "\n# {}\n[[gap]]\nreason = \"\"\nid = \"unraced-pair\"\noperations = {}\n",
            shorten(title, 300),
            array(operations)
        );
    }
    parse(&text).map_err(|_| {
        format!(
            "cannot add to {NAME}. Begin each of its entries with a line [[finding]] or [[gap]]"
        )
    })?;
    Ok(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fingerprint(differences: &[&str], statements: &[&str]) -> Fingerprint {
        let set = |items: &[&str]| items.iter().map(|item| (*item).to_owned()).collect();
        Fingerprint {
            operations: set(&["POST /\"a\""]),
            verdict: Verdict::Race,
            differences: set(differences),
            statements: set(statements),
            other_operations: Vec::new(),
            former_harms: Vec::new(),
            read: None,
            stale_reads: BTreeSet::new(),
            run_statements: BTreeSet::new(),
            error: None,
        }
    }

    fn with_finding(old: &str, finding: Fingerprint, title: &str) -> String {
        let findings = vec![(finding, title.to_owned())];
        extended(old, &NewEntries { findings, ..NewEntries::default() }).unwrap()
    }

    #[test]
    fn adding_keeps_reasons_and_comments() {
        let first = with_finding(HEADER, fingerprint(&["a.n"], &["SELECT a"]), "Race:\nline");
        let edited =
            first.replace("reason = \"\"", "reason = \"views only\" # ask finance") + "# the end";
        let second = with_finding(&edited, fingerprint(&["b"], &[]), "");
        assert!(second.starts_with(&edited), "{second}");
        let entries = parse(&second).unwrap().findings;
        assert_eq!((entries.len(), &*entries[0].reason, entries[0].line), (2, "views only", 5));
        assert_eq!(entries[0].fingerprint, fingerprint(&["a.n"], &["SELECT a"]));
    }

    #[test]
    fn an_entry_does_not_cover_a_finding_that_has_grown_or_has_other_statements() {
        let entry = fingerprint(&["a.n", "b"], &["SELECT a", "UPDATE a"]);
        assert!(entry.covers(&fingerprint(&["a.n"], &["SELECT a", "UPDATE a"])));
        assert!(!entry.covers(&fingerprint(&["a.m", "a.n"], &["SELECT a", "UPDATE a"])));
        let mut other = fingerprint(&["a.n"], &["SELECT c", "UPDATE a"]);
        assert!(!entry.covers(&other));
        assert!(!entry.covers_run(&other));
        other.run_statements.extend(entry.statements.clone());
        assert!(entry.covers_run(&other));
        other.stale_reads.insert("SELECT a".to_owned());
        assert!(entry.covers(&other));
    }

    #[test]
    fn the_read_of_an_entry_counts_only_for_a_measured_finding() {
        let with_read = |read: Option<&str>| Fingerprint {
            read: read.map(str::to_owned),
            ..fingerprint(&["a.n"], &[])
        };
        let text = with_finding(HEADER, with_read(Some("SELECT a")), "");
        let entry = parse(&text).unwrap().findings.remove(0).fingerprint;
        assert!(
            entry.covers_run(&with_read(Some("SELECT a"))) && entry.covers_run(&with_read(None))
        );
        assert!(!entry.covers_run(&with_read(Some("SELECT b"))));
        assert!(with_read(None).covers_run(&with_read(Some("SELECT b"))));
    }

    #[test]
    fn an_entry_covers_a_former_verdict_but_not_another_crash() {
        let entry = fingerprint(&["users"], &["SELECT users"]);
        let mut finding = fingerprint(&["teams"], &["SELECT users"]);
        finding.verdict = Verdict::Leftover;
        assert!(!entry.covers(&finding));
        finding.former_harms.push((Verdict::Race, entry.differences.clone()));
        assert!(entry.covers(&finding));
        assert!(!Fingerprint { error: Some("HTTP 500".to_owned()), ..entry }.covers(&finding));
    }

    #[test]
    fn an_entry_with_a_former_route_covers_the_finding_and_a_new_one_only_its_own() {
        let former = fingerprint(&["a.n"], &["UPDATE a"]);
        let [pay, ship] = ["POST /api pay", "POST /api ship"].map(|route| Fingerprint {
            operations: BTreeSet::from([route.to_owned()]),
            other_operations: vec![former.operations.clone()],
            ..former.clone()
        });
        assert!(former.covers(&pay) && former.covers(&ship));
        assert!(!pay.covers(&ship));
    }

    #[test]
    fn an_entry_matches_with_its_secrets_masked_or_not() {
        let secrets = Secrets::default();
        secrets.add_login("ann", "swordfish");
        let finding = fingerprint(&["uses:swordfish"], &["redis GET uses:swordfish"]);
        let masked = fingerprint(&["uses:***"], &["redis GET uses:***"]);
        assert_eq!(finding.masked(&secrets), masked);
        for written in [masked, finding.clone()] {
            let entry = AcceptedEntry { fingerprint: written, reason: String::new(), line: 1 };
            assert!(entry.matches(&finding, &secrets));
            assert!(!entry.matches(&fingerprint(&["uses:all"], &["redis GET uses:all"]), &secrets));
        }
    }

    #[test]
    fn a_damaged_file_gets_its_line_and_the_cause() {
        for (text, expected) in [
            ("[[finding]]\nverdict = \"rase\"\n", "line 2: unknown variant `rase`"),
            (
                "\n[[finding]]\nverdict = \"race\"\nstatements = []\n",
                "line 2: missing key `differences`",
            ),
            ("[[finding]]\nreason = \"a\"\nresaon = \"b\"\n", "line 3: unknown key `resaon`"),
            ("[[gap]]\nid = \"long-reply\"\n", "line 2: unknown variant `long-reply`"),
            ("[[finding]]\n<<<<<<< HEAD\n", "line 2: "),
        ] {
            let error = parse(text).unwrap_err();
            assert!(error.starts_with(&format!("{NAME}, {expected}")), "{error}");
        }
    }
}
