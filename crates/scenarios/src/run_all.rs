//! `locklab run-all`: runs all simulations of the PHP lab, in its order and with its parameters,
//! which are also the defaults of the flags.

use super::{
    RunContext, ScenarioError, crash, deadlock, harness::output, oversell, retry_comparison,
};
use locklab_cli::{Config, RunAllArgs};
use locklab_report::Report;

pub async fn run(config: &Config, args: &RunAllArgs) -> Result<Report, ScenarioError> {
    if let Some(folder) = &args.output {
        output::check_output(&folder.join("oversell.json"))?;
    }
    let mut all = Report { seed: Some(args.run.seed), ..Report::new("run-all") };
    let processes = format!("--processes={}", args.processes);
    // The PHP lab only showed the numbers here.
    let race = ["--lock=none,naive,safe", "--expect=listed", "--quiet", &processes];
    let context = &RunContext { config: config.clone(), host: None };
    let mut sold = oversell::run(context, &args.with(&race)?).await?;
    if let Some(folder) = &args.output {
        // The names of the files are those of the PHP lab.
        output::write_runs(&mut sold, |run, which| {
            folder.join(format!("{which}oversell_{}.json", run.strategy))
        });
    }
    let policies = ["--retry=fixed,exponential,jitter", &processes];
    for report in [
        sold,
        deadlock::run(context, &args.with(&[])?).await?,
        deadlock::run(context, &args.with(&["--mitigate"])?).await?,
        crash::run(context, &args.with(&[])?).await?,
        crash::run(context, &args.with(&["--ttl-edge", "--ttl=1000"])?).await?,
        retry_comparison::run(config, &args.with(&policies)?).await?,
    ] {
        // Scenarios skipped after a signal have no server versions.
        if !report.servers.is_empty() {
            all.servers = report.servers;
        }
        all.parts.extend(report.parts);
        all.runs.0.extend(report.runs.0);
    }
    Ok(all)
}
