//! Formats measurements and the model's predictions as Markdown tables.

use std::{env, fmt::Display, fs, iter, ops::RangeInclusive};

use locklab_locks::error::Cause;
use locklab_report::{Report, summary};
use locklab_shop::{
    measure::{
        proc,
        sample::{median, quantile},
    },
    strategy::server::{Backend, Store},
};

use crate::{
    figures,
    measured::{CASES, Case, Measured},
    model::{Limit, Purchase, Site},
    page::{self, Block},
    servers::{PLACEMENTS, REMOTE_LATENCY},
};

/// The ratios of measured to predicted throughput that count as a correct prediction.
const ACCURATE: RangeInclusive<f64> = 0.8..=1.25;
/// The quantiles of the model's error that bound a forecast.
const FORECAST: [f64; 2] = [0.05, 0.95];
/// The network round-trip time that forecasts assume, in seconds.
const NETWORK: f64 = 0.5e-3;
/// The number of servers, and of k6 machines, that forecasts assume.
const FORECAST_SERVERS: u8 = 10;

/// Everything that is printed of a run.
pub fn blocks(all: &[Measured], k6: f64, machine: u32) -> [Block<'static>; 6] {
    [
        ("run", run(all, machine)),
        ("one server", one_server(all, machine)),
        ("more servers", checks(all, machine, false)),
        ("one product", checks(all, machine, true)),
        ("verdict", verdict(all, machine)),
        ("paper", forecasts(all, k6, machine)),
    ]
}

