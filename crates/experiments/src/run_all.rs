//! `locklab run-all`: runs the scenarios `oversell`, `deadlock`, `crash` and `retry`, in one report.

use super::{
    RunContext, ScenarioError, crash, deadlock, harness::output, oversell, retry_comparison,
};
use locklab_cli::{Config, RunAllArgs};
use locklab_report::{CheckResult, Report};

pub async fn run(config: &Config, args: &RunAllArgs) -> Result<Report, ScenarioError> {
    if let Some(folder) = &args.output {
        output::check_output(&folder.join("oversell.json"))?;
    }
    let mut all = Report { seed: Some(args.run.seed), ..Report::new("run-all") };
    let processes = format!("--processes={}", args.processes);
    // Show only the totals, not each purchase.
    let race = ["--lock=none,naive,safe", "--expect=listed", "--quiet", &processes];
    let context = &RunContext { config: config.clone(), host: None };
    let mut sold = oversell::run(context, &args.with(&race)?).await?;
    if let Some(folder) = &args.output {
        // Users' scripts rely on these file names.
        output::write_runs(&mut sold, |run, which| {
            folder.join(format!("{which}oversell_{}.json", run.strategy))
        });
    }
    let policies = ["--retry=fixed,exponential,jitter", &processes];
    let sorted = ["--mitigate"];
    let slow = ["--ttl-edge", "--ttl=1s"];
    for (mut report, flags) in [
        (sold, &race[..]),
        (deadlock::run(context, &args.with(&[])?).await?, &[]),
        (deadlock::run(context, &args.with(&sorted)?).await?, &sorted),
        (crash::run(context, &args.with(&[])?).await?, &[]),
        (crash::run(context, &args.with(&slow)?).await?, &slow),
        (retry_comparison::run(config, &args.with(&policies)?).await?, &policies),
    ] {
        add_command_to_checks(&mut report, flags);
        // Scenarios skipped after a signal have no server versions.
        if !report.servers.is_empty() {
            all.servers = report.servers;
        }
        all.parts.extend(report.parts);
        all.runs.0.extend(report.runs.0);
    }
    Ok(all)
}

/// Adds its own command to a scenario's unmet checks, which may advise flags that `run-all` lacks.
fn add_command_to_checks(report: &mut Report, flags: &[&str]) {
    let command = [&["locklab", report.scenario], flags].concat().join(" ");
    let checks = report.parts.iter_mut().flat_map(|part| &mut part.checks);
    for check in checks.filter(|check| check.result != CheckResult::Passed) {
        let seen = check.seen.trim_end_matches('.');
        check.seen = format!("{seen}. To change flags, run this scenario alone: `{command}`");
    }
}

#[cfg(test)]
mod tests {
    use locklab_report::Part;

    use super::*;

    #[test]
    fn an_unmet_check_names_the_command_that_has_its_flags() {
        let mut part = Part::new("safe");
        part.check("met", "sold", true);
        part.check("failed", "Raise --ttl", false);
        part.unknown("inconclusive", "Raise --ttl.");
        let mut report = Report { parts: vec![part], ..Report::new("crash") };
        add_command_to_checks(&mut report, &["--ttl-edge"]);
        let seen: Vec<&str> = report.parts[0].checks.iter().map(|it| &*it.seen).collect();
        let advice =
            "Raise --ttl. To change flags, run this scenario alone: `locklab crash --ttl-edge`";
        assert_eq!(seen, ["sold", advice, advice]);
    }
}
