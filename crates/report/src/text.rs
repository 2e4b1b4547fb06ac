//! Renders a report as terminal text with ANSI colours. A caller that writes it elsewhere must
//! strip the escape codes.

mod check;

use std::fmt::{self, Display};

use anstyle::{AnsiColor, Style};

pub use self::check::CheckText;
use super::{
    Check, CheckResult, LockOutcome, Overview, Part, Picture, Report,
    headline::{Headline, quoted},
    shell::wrap_command,
    subject::Subject,
    word_wrap::wrap,
};

/// A report as text, 80 columns wide. Give a width to fit a narrower terminal: `{text:60}`.
#[derive(Debug, Clone, Copy)]
pub struct Text<'a> {
    /// The report.
    pub report: &'a Report,
    /// What it says about its locks.
    pub overview: &'a Overview,
    /// Whether only the results, the checks and the seed are written.
    pub quiet: bool,
}

impl Display for Text<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let report = self.report;
        write_result(f, report, self.overview)?;
        for part in &report.parts {
            if self.quiet || part.is_detail {
                if !part.checks.is_empty() && (self.quiet || !part.is_met()) {
                    write_title(f, part)?;
                    write_checks(f, part, report.subject())?;
                }
            } else {
                write_part(f, part, report.subject())?;
                writeln!(f)?;
            }
        }
        match report.seed {
            _ if !self.quiet => {
                if !report.command.is_empty() {
                    wrap_command(f, &report.command)?;
                }
                wrap(f, 0, &report.provenance())?;
                // Repeat the result, which may have scrolled off the screen.
                match &report.answer {
                    Some(answer) if report.parts.len() > 1 => {
                        writeln!(f)?;
                        wrap(f, 0, answer)
                    }
                    _ => Ok(()),
                }
            }
            // The seed is needed to reproduce the run.
            Some(seed) => writeln!(f, "seed: {seed}"),
            None => Ok(()),
        }
    }
}

/// Writes the verdict: the answer, each lock's result, and the summary of the checks.
fn write_result(f: &mut fmt::Formatter<'_>, report: &Report, overview: &Overview) -> fmt::Result {
    for answer in report.answer.iter().chain(&overview.waits) {
        let bold = Style::new().bold();
        write!(f, "{bold}")?;
        wrap(f, 0, answer)?;
        write!(f, "{bold:#}")?;
    }
    for Headline { outcome, first, rest } in &overview.headlines {
        let style = colour(*outcome);
        write!(f, "{style}{first}{style:#}: ")?;
        wrap(f, first.chars().count() + 2, rest)?;
    }
    let style = style(report.result(), report.subject());
    write!(f, "{}: {style}", report.scenario)?;
    wrap(f, report.scenario.len() + 2, &report.passed())?;
    write!(f, "{style:#}")?;
    if let Some(scope) = &overview.scope {
        wrap(f, 0, scope)?;
    }
    writeln!(f)
}

fn write_part(f: &mut fmt::Formatter<'_>, part: &Part, subject: Subject) -> fmt::Result {
    write_title(f, part)?;
    write_checks(f, part, subject)?;
    for figure in &part.figures {
        write!(f, "  ")?;
        wrap(f, 2, &figure.to_string())?;
    }
    write_tables(f, part)?;
    for picture in &part.pictures {
        if let Picture::Timeline(timeline) = picture {
            write!(f, "\n  ")?;
            wrap(f, 2, &timeline.title)?;
            timeline.fmt(f)?;
        }
    }
    Ok(())
}

fn write_tables(f: &mut fmt::Formatter<'_>, part: &Part) -> fmt::Result {
    for table in part.tables.iter().filter(|table| !table.is_detail) {
        write!(f, "\n  ")?;
        wrap(f, 2, &table.title)?;
        table.fmt(f)?;
    }
    Ok(())
}

