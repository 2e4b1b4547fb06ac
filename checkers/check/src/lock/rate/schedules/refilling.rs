//! Tests a rate limiter for a race just after a full window.
//!
//! At that moment, a sliding window admits one call, and a fixed window admits the whole limit. So
//! no single bound can detect the race, and the test compares the limiter with itself:
//!
//! 1. Use up the limit, wait for the window to pass, and send interleaved calls.
//! 2. Repeat that on a new limiter, but send the calls one at a time.
//! 3. Fail if the limiter admitted more of the interleaved calls.

use std::{ops::Range, time::Duration};

use locklab_report::counted;
use tokio::time::{self, Instant};

use super::{Mistake, Observation, Point, Run, avoid_window_boundary};
use crate::engine::inconclusive::Fallible;

/// The delay before the interleaved calls, in windows.
const REFILL_WINDOWS: f64 = 1.02;
const TOO_LATE: &str = "the workers started too slowly to test a race just after a full window";

impl Run<'_> {
    /// Runs the test, with the calls interleaved at `point`.
    pub(super) async fn refilling(&mut self, point: Point) -> Fallible<Observation> {
        let Some(filled) = self.fill_window().await? else { return Ok(Observation::default()) };
        let start = filled.start + self.windows(REFILL_WINDOWS);
        let interleaved = self.count_admissions(start, point.commands).await?;
        let delay = filled.start.elapsed();
        // A limiter that delays calls admits them all in the end.
        if interleaved <= 1 || self.has_delayed_calls() {
            return Ok(Observation::default());
        }

        let Some(serial) =
            self.count_serial_admissions(delay).await?.filter(|serial| *serial < interleaved)
        else {
            return Ok(Observation::default());
        };
        let mistake = Mistake {
            is_blocked: false,
            detail: format!(
                "just after a full window, it admitted {} that interleaved, but only {serial} one at a time",
                counted(interleaved as u64, "call", "calls")
            ),
            fix: format!("Run {} in one Lua script, and decide by its reply.", self.commands()),
            workers: self.calls.case.histories(),
        };
        Ok(Observation { mistake: Some(mistake), ..Observation::default() })
    }

    /// Counts the serial calls that a new limiter admits, `delay` after its window was filled.
    async fn count_serial_admissions(&self, delay: Duration) -> Fallible<Option<usize>> {
        let mut control =
            Run::start(self.calls.case.context, self.limiter, self.is_repeated).await?;
        let admitted = match control.fill_window().await? {
            Some(filled) => {
                let admitted = control.count_admissions(filled.end + delay, 0).await?;
                // By then, a sliding counter has room for most of the calls even one at a time.
                if filled.start.elapsed() >= self.windows(1.5) {
                    self.note_gap(TOO_LATE);
                }
                Some(admitted)
            }
            None => None,
        };
        control.calls.case.recycle().await;
        Ok(admitted)
    }

    /// Uses up the limit at the start of an aligned window. `None` if that takes the whole window.
    async fn fill_window(&mut self) -> Fallible<Option<Range<Instant>>> {
        avoid_window_boundary(self.rate.window, self.rate.window).await;
        let start = Instant::now();
        self.calls.burst(self.limit(), start).await?;
        if start.elapsed() >= self.windows(0.9) {
            self.note_gap(TOO_LATE);
            return Ok(None);
        }
        Ok(Some(start..Instant::now()))
    }

    /// Sends as many calls as the limit allows, and counts the admitted ones. Each call pauses
    /// after `commands` Redis commands, until all have got that far.
    async fn count_admissions(&mut self, start: Instant, commands: usize) -> Fallible<usize> {
        time::sleep_until(start).await;
        let calls = self.calls.line_up(self.limit()).await?;
        for call in &calls {
            self.calls.advance(call, commands).await?;
        }
        self.calls.run_in_order(&calls).await?;
        self.calls.finish(&calls).await?;
        Ok(calls.iter().filter(|call| call.admitted().is_some()).count())
    }
}
