//! Parses the Grafana dashboards: panels, variables, annotations and queries.

use std::{collections::BTreeMap, time::Duration};

use parking_lot::Mutex;
use promql_parser::parser::{self, Expr, VectorSelector};
use serde_json::Value;

use crate::support::repository::files;

/// The shortest scrape interval; `prometheus.yml` says why.
pub const SCRAPE: Duration = Duration::from_secs(1);

/// One point per second of the default time range, 15 minutes.
const POINTS: u64 = 900;

/// One file of `grafana/dashboards`.
pub struct Dashboard {
    /// Its name there.
    pub file: String,
    pub json: Value,
}

impl Dashboard {
    /// Every dashboard, by name.
    pub fn all() -> Vec<Self> {
        let read = |(path, text): (String, String)| Self {
            file: path.rsplit('/').next().unwrap().to_owned(),
            json: serde_json::from_str(&text).unwrap_or_else(|error| panic!("{path}: {error}")),
        };
        let mut all: Vec<_> = files("grafana/dashboards", "json").into_iter().map(read).collect();
        all.sort_by(|one, other| one.file.cmp(&other.file));
        all
    }

    /// Every panel and row, those inside of rows included.
    pub fn panels(&self) -> Vec<&Value> {
        let outer = list(&self.json["panels"]);
        outer.iter().flat_map(|panel| [panel].into_iter().chain(list(&panel["panels"]))).collect()
    }

    pub fn variables(&self) -> &[Value] {
        list(&self.json["templating"]["list"])
    }

    /// Annotations that query Prometheus.
    pub fn annotations(&self) -> impl Iterator<Item = &Value> {
        let all = list(&self.json["annotations"]["list"]).iter();
        all.filter(|annotation| annotation["builtIn"] != 1)
    }

    /// Every query: of panels, of annotations, and what the variables select.
    pub fn queries(&self) -> Vec<Query> {
        let mut queries = Vec::new();
        for panel in self.panels() {
            for target in list(&panel["targets"]) {
                let at = format!("{} ({})", text(panel, "title"), text(target, "refId"));
                let points = panel["maxDataPoints"].as_u64().unwrap_or(POINTS);
                queries.push(Query { points, ..Query::new(self, &at, target) });
            }
        }
        for annotation in self.annotations() {
            let at = format!("annotation {}", text(annotation, "name"));
            queries.push(Query::new(self, &at, annotation));
        }
        for variable in self.variables().iter().filter(|variable| variable["type"] == "query") {
            let (selector, label) = selected(variable).expect("label_values(…, …)");
            queries.push(Query {
                at: format!("{}: variable {}", self.file, text(variable, "name")),
                expr: format!("count by ({label}) ({selector})"),
                labels: vec![label.to_owned()],
                instant: false,
                scrape: SCRAPE,
                points: 1,
            });
        }
        queries
    }
}

/// The selector and the label in `label_values(selector, label)` of a variable.
fn selected(variable: &Value) -> Option<(&str, &str)> {
    let query = variable["query"]["query"].as_str()?;
    let arguments = query.strip_circumfix("label_values(", ')')?;
    arguments.rsplit_once(", ")
}

/// A query and its location.
pub struct Query {
    pub at: String,
    /// With Grafana's variables in it.
    pub expr: String,
    /// What its legend names: each series has to have them.
    pub labels: Vec<String>,
    /// Whether it is an instant query.
    pub instant: bool,
    /// How often its series get a sample.
    pub scrape: Duration,
    /// The most steps at which Grafana evaluates it, unless it is an instant query.
    pub points: u64,
}

impl Query {
    fn new(dashboard: &Dashboard, at: &str, query: &Value) -> Self {
        let scrape = query["interval"].as_str().map_or(SCRAPE, |interval| {
            Duration::from_secs(interval.trim_end_matches('s').parse().expect("seconds"))
        });
        let labels = text(query, "legendFormat").split("{{").skip(1);
        Self {
            at: format!("{}: {at}", dashboard.file),
            expr: text(query, "expr").to_owned(),
            labels: labels.map(|it| it.split("}}").next().unwrap().to_owned()).collect(),
            instant: query["instant"] == true,
            scrape,
            points: POINTS,
        }
    }
}

/// Parses a query, with arbitrary durations in place of Grafana's variables.
pub fn parse(expr: &str) -> Result<Expr, String> {
    // Several tests read every query, and the parser compiles its patterns on each call.
    static PARSED: Mutex<BTreeMap<String, Result<Expr, String>>> = Mutex::new(BTreeMap::new());
    let parse = || parser::parse(&with_durations(expr, SCRAPE, SCRAPE));
    PARSED.lock().entry(expr.to_owned()).or_insert_with(parse).clone()
}

/// A query with these in the place of Grafana's `$__rate_interval` and `$__range`.
pub fn with_durations(expr: &str, rate_interval: Duration, range: Duration) -> String {
    expr.replace("$__rate_interval_ms", &rate_interval.as_millis().to_string())
        .replace("$__rate_interval", &format!("{}s", rate_interval.as_secs()))
        .replace("$__range_s", &range.as_secs().to_string())
        .replace("$__range", &format!("{}s", range.as_secs()))
        .replace("$__interval", &format!("{}s", rate_interval.as_secs()))
}

/// Every selector of a query.
pub fn selectors(expr: &Expr) -> Vec<&VectorSelector> {
    match expr {
        Expr::VectorSelector(selector) => vec![selector],
        Expr::MatrixSelector(inner) => vec![&inner.vs],
        Expr::Call(call) => call.args.args.iter().flat_map(|it| selectors(it)).collect(),
        Expr::Aggregate(inner) => {
            [&inner.expr].into_iter().chain(&inner.param).flat_map(|it| selectors(it)).collect()
        }
        Expr::Binary(inner) => [selectors(&inner.lhs), selectors(&inner.rhs)].concat(),
        Expr::Unary(inner) => selectors(&inner.expr),
        Expr::Paren(inner) => selectors(&inner.expr),
        Expr::Subquery(inner) => selectors(&inner.expr),
        Expr::NumberLiteral(_) | Expr::StringLiteral(_) | Expr::Extension(_) => Vec::new(),
    }
}

pub fn metric_of(selector: &VectorSelector) -> &str {
    selector.name.as_deref().expect("a selector names its metric")
}

/// A list of JSON; what is not there is empty.
pub fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// A member that is text; what is not there is empty.
pub fn text<'a>(value: &'a Value, name: &str) -> &'a str {
    value[name].as_str().unwrap_or_default()
}