fn write_title(f: &mut fmt::Formatter<'_>, part: &Part) -> fmt::Result {
    let bold = Style::new().bold();
    write!(f, "{bold}")?;
    wrap(f, 0, &part.full_title())?;
    write!(f, "{bold:#}")
}

fn write_checks(f: &mut fmt::Formatter<'_>, part: &Part, subject: Subject) -> fmt::Result {
    for (lock, outcome) in &part.locks {
        let style = colour(*outcome);
        let lock = format!("  {}: ", quoted(lock));
        write!(f, "{lock}{style}")?;
        wrap(f, lock.chars().count(), outcome.words())?;
        write!(f, "{style:#}")?;
    }
    for check @ Check { seen, result, .. } in &part.checks {
        let mark = subject.label(*result);
        let style = style(*result, subject);
        write!(f, "  {style}{mark}{style:#}: ")?;
        wrap(f, mark.len() + 4, &check.statement())?;
        write!(f, "    ")?;
        wrap(f, 4, seen)?;
    }
    Ok(())
}

/// The colour of a lock outcome: green or red, even if the failure was expected.
fn colour(outcome: LockOutcome) -> Style {
    if outcome.is_right() {
        AnsiColor::Green.on_default()
    } else {
        AnsiColor::Red.on_default().bold()
    }
}

/// The colour for a check: red for a bug in the user's code, yellow for any other surprise.
fn style(result: CheckResult, subject: Subject) -> Style {
    match result {
        CheckResult::Passed => Style::new(),
        CheckResult::Failed if subject == Subject::UserCode => AnsiColor::Red.on_default().bold(),
        CheckResult::Failed => AnsiColor::Yellow.on_default().bold(),
        CheckResult::Inconclusive => AnsiColor::Yellow.on_default(),
    }
}

#[cfg(test)]
mod tests {
    use std::io::Write;

    use super::*;
    use crate::{
        Claim,
        timeline::{Lane, Meaning, Shade, Timeline},
        word_wrap::WIDTH,
    };

    fn part() -> Part {
        let mut part = Part::new("test", "a part with a title that is long ".repeat(4));
        part.record_outcome("none", Some(LockOutcome::Oversold));
        part.record_outcome("none", Some(LockOutcome::NoOversell));
        part.check(Claim::new("test", "word ".repeat(50)), "x".repeat(130), true);
        part.unknown(Claim::new("test", "it \x1b[31mholds"), "it is unknown");
        part.measure("test", "how long", "ms", vec![3.0, 1.0, 2.0]);
        part.measure("test", "nothing", "ms", Vec::new());
        part.table(
            "test",
            "side by side",
            &[("lock", "lock"); 12],
            vec![vec!["long cell".repeat(9); 12]],
        );
        part
    }