/// Prints the texts, and writes them into a page if one is named.
pub fn publish(blocks: &[Block<'_>], page: Option<&str>) -> Result<(), Cause> {
    for (_, text) in blocks {
        println!("{text}");
    }
    if let Some(path) = page {
        fs::write(path, page::fill(&fs::read_to_string(path)?, blocks)?)?;
    }
    Ok(())
}

fn run(all: &[Measured], machine: u32) -> String {
    let rounds = all.iter().map(|it| it.rates[0].len());
    let min = rounds.clone().min().unwrap_or(0);
    let max = rounds.max().unwrap_or(0);
    format!("{} Figures are medians of {min} to {max} rounds (least to most).\n", place(machine))
}

/// When and where a run was measured.
pub fn place(cores: impl Display) -> String {
    let processor = proc::processor().unwrap_or_else(|| "unknown processor".to_owned());
    let Report { timestamp, version, .. } = Report::new("scaling");
    let day = timestamp.split('T').next().unwrap_or_default();
    // Cargo names the output folder after the profile.
    let program = env::current_exe().unwrap_or_default();
    let profile = program.parent().and_then(|folder| folder.file_name()).unwrap_or_default();
    format!(
        "{day}: locklab {version} on {cores} cores ({processor}), built with Cargo's `{}` profile.",
        profile.display()
    )
}

fn one_server(all: &[Measured], machine: u32) -> String {
    let columns = [
        "purchases/s",
        "limited by",
        "Locklab, µs",
        "store, µs",
        "round trips",
        "one purchase alone, ms",
    ];
    table(&columns, all, |it| {
        let Purchase { cpu: [locklab, store, _], alone, trips, .. } = it.purchase(machine);
        vec![
            spread(&it.rates[0]),
            it.predicted(&CASES[0], machine).by,
            rough(locklab * 1e6),
            rough(store * 1e6),
            number(trips, 1),
            number(alone * 1e3, 2),
        ]
    })
}

/// The throughput of all cases but the first, on one hot product or uncontended.
fn checks(all: &[Measured], machine: u32, is_hot_key: bool) -> String {
    let cases = || {
        iter::zip(&CASES, 0_usize..).skip(1).filter(move |(case, _)| case.is_hot_key == is_hot_key)
    };
    // What was measured, and then what the model says of it.
    let columns: Vec<String> =
        cases().flat_map(|(case, _)| [title(case), "by the model".to_owned()]).collect();
    let columns: Vec<&str> = columns.iter().map(String::as_str).collect();
    table(&columns, all, |it| {
        let cells = cases().flat_map(|(case, index)| {
            [spread(&it.rates[index]), rough(it.predicted(case, machine).rate)]
        });
        cells.collect()
    })
}

/// The ratio of measured to predicted throughput for one case.
struct Factor {
    factor: f64,
    strategy: &'static str,
    case: Case,
}

/// How far off the model was in all cases but the first, as far as that is known.
fn factors(all: &[Measured], machine: u32) -> Vec<Factor> {
    let mut factors = Vec::new();
    for it in all {
        for (case, rates) in iter::zip(CASES, &it.rates).skip(1) {
            let predicted = it.predicted(&case, machine).rate;
            let factor = median(rates) / predicted;
            // What was not measured is NaN, and what is not limited is infinite.
            let is_known = factor.is_finite() && predicted.is_finite();
            factors.extend(is_known.then_some(Factor { factor, strategy: it.row.name, case }));
        }
    }
    factors
}

/// The range of that ratio that covers 90% of the measurements, for hot or uncontended products.
fn band(factors: &[Factor], is_hot_key: bool) -> [f64; 2] {
    let own = factors.iter().filter(|it| it.case.is_hot_key == is_hot_key).map(|it| it.factor);
    let own: Vec<f64> = own.collect();
    FORECAST.map(|part| quantile(&own, part))
}

/// How often the model was right, how far off it mostly was, and where it was most wrong.
fn verdict(all: &[Measured], machine: u32) -> String {
    let factors = factors(all, machine);
    let right = factors.iter().filter(|it| ACCURATE.contains(&it.factor)).count();
    let wrong = |it: &Factor| it.factor.ln().abs();
    let worst = factors.iter().max_by(|one, other| wrong(one).total_cmp(&wrong(other)));
    let Some(worst) = worst else { return "Nothing was measured.\n".to_owned() };
    let [many, one] = [false, true].map(|is_hot_key| {
        let [min, max] = band(&factors, is_hot_key).map(rough);
        format!("{min} to {max} times")
    });
    format!(
        "In {right} of {} cases, what was measured is {} to {} times what the model says. In nine \
         cases of ten, it is {many} with many products, and {one} with one product. It is farthest \
         off for `{}` with {} and {}: {:.2} times.\n",
        factors.len(),
        ACCURATE.start(),
        ACCURATE.end(),
        worst.strategy,
        if worst.case.is_hot_key { "one product" } else { "many products" },
        title(&worst.case),
        worst.factor,
    )
}

/// Forecasts for deployments that do not fit on one machine.
fn forecasts(all: &[Measured], k6: f64, machine: u32) -> String {
    let offered_rate = f64::from(FORECAST_SERVERS) * f64::from(machine) / k6;
    let about_k6 = match offered_rate.is_finite() {
        true => format!(
            "k6 takes {} µs of a processor for a purchase, so {FORECAST_SERVERS} machines with as many cores as \
             this one ask for {} purchases/s at most.\n\n",
            rough(k6 * 1e6),
            rough(offered_rate)
        ),
        false => "What k6 takes was not measured, so here it limits nothing.\n\n".to_owned(),
    };
    let factors = factors(all, machine);
    let [many, one] = [false, true].map(|is_hot_key| band(&factors, is_hot_key));
    let columns = ["one store", "Redis Cluster of 3", "Redis Cluster of 10", "one product"];
    let rows = table(&columns, all, |it| {
        let purchase = it.purchase(machine);
        let [locklab, store, _] = purchase.cpu;
        // All machines with k6 together are like one core that is so much quicker.
        let purchase = Purchase { cpu: [locklab, store, 1.0 / offered_rate], ..purchase };
        let cores = |count: u8| (1_u64 << count) - 1;
        let site = |stores: u8| Site {
            servers: FORECAST_SERVERS.into(),
            cores: [cores(FORECAST_SERVERS), cores(stores) << FORECAST_SERVERS, 1 << 63],
            buyers: f64::INFINITY,
            away: NETWORK,
        };
        let is_alone = (it.row.backend, it.row.store) == (Backend::Redis, Store::Redis);
        let clusters = [3, FORECAST_SERVERS].map(|nodes| match is_alone {
            true => forecast(&purchase.uncontended_limit(&site(nodes)), many, offered_rate),
            false => "–".to_owned(),
        });
        let one_store = forecast(&purchase.uncontended_limit(&site(1)), many, offered_rate);
        let one_product = forecast(&purchase.hot_key_limit(&site(1)), one, offered_rate);
        [vec![one_store], clusters.into(), vec![one_product]].concat()
    });
    about_k6 + &rows
}

fn title(case: &Case) -> String {
    let place = PLACEMENTS[case.place];
    let servers = if place.servers == 1 { "server" } else { "servers" };
    let away = match place.is_remote {
        true => format!(", {} ms away", REMOTE_LATENCY.as_millis()),
        false => String::new(),
    };
    format!("{} {servers}{away}", place.servers)
}

/// A table with a row for each strategy.
fn table(columns: &[&str], all: &[Measured], row: impl Fn(&Measured) -> Vec<String>) -> String {
    let rows = all.iter().map(|it| [vec![format!("`{}`", it.row.name)], row(it)].concat());
    figures::table(&[&["strategy"], columns].concat(), rows)
}

/// The median, with minimum and maximum.
fn spread(rates: &[f64]) -> String {
    let [min, max] = [0.0, 1.0].map(|part| number(quantile(rates, part), 0));
    match rates.len() {
        0 | 1 => number(median(rates), 0),
        _ => format!("{} ({min} to {max})", number(median(rates), 0)),
    }
}

/// A forecast as a range, assuming the model's error in the measured cases. It is capped at the
/// offered load.
fn forecast(limit: &Limit, band: [f64; 2], offered_rate: f64) -> String {
    let range = band.map(|factor| limit.rate * factor);
    if !range.iter().all(|rate| rate.is_finite()) {
        return "–".to_owned();
    }
    let [min, max] = range.map(|rate| rough(rate.min(offered_rate)));
    format!("{min} to {max} ({})", limit.by)
}

/// Formats a number with two significant digits.
fn rough(number: f64) -> String {
    if number.is_finite() { summary::rough(number) } else { "–".to_owned() }
}

fn number(number: f64, digits: usize) -> String {
    if number.is_finite() { format!("{number:.digits$}") } else { "–".to_owned() }
}

#[cfg(test)]
mod tests {
    use locklab_shop::strategy::table::STRATEGIES;

    use super::*;

    #[test]
    fn tables_show_the_median_and_its_range() {
        let mut one = Measured::new(&STRATEGIES[0]);
        one.rates.iter_mut().for_each(|rates| rates.extend([1_000.0, 4_000.0, 3_000.0]));
        for (name, table) in &blocks(&[one], f64::NAN, 2)[1..4] {
            assert!(table.contains("| 3000 (1000 to 4000) |"), "{name}: {table}");
        }
    }

    #[test]
    fn a_forecast_is_as_vague_as_the_model_was() {
        let limit = |rate: f64| Limit { rate, by: "store".to_owned() };
        let band = [0.58, 1.22];
        assert_eq!(forecast(&limit(11_742.0), band, f64::NAN), "6800 to 14000 (store)");
        assert_eq!(forecast(&limit(27_210.0), band, 27_210.0), "16000 to 27000 (store)");
        assert_eq!(forecast(&limit(27_210.0), [f64::NAN; 2], 27_210.0), "–");
    }
}
