//! Scenarios: CLI experiments that show how locks behave when their holders or servers fail. Each
//! is a module that produces a [`LabReport`](locklab_lab_report::LabReport).

mod advise;
mod anomaly;
mod charge;
mod choose_ttl;
mod compare;
mod crash;
mod deadlock;
mod error;
mod failover;
mod harness;
mod leader;
mod nemesis;
mod oversell;
mod partition;
mod pause;
mod pitfalls;
mod retry_comparison;
mod run_all;

pub use self::{
    advise::decision,
    error::{ScenarioError, system_hint},
    harness::{
        progress::{CurrentStep, ProgressHandle},
        web_races::run_on_lab,
    },
};
// The scenarios import these from here.
use self::harness::{
    AGAIN, Harness, RunContext, STEP_TIMEOUT, final_state::FinalState, output::print_report, poll,
    progress::Progress, record_versions, stall::StallMonitor, until,
};
use futures_util::future::LocalBoxFuture;
use locklab_cli::{Config, Scenario};

/// How a command shows its progress and its report.
pub mod output {
    pub use crate::{
        error::EXIT_NOT_MEASURED,
        harness::{
            output::{
                Document, check_writable, print_report, print_report_with, print_text, write_file,
            },
            progress::Progress,
        },
    };
}

/// Runs a scenario, shows its report, and gives the exit code.
///
/// # Errors
/// The scenario could not be run, or its report could not be written.
pub fn run<'a>(
    config: &'a Config,
    scenario: &'a Scenario,
) -> LocalBoxFuture<'a, Result<u8, ScenarioError>> {
    Box::pin(async move {
        let context = &RunContext { config: config.clone(), host: None };
        let (output, report): (_, LocalBoxFuture<'_, _>) = match scenario {
            Scenario::Buyers => {
                return harness::race::worker_process::run(config).await.map(|()| 0);
            }
            Scenario::Oversell(args) => (&args.run.report, Box::pin(oversell::run(context, args))),
            Scenario::Pitfalls(args) => (&args.run.report, Box::pin(pitfalls::run(context, args))),
            Scenario::Deadlock(args) => (&args.run.report, Box::pin(deadlock::run(context, args))),
            Scenario::Crash(args) => (&args.run.report, Box::pin(crash::run(context, args))),
            Scenario::Retry(args) => {
                (&args.run.report, Box::pin(retry_comparison::run(config, args)))
            }
            Scenario::Pause(args) => (&args.run.report, Box::pin(pause::run(context, args))),
            Scenario::Compare(args) => (&args.report, Box::pin(compare::run(config, args))),
            Scenario::RunAll(args) => (&args.run.report, Box::pin(run_all::run(config, args))),
            Scenario::Leader(args) => (&args.report, Box::pin(leader::run(context, args))),
            Scenario::Partition(args) => (&args.report, Box::pin(partition::run(config, args))),
            Scenario::Failover(args) => (&args.report, Box::pin(failover::run(config, args))),
            Scenario::Nemesis(args) => (&args.report, Box::pin(nemesis::run(config, args))),
            Scenario::Anomaly(args) => {
                (&args.report, Box::pin(anomaly::run(config, args.names.clone())))
            }
            Scenario::Charge(args) => (&args.report, Box::pin(charge::run(config, args))),
            Scenario::Advise(args) => return advise::run(config, args).await,
            Scenario::ChooseTtl(args) => (&args.report, Box::pin(choose_ttl::run(config, args))),
        };
        print_report(config, output, report).await
    })
}
