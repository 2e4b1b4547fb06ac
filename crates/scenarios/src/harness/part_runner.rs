//! Runs the selected parts of a scenario in sequence.

use clap::ValueEnum;

use super::settings::Settings;
use crate::ScenarioError;
use locklab_cli::{Config, EXIT_USAGE};
use locklab_report::{Claim, Part};

/// Runs each part the requested number of times, or until a signal. An error ends only its own run.
///
/// # Errors
/// The flags conflict, or no part could run.
pub async fn run_parts<N: ValueEnum + Copy>(
    config: &Config,
    (names, runs): (&[N], u32),
    title: fn(N) -> &'static str,
    run_part: impl AsyncFn(N, &mut Part) -> Result<(), ScenarioError>,
) -> Result<Vec<Part>, ScenarioError> {
    let mut parts = Vec::new();
    let mut errors = Vec::new();
    for &name in names {
        let mut part = Part::new(locklab_cli::name(&name), title(name));
        let settings = Settings::default();
        for run in 1..=runs {
            let first = part.checks.len();
            let pictures = part.pictures.len();
            match config.stop.run_until_cancelled(settings.record(run_part(name, &mut part))).await
            {
                Some(Err(error)) if error.exit() == EXIT_USAGE => return Err(error),
                Some(Err(error)) => {
                    part.unknown(Claim::completed(), &error);
                    errors.push(error);
                }
                Some(Ok(())) | None => {}
            }
            if runs > 1 {
                part.name_run(run, first);
            }
            if run > 1 {
                // Later runs would repeat the first run's pictures.
                part.pictures.truncate(pictures);
            }
            if config.stop.is_cancelled() {
                break;
            }
        }
        if !part.checks.is_empty() {
            settings.show(&mut part);
            parts.push(part);
        }
        if config.stop.is_cancelled() {
            break;
        }
    }
    let checks: usize = parts.iter().map(|part| part.checks.len()).sum();
    if checks == errors.len()
        && let Some(first) = errors.into_iter().next()
    {
        return Err(first);
    }
    Ok(parts)
}
