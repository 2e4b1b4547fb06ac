//! The registry of races started from the web UI. One runs at a time, and the most recent are kept.
//! This module does not run them: a host receives each race's command line and returns its report.

pub mod example;
mod form_advice;
mod param_table;
pub mod params;
pub mod presets;
pub mod routes;

use std::{collections::VecDeque, sync::Arc};

use axum::body::Bytes;
use parking_lot::Mutex;
use tokio::{
    sync::{mpsc, watch},
    task,
};
use tokio_util::sync::CancellationToken;

use self::{example::Example, params::RaceRequest, presets::Lesson};
use locklab_api::response::problem::Problem;
use locklab_lab_report::{LabReport, html};
use locklab_locks::token::OwnerToken;
use locklab_report::provenance;
use locklab_scenarios::ProgressHandle;

/// How many races are kept.
pub const RACES_MAX: usize = 50;
/// The most bytes of reports that are kept, because reports of large races have megabytes.
const BYTES_MAX: usize = 64 << 20;
/// How many characters of a random token are the id of a race.
const ID_CHARS: usize = 10;

pub struct Races {
    /// The channel to the host that runs races, or why there is none.
    host: Mutex<Result<mpsc::Sender<Arc<Race>>, String>>,
    /// The last races, the newest first.
    recent: Mutex<VecDeque<Arc<Race>>>,
    example: Example,
}

impl Default for Races {
    fn default() -> Self {
        let reason = "this server cannot run races".to_owned();
        Self {
            host: Mutex::new(Err(reason)),
            recent: Mutex::default(),
            example: Example::default(),
        }
    }
}

impl Races {
    /// Registers the caller as the host, which must run the races that it receives.
    pub fn attend(&self) -> mpsc::Receiver<Arc<Race>> {
        let (sender, receiver) = mpsc::channel(1);
        *self.host.lock() = Ok(sender);
        receiver
    }

    pub fn refuse(&self, reason: String) {
        *self.host.lock() = Err(reason);
    }

    /// Why there can be no races here. `None`: there can be races.
    pub fn reason_against(&self) -> Option<String> {
        self.host.lock().as_ref().err().cloned()
    }

    /// Starts a race.
    ///
    /// # Errors
    /// Another race is under way, or there can be no races here.
    fn start(&self, request: RaceRequest) -> Result<Arc<Race>, Problem> {
        let host = self.host.lock().clone().map_err(Problem::refused)?;
        let mut recent = self.recent.lock();
        if let Some(race) = recent.front().filter(|race| race.ended().is_none()) {
            let detail =
                format!("the race at /races/{} is still running. Retry when it ends", race.id);
            return Err(Problem::race_under_way(detail));
        }
        let race = Arc::new(Race::new(request));
        host.try_send(Arc::clone(&race))
            .map_err(|_| Problem::draining("the server is shutting down"))?;
        recent.push_front(Arc::clone(&race));
        recent.truncate(RACES_MAX);
        let mut bytes = 0;
        recent.retain(|race| {
            bytes += race.ended().map_or(0, |ended| ended.bytes());
            bytes <= BYTES_MAX
        });
        Ok(race)
    }

    pub(crate) fn example(&self) -> &Example {
        &self.example
    }

    pub fn all(&self) -> Vec<Arc<Race>> {
        self.recent.lock().iter().cloned().collect()
    }

    fn find(&self, id: &str) -> Result<Arc<Race>, Problem> {
        let race = self.recent.lock().iter().find(|race| race.id == id).cloned();
        race.ok_or_else(|| {
            Problem::unknown_race(format!(
                "race not found. The server keeps only the last {RACES_MAX} races, and loses them \
                 when it restarts"
            ))
        })
    }
}

/// A running or finished race.
pub struct Race {
    pub id: String,
    pub wanted: RaceRequest,
    /// When the race was asked for, in the format of RFC 3339.
    pub began: String,
    /// The command lines that run this race, without the name of the program.
    pub commands: Vec<Vec<String>>,
    pub watched: ProgressHandle,
    /// Stops the race. Its finished runs keep their results.
    pub cancel: CancellationToken,
    shown: watch::Sender<RaceState>,
}

#[derive(Default)]
struct RaceState {
    /// The progress of the race, as HTML.
    drawn: String,
    ended: Option<Arc<RaceResult>>,
}

