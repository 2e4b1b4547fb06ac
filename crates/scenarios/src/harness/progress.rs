//! Progress reporting: a spinner or bar on a terminal, otherwise plain lines on standard error.

use std::{
    collections::BTreeSet,
    io::{self, Write},
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
};

use indicatif::{ProgressBar, ProgressStyle};
use parking_lot::Mutex;
use tokio::time::{self, Duration};
use tokio_util::task::AbortOnDropHandle;

use locklab_cli::wants_ascii;
use locklab_shop::{product::Product, strategy::StrategyId};

/// How often the spinner moves.
const TICK_INTERVAL: Duration = Duration::from_millis(120);
/// The minimum time between two lines if there is no terminal.
const LINE_INTERVAL: Duration = Duration::from_secs(2);
/// What the line shows, without colours. The end of a long message is cut off: a second line would
/// not be cleared everywhere.
const SPINNER: &str = "{spinner} {elapsed} {wide_msg}";
const BAR: &str = "{bar:24} {pos}/{len} {eta} left: {wide_msg}";

/// Whether `--quiet` is set. Global, like standard error.
static IS_QUIET: AtomicBool = AtomicBool::new(false);
/// The lines printed so far. Global, because nested steps each have their own [`Progress`].
static PRINTED: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());

/// Turns off all progress output of this process.
pub fn silence() {
    IS_QUIET.store(true, Ordering::Relaxed);
}

/// Prints a line to standard error, unless `--quiet` is set.
pub fn announce(message: &str) {
    if !IS_QUIET.load(Ordering::Relaxed) {
        // A write error only means that the reader has gone.
        writeln!(io::stderr(), "locklab: {message}").ok();
    }
}

/// A scenario's current step, for the web page of a race.
#[derive(Debug, Clone, Default)]
pub struct CurrentStep {
    /// A description of the step.
    pub what: String,
    /// The strategy and the product for which buyers race now.
    pub on_sale: Option<(StrategyId, Product)>,
}

/// Where a scenario publishes its current step.
pub type ProgressHandle = Arc<Mutex<CurrentStep>>;

/// Shows the current step until it is dropped. Messages read like "Starting PostgreSQL".
pub struct Progress {
    bar: ProgressBar,
    shared: Option<ProgressHandle>,
    _lines: Option<AbortOnDropHandle<()>>,
}

impl Progress {
    /// Progress of something that takes an unknown time.
    pub fn spinner(message: impl Into<String>) -> Self {
        Self::show(ProgressBar::new_spinner(), SPINNER, message)
    }

    /// Progress of `len` steps; [`Self::tick`] counts them.
    pub fn bar(len: u64, message: impl Into<String>) -> Self {
        Self::show(ProgressBar::new(len), BAR, message)
    }

    /// Progress that is published to a race's web page instead of a terminal.
    pub fn shared(progress_handle: ProgressHandle) -> Self {
        Self { bar: ProgressBar::hidden(), shared: Some(progress_handle), _lines: None }
    }

    fn show(bar: ProgressBar, template: &str, message: impl Into<String>) -> Self {
        if IS_QUIET.load(Ordering::Relaxed) {
            return Self { bar: ProgressBar::hidden(), shared: None, _lines: None };
        }
        // If the template is not valid, the default is shown.
        if let Ok(style) = ProgressStyle::with_template(template) {
            bar.set_style(style);
        }
        bar.set_message(message.into());
        if !bar.is_hidden() {
            bar.enable_steady_tick(TICK_INTERVAL);
            return Self { bar, shared: None, _lines: None };
        }
        let lines = AbortOnDropHandle::new(tokio::spawn(print(bar.clone())));
        Self { bar, shared: None, _lines: Some(lines) }
    }

    /// Changes the message.
    pub fn set_message(&self, message: impl Into<String>) {
        match &self.shared {
            Some(progress_handle) => progress_handle.lock().what = message.into(),
            None => self.bar.set_message(message.into()),
        }
    }

    /// Hides the spinner while `print` runs.
    pub fn suspend(&self, print: impl FnOnce()) {
        self.bar.suspend(print);
    }

    /// Counts one more step as done.
    pub fn tick(&self) {
        self.bar.inc(1);
    }
}

/// Prints the current step to standard error every [`LINE_INTERVAL`], unless it was printed before.
async fn print(bar: ProgressBar) {
    let ellipsis = if wants_ascii() { "..." } else { "…" };
    loop {
        time::sleep(LINE_INTERVAL).await;
        let step = bar.length().map(|all| format!("[{}/{all}] ", all.min(bar.position() + 1)));
        let line = format!("locklab: {}{}{ellipsis}", step.unwrap_or_default(), bar.message());
        if PRINTED.lock().insert(line.clone()) {
            // A write error only means that the reader has gone.
            writeln!(io::stderr(), "{line}").ok();
        }
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        self.bar.finish_and_clear();
    }
}