    fn rendered(report: &Report, quiet: bool) -> Text<'_> {
        static NONE: Overview = Overview { waits: Vec::new(), headlines: Vec::new(), scope: None };
        Text { report, overview: &NONE, quiet }
    }

    /// The text without its colours.
    fn plain(text: impl Display) -> String {
        let mut plain = anstream::StripStream::new(Vec::new());
        write!(plain, "{text}").unwrap();
        String::from_utf8(plain.into_inner()).unwrap()
    }

    #[test]
    fn text_fits_a_terminal() {
        let report = Report { parts: vec![part()], ..Report::new("test") };
        let text = plain(rendered(&report, false));
        assert!(text.lines().all(|line| line.chars().count() <= WIDTH), "{text}");
        assert!(text.contains("how long: 2.0 ms (1.0 to 3.0, 3 samples)"), "{text}");
        assert!(!text.contains("nothing:") && text.contains("side by side"), "{text}");
        assert!(text.contains("seed") && text.contains(report.commit), "{text}");
        let begin = "test: 1 of 2 checks as expected, 1 not";
        assert!(text.starts_with(begin), "{text}");
        assert!(text.contains("\n  no lock: oversold\n  as expected: word"), "{text}");
        assert!(!text.contains('\x1b'), "{text:?}");
    }

    #[test]
    fn every_element_fits_a_narrow_terminal() {
        let name = "a long name ".repeat(5);
        let lanes = vec![Lane::new(name, Vec::new(), Vec::new())];
        let legend =
            vec![(Shade::Overlap, Meaning::label("two clients hold the lock at the same time"))];
        let timeline = Timeline { until_ns: 9, legend, lanes, ..Timeline::default() };
        let mut part = part();
        part.record_outcome("postgres-optimistic", Some(LockOutcome::NoOversell));
        part.pictures.push(Picture::Timeline(timeline));
        let answer = Some("word ".repeat(50));
        let report = Report { parts: vec![part], answer, ..Report::new("choose-ttl") };
        for width in 40..=120 {
            let text = plain(format!("{:width$}", rendered(&report, false)));
            let widest = text.lines().map(|line| line.chars().count()).max();
            assert_eq!(widest, Some(width.min(WIDTH)), "{text}");
        }
    }

    #[test]
    fn the_command_can_be_pasted() {
        let words =
            ["locklab", "compare", "--lock=safe,atomic", "--holds=it's mine.csv", "--seed=7"];
        let report = Report { command: words.map(Into::into).into(), ..Report::new("test") };
        let text = plain(format!("{:40}", rendered(&report, false)));
        let expected = r"
locklab compare --lock=safe,atomic \
  '--holds=it'\''s mine.csv' --seed=7
";
        assert!(text.contains(expected), "{text}");
    }

    #[test]
    fn only_checks_of_user_code_pass_or_are_red() {
        let results = [CheckResult::Passed, CheckResult::Failed, CheckResult::Inconclusive];
        let yellow = AnsiColor::Yellow.on_default();
        for (scenario, label, summary, colour) in [
            ("check-app", "pass", "passed", AnsiColor::Red),
            ("crash", "as expected", "as expected", AnsiColor::Yellow),
        ] {
            let report = Report { scenario, ..crate::tests::report(&results) };
            let failed = colour.on_default().bold();
            for quiet in [false, true] {
                let text = rendered(&report, quiet).to_string();
                for expected in [
                    format!("{scenario}: {failed}1 of 3 checks {summary}, 1 failed"),
                    format!("  {label}: it holds"),
                    format!("  {failed}FAIL"),
                    format!("  {yellow}not measured"),
                ] {
                    assert!(text.contains(&expected), "{expected:?}\n{text:?}");
                }
            }
        }
    }

    #[test]
    fn a_failed_claim_is_worded_as_an_expectation() {
        let mut part = Part::new("test", "a race");
        part.check(Claim::new("test", "nothing is oversold"), "2 were", false);
        part.check(Claim::new("test", "every purchase completes"), "all did", true);
        part.check(Claim::control("held", "the lock is held: by A"), "it was free", false);
        part.name_run(2, 2);
        let report = Report { parts: vec![part], ..Report::new("test") };
        let text = plain(rendered(&report, true));
        for line in [
            "FAIL: expected that nothing is oversold\n",
            "FAIL: run 2: control: expected that the lock is held: by A\n",
            "as expected: every purchase completes\n",
        ] {
            assert!(text.contains(line), "{text}");
        }
        assert!(crate::html::page(&report).contains("Expected that nothing is oversold"));
    }

    #[test]
    fn quiet_text_is_the_result_titles_and_checks() {
        let report = Report { parts: vec![part()], ..Report::new("test") };
        let text = plain(rendered(&report, true));
        assert!(text.contains("\n\na part") && text.contains("\n  as expected: word"), "{text}");
        assert!(text.ends_with("\n  not measured: it [31mholds\n    it is unknown\n"), "{text}");
        assert!(!text.contains("how long") && !text.contains("side by side"), "{text}");
        let seeded = plain(rendered(&Report { seed: Some(7), ..report }, true));
        assert_eq!(seeded, text + "seed: 7\n");
    }
}
