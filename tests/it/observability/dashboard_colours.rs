//! Colours are the same on all dashboards and pages, and colour-blind readers can tell them apart.

use std::collections::{BTreeMap, BTreeSet};

use locklab_locks::wait::RetryPolicy;
use locklab_report::svg::colour_of;
use locklab_shop::{outcome::Outcome, strategy::table::STRATEGIES};
use serde_json::Value;
use strum::VariantArray;

use crate::support::dashboards::{Dashboard, list, text};

/// The strategies that are compared most often.
const PROMINENT: [&str; 3] = ["safe", "watchdog", "fenced"];
/// The distance in Oklab at which two colours are clearly different. About 0.02 is just noticeable.
const DISTINCT: f64 = 0.08;
/// The distance at which they have different names, such as blue and violet.
const DIFFERENT_HUE: f64 = 0.15;

/// Hex colours by series name.
type Palette = BTreeMap<String, String>;
type Matrix = [[f64; 3]; 3];

const NORMAL: Matrix = [[1.0, 0.0, 0.0], [0.0, 1.0, 0.0], [0.0, 0.0, 1.0]];
// Simulations in linear RGB, from Machado, Oliveira and Fernandes (2009), at severity 1.
const PROTANOPIA: Matrix = [
    [0.152_286, 1.052_583, -0.204_868],
    [0.114_503, 0.786_281, 0.099_216],
    [-0.003_882, -0.048_116, 1.051_998],
];
const DEUTERANOPIA: Matrix = [
    [0.367_322, 0.860_646, -0.227_968],
    [0.280_085, 0.672_501, 0.047_413],
    [-0.011_820, 0.042_940, 0.968_881],
];
// The two steps from linear RGB to Oklab.
const TO_CONES: Matrix = [
    [0.412_221, 0.536_333, 0.051_446],
    [0.211_903, 0.680_700, 0.107_397],
    [0.088_302, 0.281_719, 0.629_979],
];
const TO_OKLAB: Matrix = [
    [0.210_454, 0.793_618, -0.004_072],
    [1.977_998, -2.428_592, 0.450_594],
    [0.025_904, 0.782_772, -0.808_676],
];

/// The Oklab coordinates of `#rrggbb`, as seen with this vision.
fn perceived(colour: &str, vision: Matrix) -> [f64; 3] {
    let times = |matrix: Matrix, vector: [f64; 3]| {
        matrix.map(|row| row.iter().zip(vector).map(|(one, other)| one * other).sum::<f64>())
    };
    let linear = [1, 3, 5].map(|at| {
        let value = f64::from(u8::from_str_radix(&colour[at..at + 2], 16).expect(colour)) / 255.0;
        if value > 0.04045 { ((value + 0.055) / 1.055).powf(2.4) } else { value / 12.92 }
    });
    let seen = times(vision, linear).map(|it| it.clamp(0.0, 1.0));
    times(TO_OKLAB, times(TO_CONES, seen).map(f64::cbrt))
}

fn distance(one: &str, other: &str, vision: Matrix) -> f64 {
    let pairs = perceived(one, vision).into_iter().zip(perceived(other, vision));
    pairs.map(|(one, other)| (one - other).powi(2)).sum::<f64>().sqrt()
}

fn stand_apart(one: &str, other: &str) -> bool {
    distance(one, other, NORMAL) >= DIFFERENT_HUE
        && [PROTANOPIA, DEUTERANOPIA].iter().all(|it| distance(one, other, *it) >= DISTINCT)
}

/// The colours that a panel's overrides assign.
fn colours(panel: &Value) -> Palette {
    let mut colours = Palette::new();
    for change in list(&panel["fieldConfig"]["overrides"]) {
        // A pattern allows a suffix after the name, such as a quantile.
        let name = text(&change["matcher"], "options").trim_matches(['/', '^']);
        let name = name.trim_end_matches("( |$)");
        for property in list(&change["properties"]).iter().filter(|it| it["id"] == "color") {
            colours.insert(name.to_owned(), text(&property["value"], "fixedColor").to_owned());
        }
    }
    colours
}

/// The colours of these names, which must be the same in all selected panels.
fn palette(names: &[&str], is_selected: impl Fn(&Value, &Value) -> bool) -> Palette {
    let mut palettes = BTreeSet::new();
    for dashboard in Dashboard::all() {
        for panel in dashboard.panels().into_iter().filter(|it| is_selected(it, &it["targets"][0]))
        {
            let mut colours = colours(panel);
            colours.retain(|name, _| names.contains(&name.as_str()));
            assert_eq!(colours.len(), names.len(), "{}: {colours:?}", text(panel, "title"));
            palettes.insert(colours);
        }
    }
    assert_eq!(palettes.len(), 1, "{palettes:#?}");
    palettes.pop_first().unwrap()
}

fn strategies() -> Palette {
    let names: Vec<&str> = STRATEGIES.iter().map(|row| row.name).collect();
    palette(&names, |panel, target| {
        panel["type"] == "timeseries" && text(target, "legendFormat").starts_with("{{lock}}")
    })
}

fn outcomes() -> Palette {
    let names: Vec<&str> = Outcome::VARIANTS.iter().map(<&str>::from).collect();
    palette(&names, |_, target| {
        target["legendFormat"] == "{{outcome}}" && text(target, "expr").contains("_purchases_total")
    })
}

fn retry_policies() -> Palette {
    let names: Vec<&str> = RetryPolicy::VARIANTS.iter().map(|policy| policy.name()).collect();
    palette(&names, |_, target| target["legendFormat"] == "{{retry}}")
}

#[test]
fn dashboards_and_pages_share_strategy_colours() {
    let dashboards = strategies();
    for row in STRATEGIES {
        assert_eq!(dashboards[row.name], colour_of(row.id), "{}", row.name);
    }
}

#[test]
fn series_in_one_chart_have_distinct_colours() {
    for palette in [strategies(), outcomes(), retry_policies()] {
        for (name, colour) in &palette {
            for (other, its) in palette.iter().filter(|(other, _)| *other > name) {
                assert!(distance(colour, its, NORMAL) >= DISTINCT, "{name} and {other}");
            }
        }
    }
}

#[test]
fn key_colours_stand_apart_with_colour_blindness() {
    let (strategies, outcomes, policies) = (strategies(), outcomes(), retry_policies());
    for name in PROMINENT {
        let all = strategies.iter().chain(&outcomes).chain(&policies);
        for (other, colour) in all.filter(|(other, _)| *other != name) {
            assert!(stand_apart(&strategies[name], colour), "{name} and {other}");
        }
    }
    assert!(stand_apart(&outcomes["fenced"], &outcomes["sold"]));

    // The control: a red and a green that differ only for normal vision.
    let (red, green) = ("#e23532", "#209939");
    assert!(distance(red, green, NORMAL) >= DIFFERENT_HUE && !stand_apart(red, green));
}
