//! Puts the gaps and the excuses of pairs into words.

use std::collections::{BTreeMap, BTreeSet};

use locklab_report::counted;

use crate::{
    app::{
        judge::{
            gap::{Gap, Gaps},
            tolerances::Excuse,
        },
        report::content::Tally,
        results::{
            check_result::CheckResult, pair_result::PairResult, recording_summary::RecordingSummary,
        },
    },
    engine::text::list,
};

/// The gaps of these pairs, by kind.
pub(super) fn gaps(check: &CheckResult<'_>, pairs: &[&PairResult<'_>]) -> Vec<Tally<Gap>> {
    let mut gaps = Gaps::new();
    for (gap, subjects) in pairs.iter().flat_map(|pair| pair.gaps(&check.testbed)) {
        gaps.entry(gap).or_default().extend(subjects);
    }
    let tally = |(gap, subjects): (Gap, BTreeSet<String>)| {
        let missing = pairs.iter().flat_map(|pair| pair.missing_schedules());
        let schedules: usize =
            missing.filter(|(kind, _)| *kind == gap).map(|(_, count)| count).sum();
        let count = schedules.max(subjects.len()).max(1);
        Tally { id: gap, count, text: describe(gap, count, Vec::from_iter(subjects), pairs) }
    };
    gaps.into_iter().map(tally).collect()
}

/// The gaps of a recording, which belong to no pair.
pub(super) fn gaps_of_recording(recording: &RecordingSummary) -> Vec<Tally<Gap>> {
    let requests =
        recording.left_out.iter().map(|left_out| left_out.request.clone()).collect::<BTreeSet<_>>();
    let expired = recording.expired.iter().map(|name| format!("{name} stopped working"));
    let unraced = recording.unraced_gaps();
    let gaps = [
        (Gap::UnracedPair, unraced.len(), unraced),
        (Gap::UnreliableBaseline, expired.len(), expired.collect()),
        (Gap::RequestLeftOut, requests.len(), requests),
        (Gap::PairLeftOut, recording.unreached_pairs, BTreeSet::new()),
        (
            Gap::BackgroundWork,
            recording.background_tables.len(),
            recording.background_tables.clone(),
        ),
    ];
    let tally = |(id, count, subjects)| Tally {
        id,
        count,
        text: describe(id, count, Vec::from_iter(subjects), &[]),
    };
    gaps.into_iter().filter(|(_, count, _)| *count > 0).map(tally).collect()
}

/// A clause that can follow "but".
fn describe(gap: Gap, count: usize, subjects: Vec<String>, pairs: &[&PairResult<'_>]) -> String {
    let pauses = counted(count as u64, "schedule with one pause", "schedules with one pause");
    let faults = counted(count as u64, "fault", "faults");
    let first = subjects.first().cloned().unwrap_or_default();
    let subjects = list(subjects);
    match gap {
        Gap::PauseLeftOut => format!("{} left out {pauses}", limit(pairs)),
        Gap::PauseMissed => format!("in {pauses}, the pause was never reached"),
        Gap::FaultLeftOut => format!("{} left out {faults}", limit(pairs)),
        Gap::FaultMissed => format!("{faults} could not be injected, or got no response"),
        Gap::Procedure => format!("no pause is possible inside `{first}`"),
        Gap::OverlappingJobs => format!("one worker ran two jobs at once, at `{first}`"),
        Gap::RequestLeftOut => format!("Locklab could not check {subjects}"),
        Gap::PairLeftOut => format!(
            "the check did not reach {}",
            counted(count as u64, "pair of different requests", "pairs of different requests")
        ),
        Gap::UnracedPair => {
            format!("{subjects} never raced, although both change the same data (add --lockstep)")
        }
        Gap::BackgroundWork => {
            format!("work in the background writes {subjects}, which is not compared")
        }
        Gap::DelayedJob => format!("a delayed job in {subjects} never ran"),
        Gap::BackgroundStatement => format!(
            "a statement on {subjects} was never paused, because the idle application repeats it"
        ),
        Gap::UncomparedValue => format!("Locklab could not compare {subjects}"),
        Gap::StaleWrite => {
            format!("the operations interleaved, and a wrong value in {subjects} would not show")
        }
        Gap::UncomparedEffect => format!(
            "a schedule differs from every serial run in {subjects}, whose effect is not compared"
        ),
        Gap::LoggedError => format!(
            "in a schedule, the {} printed a stack trace that appears in no serial run",
            subjects.replace(", ", " and the ")
        ),
        Gap::WriteAfterResponse => format!(
            "the response comes before the first write, `{first}`, so the client does not retry if that write fails"
        ),
        Gap::UnreliableBaseline => format!("the serial runs are not reliable: {first}"),
        Gap::UnexplainedRefusal => {
            format!("a refusal that occurs only under concurrency may hide a crash: {first}")
        }
        Gap::AmbiguousRows => "too many new rows look alike to compare their ids".to_owned(),
        Gap::LongReply => format!("the reply of {subjects} was too long to compare in full"),
        Gap::UnseenResponses => {
            "Locklab saw no response, so a 500 counts as a refusal (send requests to $APP_URL)"
                .to_owned()
        }
        Gap::UnclearSuccess
            if pairs.iter().any(|pair| pair.baseline.operations.project.recording.is_some()) =>
        {
            format!("a redirect to {subjects} may be a success or a refusal")
        }
        Gap::UnclearSuccess => format!(
            "a redirect to {subjects} may be a success or a refusal (tell them apart with the operation's key `success`)"
        ),
        Gap::IdleBuyer => format!("the operation never did its work with BUYER={subjects}"),
        Gap::KeyInUse => {
            format!("Stripe's 409 for an idempotency key in use was not tried at {subjects}")
        }
        Gap::LockWait => {
            format!("Locklab did not see what a client does when it gives up on `{first}`")
        }
        Gap::UnrepeatedWarning => format!("a warning ({subjects}) did not show again in a replay"),
    }
}

/// What has ended the search of these pairs early.
fn limit(pairs: &[&PairResult<'_>]) -> &'static str {
    let any = |test: fn(&PairResult<'_>) -> bool| pairs.iter().any(|pair| test(pair));
    if any(|pair| pair.progress.is_unfinished && !pair.progress.is_out_of_time) {
        "an interruption"
    } else if any(|pair| pair.progress.is_out_of_time) {
        "--time"
    } else if any(|pair| pair.progress.has_expired) {
        "an expired recording"
    } else if any(|pair| {
        pair.is_saturated() || pair.baseline.operations.is_retry && pair.failures().next().is_some()
    }) {
        "stopping after the findings"
    } else {
        "--budget"
    }
}

/// The excuses of these pairs, by kind.
pub(super) fn excuses(pairs: &[&PairResult<'_>]) -> Vec<Tally<Excuse>> {
    let mut counts: BTreeMap<Excuse, usize> = BTreeMap::new();
    for (excuse, count) in pairs.iter().flat_map(|pair| &pair.excuses) {
        *counts.entry(*excuse).or_default() += count;
    }
    let tally = |(excuse, count): (Excuse, usize)| Tally {
        id: excuse,
        count,
        text: format!("in {}, {}", counted(count as u64, "schedule", "schedules"), excuse.reason()),
    };
    counts.into_iter().map(tally).collect()
}
