//! The answer of `--stock`: which strategy sells out first, and whether the early buyers win.

use std::cmp::Ordering;

use super::{
    axis::Axis,
    capacity::SENTENCES_MAX,
    ranking::Series,
    review,
    sweep_point::Point,
    wording::{UNKNOWN, format_number, listed, percent},
};
use locklab_lab_report::{SellOut, chart};
use locklab_report::{
    Picture, Table, counted,
    picture::Curves,
    summary::{Summary, short},
};

/// A single run has no range, so a rival ties unless it took this many times as long.
const SINGLE_RUN_LEAD: f64 = 1.25;

/// A series with its heaviest load, by which it is ranked.
struct Entry<'a> {
    series: &'a Series,
    point: &'a Point,
    /// The seconds until it sold out, if it did in every run, and missed no sale.
    time: Option<Summary>,
}

impl Entry<'_> {
    fn can_win(&self) -> bool {
        let Self { series, point, time } = self;
        series.is_ranked
            && series.warning.is_none()
            && time.is_some()
            && !point.turns_clients_away()
    }
}

/// All series, the best first.
pub struct Sale<'a> {
    entries: Vec<Entry<'a>>,
    /// Whether the times are those of the hottest product, because no strategy sold out the others.
    is_of_hottest: bool,
}

impl<'a> Sale<'a> {
    pub fn new(all: &'a [Series]) -> Self {
        let ranked = |is_of_hottest| {
            let entry = |series: &'a Series| {
                let point = series.points.last()?;
                let is_complete = point.sell_outs.iter().all(|it| it.missed == 0);
                Some(Entry {
                    series,
                    point,
                    time: seconds(point, is_of_hottest).filter(|_| is_complete),
                })
            };
            let key = |it: &Entry<'_>| {
                let seconds = it.time.map_or(f64::INFINITY, |it| it.median);
                (
                    it.series.warning.is_some(),
                    !it.can_win(),
                    seconds,
                    median(it.point, |it| it.unsold as f64),
                )
            };
            let mut entries = Vec::from_iter(all.iter().filter_map(entry));
            entries
                .sort_by(|one, other| key(one).partial_cmp(&key(other)).unwrap_or(Ordering::Equal));
            Self { entries, is_of_hottest }
        };
        let has_winner = |sale: &Self| sale.entries.iter().any(Entry::can_win);
        [false, true].map(ranked).into_iter().find(has_winner).unwrap_or_else(|| ranked(false))
    }

    pub fn answer(&self, axis: Axis) -> Vec<String> {
        let Some((first, rivals)) = self.entries.split_first() else { return Vec::new() };
        let best = first.time.filter(|_| first.can_win());
        let is_tied = |rival: &&Entry<'_>| {
            let is_close = best.zip(rival.time).is_some_and(|(best, time)| {
                time.min <= best.max * if best.count == 1 { SINGLE_RUN_LEAD } else { 1.0 }
            });
            is_close && rival.can_win()
                || rival.series.warning.is_none() && rival.point.own_limit().is_some()
        };
        let tied = Vec::from_iter(rivals.iter().filter(is_tied).map(|it| it.series.name()));
        let mut sentences = Vec::from_iter((!rivals.is_empty()).then(|| match best {
            None => "No winner.".to_owned(),
            Some(_) if tied.is_empty() => format!("Winner: {}.", first.series.name()),
            Some(_) => format!(
                "No clear winner between {}.",
                listed([vec![first.series.name()], tied].concat())
            ),
        }));
        sentences.extend(self.entries.iter().take(SENTENCES_MAX).map(|it| self.sentence(it)));
        if first.series.points.len() > 1 {
            sentences.push(format!("This is the result with {}.", axis.words(&first.point.load)));
        }
        let lacks_buyers = |it: &SellOut| it.sold_out_after_ms.is_nan() && it.missed == 0;
        if first.point.sell_outs.iter().any(lacks_buyers) {
            sentences.push(
                "A run had too few buyers for the whole stock. Raise --duration, or lower --stock."
                    .to_owned(),
            );
        }
        sentences
            .extend(best.filter(|_| !rivals.is_empty()).map(|_| review::demands(first.series)));
        sentences
    }

    fn sentence(&self, Entry { series, point, time }: &Entry<'_>) -> String {
        let name = series.name();
        let mut text = match time {
            Some(time) => {
                let what = if self.is_of_hottest { " the hottest product" } else { "" };
                let losers = match median(point, |it| it.early_losers) {
                    0.0 => "every early buyer won".to_owned(),
                    share => format!("{} of the early buyers lost", percent(share)),
                };
                format!("{name} sold out{what} after {} s, and {losers}", short(time.median))
            }
            None => {
                let unsold = point.sell_outs.iter().map(|it| it.unsold).max().unwrap_or_default();
                format!("{name} left {} unsold", counted(unsold as u64, "unit", "units"))
            }
        };
        if point.turns_clients_away() {
            text += &format!(", but {}", point.failure_words());
        }
        text + &point.own_limit().map(|it| format!(". It was {it}")).unwrap_or_default() + "."
    }

    pub fn table(&self, axis: Axis) -> Table {
        let points = || {
            self.entries
                .iter()
                .flat_map(|it| it.series.points.iter().map(|point| (it.series, point)))
        };
        let has_values = axis.is_setting() || points().count() > self.entries.len();
        let keys = 2 + usize::from(has_values);
        let has_hottest = points().any(|(_, it)| it.load.hottest().is_some());
        let row = |(series, point): (&Series, &Point)| {
            let time = |is_of_hottest| {
                seconds(point, is_of_hottest).map_or_else(|| UNKNOWN.to_owned(), |it| it.words(""))
            };
            let figures = [
                time(false),
                percent(median(point, |it| it.early_losers)),
                format_number(median(point, |it| it.sold_out_p99_ms)),
                median(point, |it| it.unsold as f64).to_string(),
            ];
            let cells = series.keys(axis, point).into_iter().take(keys).chain(figures);
            cells.chain(has_hottest.then(|| time(true))).collect()
        };
        let columns = Series::key_columns(axis).into_iter().take(keys).chain([
            ("sold-out-after-s", "sold out after, s"),
            ("early-losers", "early losers"),
            ("sold-out-p99-ms", "\"sold out\" p99 ms"),
            ("unsold", "unsold"),
        ]);
        let columns = Vec::from_iter(
            columns
                .chain(has_hottest.then_some(("hottest-sold-out-after-s", "hottest sold out, s"))),
        );
        let title = "The sale. Early losers got nothing, although they came in time for a unit";
        Table::new("sale", title, &columns, points().map(row).collect()).with_keys(keys)
    }

    pub fn chart(&self) -> Picture {
        let curve = |Entry { series, point, .. }: &Entry<'_>| {
            let points = point.sell_outs.iter().take(1).flat_map(|it| &it.curve);
            chart::curve(&series.label(), points.map(|(ms, units)| (ms / 1e3, *units)).collect())
        };
        Picture::Lines(Curves {
            title: "Units sold over time (first run)".to_owned(),
            x: "seconds since the sale began",
            in_ratios: false,
            y: "units sold",
            lines: self.entries.iter().map(curve).collect(),
        })
    }
}

