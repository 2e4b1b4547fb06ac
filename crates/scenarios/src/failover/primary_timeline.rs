//! Records which server was the primary when, as lanes of a timeline.

use std::io;

use nix::sys::signal::Signal;
use tokio::time;

use crate::STEP_TIMEOUT;
use locklab_embedded::Embedded;
use locklab_report::timeline::{Lane, Mark, Meaning, Shade, Span, Timeline};
use locklab_shop::measure::clock;

/// The marker for a killed server.
pub const KILLED: char = 'K';
/// The marker for a partitioned server.
pub const CUT_OFF: char = 'C';

/// A lane for each server.
pub struct PrimaryTimeline(Vec<Lane>);

impl PrimaryTimeline {
    /// Creates a lane per name, with `first` as the current primary.
    pub fn new(names: &[&str], first: usize) -> Self {
        let lane = |name: &&str| Lane::new(*name, Vec::new(), Vec::new());
        let mut roles = Self(names.iter().map(lane).collect());
        roles.begin(first);
        roles
    }

    /// Marks a server as primary from now on.
    pub fn begin(&mut self, server: usize) {
        // Open-ended for now.
        let span = Span { from_ns: clock::now_ns(), until_ns: u64::MAX, shade: Shade::Primary };
        self.0[server].spans.push(span);
    }

    /// Marks a server as no longer primary.
    pub fn end(&mut self, server: usize) {
        if let Some(span) = self.0[server].spans.last_mut() {
            span.until_ns = clock::now_ns().min(span.until_ns);
        }
    }

    /// Kills these servers at the same moment, and waits until they are gone.
    pub async fn kill(&mut self, servers: &[(usize, &Embedded)]) -> io::Result<()> {
        for (_, process) in servers {
            process.signal(Signal::SIGKILL)?;
        }
        for (server, process) in servers {
            time::timeout(STEP_TIMEOUT, process.ended()).await?;
            self.end(*server);
            self.mark(*server, KILLED);
        }
        Ok(())
    }

    /// Adds an event marker to a server's lane.
    pub fn mark(&mut self, server: usize, letter: char) {
        self.0[server].marks.push(Mark { at_ns: clock::now_ns(), letter });
    }

    /// Adds these lanes above those of the buyers.
    pub fn draw(mut self, mut timeline: Timeline) -> Timeline {
        let marks = self.0.iter().flat_map(|lane| &lane.marks).map(|mark| mark.at_ns);
        timeline.from_ns = marks.clone().fold(timeline.from_ns, u64::min);
        timeline.until_ns = marks.fold(timeline.until_ns, u64::max);
        // Clip the primaries' spans to the start of the timeline.
        for lane in &mut self.0 {
            lane.spans.retain(|span| span.until_ns > timeline.from_ns);
            for span in &mut lane.spans {
                span.from_ns = span.from_ns.max(timeline.from_ns);
            }
        }
        timeline.lanes.splice(0..0, self.0);
        timeline
            .legend
            .push((Shade::Primary, Meaning::event("primary", "{who} now accepts writes")));
        timeline.letters.extend([(KILLED, Meaning::KILLED), (CUT_OFF, Meaning::PARTITIONED)]);
        // The last primary's span is open-ended, and not every letter has a mark.
        timeline.cut(timeline.until_ns);
        timeline
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn concurrent_primaries_are_both_drawn() {
        let mut roles = PrimaryTimeline::new(&["redis 1", "redis 2", "redis 3"], 0);
        roles.mark(0, CUT_OFF);
        roles.begin(2);
        roles.end(0);
        let now = clock::now_ns();
        let timeline =
            roles.draw(Timeline { from_ns: now, until_ns: now + 9, ..Timeline::default() });
        let spans = |lane: usize| timeline.lanes[lane].spans.len();
        assert_eq!([spans(0), spans(1), spans(2)], [1, 0, 1]);
        let [first, .., last] = &timeline.lanes[..] else { panic!("{timeline}") };
        assert!(first.spans[0].until_ns >= last.spans[0].from_ns, "{timeline}");
        assert_eq!(last.spans[0].until_ns, timeline.until_ns);
        assert_eq!(timeline.letters, [(CUT_OFF, Meaning::PARTITIONED)]);
    }
}
