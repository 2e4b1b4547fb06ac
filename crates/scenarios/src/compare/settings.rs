//! The Settings table of a comparison.

use super::{axis::Axis, cell::Cell, sweep::Sweep, wording::UNKNOWN};
use crate::harness::{load::Load, settings::Settings};
use locklab_cli::{Config, each_once, waits_on_connection};
use locklab_report::Table;
use locklab_shop::strategy::server::Backend;

/// One table of what was recorded for each load. `policies` are those that the results show.
pub fn table(
    config: &Config,
    sweep: &Sweep,
    recorded: &[(Load, Settings)],
    cells: &[Cell],
    policies: &[&str],
) -> Option<Table> {
    let mut table = recorded.iter().find_map(|(_, it)| it.table())?;
    let mut rows: Vec<(Vec<String>, Vec<String>)> = Vec::new();
    for (load, settings) in recorded {
        for row in settings.table().into_iter().flat_map(|it| it.rows) {
            match rows.iter_mut().find(|(known, _)| *known == row) {
                Some((_, rates)) => rates.push(Axis::Rate.words(load)),
                None => rows.push((row, vec![Axis::Rate.words(load)])),
            }
        }
    }
    // A strategy that ignores the retry policy has no settings of its own to show.
    let retry = table.column_ids.iter().position(|id| *id == "retry")?;
    let is_shown = |row: &[String]| row[retry].split(", ").any(|it| policies.contains(&it));
    if rows.iter().any(|(row, _)| is_shown(row)) {
        rows.retain(|(row, _)| is_shown(row));
    }
    let differs_by_rate =
        sweep.axis == Axis::Rate && rows.iter().any(|(_, rates)| rates.len() < recorded.len());
    let holds = sweep.holds.as_ref();

    let row = |(mut row, rates): (Vec<String>, Vec<String>)| {
        for (column, cell) in table.column_ids.iter().zip(&mut row) {
            match (column.as_str(), holds) {
                ("buyer", _) if differs_by_rate => *cell = format!("at {}", rates.join(", ")),
                ("work", Some(holds)) => cell.clone_from(&holds.name),
                ("retry" | "base" | "cap" | "max-retries", _) if policies.is_empty() => {
                    *cell = UNKNOWN.to_owned();
                }
                ("retry", _) => {
                    let shown = cell.split(", ").filter(|it| policies.contains(it));
                    *cell = Vec::from_iter(shown).join(", ");
                }
                _ => {}
            }
        }
        row
    };
    table.rows = rows.into_iter().map(row).collect();
    let [pool_size, waiter_limit] = pool_cells(config, cells);
    table.add_column(("pool-size", "pool"), &pool_size);
    table.add_column(("waiter-limit", "waiter limit"), &waiter_limit);
    // Rows may differ only up to their retry policy, or in its base, which follows it.
    let last_key = retry + usize::from(sweep.axis == Axis::Base);
    let keys = if table.rows.len() > 1 { last_key + 1 } else { 1 };
    Some(table.with_keys(keys))
}

/// The size of the SQL pools, and the waiter limit. Each is empty if it plays no part.
fn pool_cells(config: &Config, cells: &[Cell]) -> [String; 2] {
    let backends = cells
        .iter()
        .flat_map(|it| [it.lock.definition().backend, it.lock.definition().store.into()]);
    let sizes = backends.filter_map(|backend| match backend {
        Backend::Postgres => Some((backend, config.databases.postgres_pool_size)),
        Backend::MySql => Some((backend, config.databases.mysql_pool_size)),
        _ => None,
    });
    let sizes = match each_once(&Vec::from_iter(sizes))[..] {
        [(one, its), (other, others)] if its != others => {
            format!("{} {its}, {} {others}", <&str>::from(one), <&str>::from(other))
        }
        [(_, size), ..] => size.to_string(),
        [] => String::new(),
    };
    let waiter_limit = if config.has_waiter_limit() { "on" } else { "off" };
    let has_waiters = cells.iter().any(|it| waits_on_connection(it.lock));
    [sizes, if has_waiters { waiter_limit } else { "" }.to_owned()]
}