/// How long the runs took to sell out. `None` unless all did.
fn seconds(point: &Point, is_of_hottest: bool) -> Option<Summary> {
    let ms = |it: &SellOut| {
        if is_of_hottest { it.hottest_sold_out_after_ms } else { it.sold_out_after_ms }
    };
    let times = Vec::from_iter(point.sell_outs.iter().map(|it| ms(it) / 1e3));
    Summary::of(&times).filter(|it| it.count == times.len())
}

fn median(point: &Point, of: fn(&SellOut) -> f64) -> f64 {
    Summary::of(&Vec::from_iter(point.sell_outs.iter().map(of))).map_or(f64::NAN, |it| it.median)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::compare::ranking::tests as example;

    /// Runs that sold out after these times, and missed this many sales.
    fn series(name: &'static str, times_ms: &[f64], missed: i64) -> Series {
        let run = |ms: &f64| SellOut {
            sold_out_after_ms: *ms,
            unsold: missed,
            missed,
            ..SellOut::default()
        };
        let point = example::point(Some(500.0), &[1.0], &[1.0]);
        example::series(
            name,
            vec![Point { sell_outs: times_ms.iter().map(run).collect(), ..point }],
        )
    }

    #[test]
    fn the_first_to_sell_out_wins_unless_it_is_unsafe_fails_or_leaves_stock() {
        let verdict = |rival| {
            Sale::new(&[rival, series("safe", &[900.0, 1e3], 0)]).answer(Axis::Rate).remove(0)
        };
        let fast = || series("atomic", &[100.0, 110.0], 0);
        assert_eq!(verdict(fast()), "Winner: `atomic`.");
        assert_eq!(
            verdict(series("atomic", &[800.0, 910.0], 0)),
            "No clear winner between `atomic` and `safe`."
        );
        let mut failing = fast();
        failing.points[0].turned_away = 0.5;
        let oversold = Series { warning: Some("oversold"), ..fast() };
        for loser in [
            failing,
            oversold,
            series("atomic", &[100.0, f64::NAN], 0),
            series("atomic", &[100.0, 110.0], 1),
        ] {
            assert_eq!(verdict(loser), "Winner: `safe`.");
        }
    }
}