impl Race {
    fn new(request: RaceRequest) -> Self {
        Self {
            id: OwnerToken::random().as_str()[..ID_CHARS].to_owned(),
            commands: request.commands(),
            wanted: request,
            began: provenance::now(),
            watched: ProgressHandle::default(),
            cancel: CancellationToken::new(),
            shown: watch::Sender::default(),
        }
    }

    /// The commands, as one for a shell. `separator` is the white space after each `&&`.
    pub fn shell_command(&self, separator: &str) -> String {
        let commands = self.commands.iter().map(|args| format!("locklab {}", args.join(" ")));
        commands.collect::<Vec<_>>().join(&format!(" &&{separator}"))
    }

    fn set_progress(&self, drawn: String) {
        self.shown.send_if_modified(|shown| {
            let is_new = shown.drawn != drawn;
            shown.drawn = drawn;
            is_new
        });
    }

    pub fn drawn(&self) -> String {
        self.shown.borrow().drawn.clone()
    }

    /// What the race found, or why it found nothing. `None`: the race is under way.
    pub fn ended(&self) -> Option<Arc<RaceResult>> {
        self.shown.borrow().ended.clone()
    }

    pub async fn end(&self, report: Result<LabReport, String>) {
        // A report can have pictures and megabytes of records. Writing it must not delay purchases.
        let lesson = self.wanted.lesson;
        let files = task::spawn_blocking(move || RaceResult::new(report, lesson)).await;
        let ended = files.unwrap_or_else(|error| RaceResult::failed(error.to_string()));
        self.shown.send_modify(|shown| shown.ended = Some(Arc::new(ended)));
    }
}

pub struct RaceResult {
    /// The verdicts and timelines as HTML, for the page of the race.
    pub shown: String,
    /// The numbers and evidence as HTML.
    pub details: String,
    /// What each lock did, in sentences for screen readers.
    pub told: String,
    pub report: Result<ReportFiles, String>,
}

/// A report in the formats of the command line.
pub struct ReportFiles {
    /// The page that `--html` writes.
    pub page: Bytes,
    /// The JSON that `--json` prints.
    pub json: Bytes,
}

impl RaceResult {
    /// Writes the report in all formats. An error says why there is no report.
    fn new(report: Result<LabReport, String>, lesson: Lesson) -> Self {
        let report = report.map_err(|reason| form_advice::restate(&reason, lesson));
        let files = report.and_then(|mut results| {
            let json = serde_json::to_vec_pretty(&results).map_err(|error| error.to_string())?;
            let files = ReportFiles { page: html::page(&results).into(), json: json.into() };
            // The files keep the flags, because they show the command line.
            for check in results.report.parts.iter_mut().flat_map(|part| &mut part.checks) {
                check.seen = form_advice::restate(&check.seen, lesson);
            }
            let told = format!("The race has ended.{}", html::race_verdicts(&results));
            let shown = html::race_summary(&results).into_string();
            let details = html::race_details(&results).into_string();
            Ok(Self { shown, details, told, report: Ok(files) })
        });
        files.unwrap_or_else(Self::failed)
    }

    pub fn failed(reason: String) -> Self {
        let shown = maud::html! {
            p.verdict.not-passed { strong { "This race has no result." } " " (reason) }
        };
        Self {
            shown: shown.into_string(),
            details: String::new(),
            told: "This race has no result.".to_owned(),
            report: Err(reason),
        }
    }

    pub fn bytes(&self) -> usize {
        let files = self.report.as_ref().map_or(0, |it| it.page.len() + it.json.len());
        self.shown.len() + self.details.len() + files
    }
}

#[cfg(test)]
mod tests {
    use super::{params::RaceParameters, *};
    use locklab_api::request::params::Fields;

    fn wanted() -> RaceRequest {
        let mut fields = Fields::query(None, RaceParameters::ALL).unwrap();
        RaceRequest::read(&mut fields).unwrap()
    }

    #[tokio::test]
    async fn races_are_bounded() {
        let races = Races::default();
        assert!(races.start(wanted()).is_err(), "no task carries it out");
        let mut receiver = races.attend();
        let mut last = String::new();
        for _ in 0..=RACES_MAX {
            let race = races.start(wanted()).unwrap();
            assert!(races.start(wanted()).is_err(), "there is one at a time");
            receiver.recv().await.unwrap().end(Err("it was none".to_owned())).await;
            last.clone_from(&race.id);
        }
        let all = races.all();
        assert_eq!((all.len(), &all[0].id), (RACES_MAX, &last));
    }
}
