//! `locklab run-all`: runs the scenarios `oversell`, `deadlock`, `crash` and `retry`, in one report.

use super::{
    RunContext, ScenarioError, crash, deadlock, harness::output, oversell, retry_comparison,
};
use locklab_cli::{Config, RunAllArgs};
use locklab_lab_report::LabReport;
use locklab_report::{CheckResult, Report};

pub async fn run(config: &Config, args: &RunAllArgs) -> Result<LabReport, ScenarioError> {
    if let Some(folder) = &args.output {
        output::check_output(&folder.join("oversell.json"))?;
    }
    let mut all = LabReport::from(Report { seed: Some(args.run.seed), ..Report::new("run-all") });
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
    for (prefix, mut results, flags) in [
        ("oversell", sold, &race[..]),
        ("deadlock", deadlock::run(context, &args.with(&[])?).await?, &[]),
        ("deadlock-mitigated", deadlock::run(context, &args.with(&sorted)?).await?, &sorted),
        ("crash", crash::run(context, &args.with(&[])?).await?, &[]),
        ("ttl-edge", crash::run(context, &args.with(&slow)?).await?, &slow),
        ("retry", retry_comparison::run(config, &args.with(&policies)?).await?, &policies),
    ] {
        add_command_to_checks(&mut results.report, flags);
        for part in results.report.parts.iter_mut().filter(|part| part.strategy.is_some()) {
            part.id = format!("{prefix}.{}", part.id.as_str()).into();
        }
        // No single scenario answers for the whole run.
        results.report.answer = None;
        all.append(results);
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
    use locklab_report::{Claim, Part};

    use super::*;

    #[test]
    fn an_unmet_check_names_the_command_that_has_its_flags() {
        let mut part = Part::new("test", "safe");
        part.check(Claim::new("test", "met"), "sold", true);
        part.check(Claim::new("test", "failed"), "Raise --ttl", false);
        part.unknown(Claim::new("test", "inconclusive"), "Raise --ttl.");
        let mut report = Report { parts: vec![part], ..Report::new("crash") };
        add_command_to_checks(&mut report, &["--ttl-edge"]);
        let seen: Vec<&str> = report.parts[0].checks.iter().map(|it| &*it.seen).collect();
        let advice =
            "Raise --ttl. To change flags, run this scenario alone: `locklab crash --ttl-edge`";
        assert_eq!(seen, ["sold", advice, advice]);
    }
}
