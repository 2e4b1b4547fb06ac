//! What a report says. `--json` prints it as it is.

pub(super) mod locks;

use std::collections::BTreeSet;

use locklab_report::counted;
use serde::Serialize;

use self::locks::LockContent;
use crate::{
    app::{
        diagnosis::{anomalies::Anomaly, source_files::SourceLine},
        judge::{
            comparison::record_diff::RecordDiff, gap::Gap, graph::DependencyKind, impact::Tier,
            tolerances::Excuse,
        },
        model::{
            step::StepIndex,
            verdict::{Severity, Verdict},
        },
        report::short_names::{self, ShortNames},
        results::recording_summary::{LeftOut, RecordingSummary, UnracedPair},
    },
    engine::{flags::shell_words, text::list},
};

const UNRACED: &str = "No recorded state is valid for both. If two users can send them at once, prepare \
    both requests before you send either. For requests of one route, --lockstep does that";

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, strum::Display)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub(super) enum Conclusion {
    Pass,
    Fail,
    Inconclusive,
    Skipped,
}

#[derive(Debug, Serialize)]
pub(super) struct Content {
    pub result: Conclusion,
    /// The first line.
    #[serde(skip)]
    pub headline: String,
    /// Why there is no verdict, or none on some pairs.
    pub reason: Option<String>,
    /// Failures, then warnings, then notes, each by tier. One for each cause.
    pub findings: Vec<FindingContent>,
    /// The findings that the user knows of.
    pub accepted: Vec<AcceptedContent>,
    /// The entries of the accepted file that a complete search has not found.
    pub outdated: Vec<OutdatedContent>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recording: Option<RecordingSummary>,
    pub pairs: Vec<PairContent>,
    pub locks: Vec<LockContent>,
    /// Of the pairs that have not failed.
    #[serde(flatten)]
    pub caveats: Caveats,
    #[serde(skip)]
    pub facts: Vec<Fact>,
}

#[derive(Debug, Serialize)]
pub(super) struct AcceptedContent {
    /// That of a verdict, or of a gap.
    pub id: String,
    pub operations: Option<[String; 2]>,
    pub title: String,
    /// The user's. `None` if this check has just accepted it.
    pub reason: Option<String>,
}

#[derive(Debug, Serialize)]
pub(super) struct OutdatedContent {
    pub line: usize,
    pub text: String,
}

impl Content {
    /// Whether it is a pass with neither a possible race nor a faulty lock.
    pub(super) fn is_clean_pass(&self) -> bool {
        self.result == Conclusion::Pass
            && self.findings.iter().all(|finding| finding.question.is_none())
            && self.locks.iter().all(|lock| lock.faults.is_empty())
    }

    pub(super) fn short_names(&self) -> ShortNames {
        let mut names =
            ShortNames::of(self.pairs.iter().flat_map(|pair| pair.operations.iter().flatten()));
        let entries = Vec::from_iter(self.findings.iter().filter_map(|finding| {
            let pair = finding.operations.as_ref()?;
            Some((pair, (names.pair(pair), &finding.summary)))
        }));
        for (pair, text) in &entries {
            if entries.iter().any(|(other, other_text)| other != pair && other_text == text) {
                pair.iter().for_each(|name| names.keep_variant(name));
            }
        }
        names
    }

    /// For example, "12 pairs: 3 failed, 9 passed".
    pub(super) fn pair_counts(&self) -> String {
        let results = [
            (Conclusion::Fail, "failed"),
            (Conclusion::Pass, "passed"),
            (Conclusion::Inconclusive, "inconclusive"),
            (Conclusion::Skipped, "skipped"),
        ];
        let counts = results.into_iter().filter_map(|(result, word)| {
            let count = self.pairs.iter().filter(|pair| pair.result == result).count();
            (count > 0).then(|| format!("{count} {word}"))
        });
        format!("{}: {}", counted(self.pairs.len() as u64, "pair", "pairs"), list(counts.collect()))
    }

    /// What was recorded, checked, merged and left out, each with its heading.
    pub(super) fn recording_lines(&self) -> Vec<(&'static str, String)> {
        let Some(recording) = &self.recording else { return Vec::new() };
        let has_no_schedule = |name: &&String| {
            let mut own = self
                .pairs
                .iter()
                .filter(|pair| pair.operations.iter().flatten().all(|own| own == *name));
            own.any(|pair| pair.result == Conclusion::Inconclusive && pair.single_pauses.run == 0)
        };
        let unreached = recording.checked.iter().filter(has_no_schedule).count();
        let mut counts = format!(
            "{}, of which {} changed something. {} checked",
            counted(recording.requests as u64, "request", "requests"),
            recording.writing,
            recording.checked.len() - unreached
        );
        let left_out = recording.left_out.iter().map(|left_out| left_out.count).sum();
        for (count, text) in [
            (unreached, "without a schedule"),
            (recording.merged, "merged with one of the same route and statements"),
            (recording.filtered, "not selected by --only"),
            (left_out, "left out"),
        ] {
            counts.extend((count > 0).then(|| format!(", {count} {text}")));
        }
        let mut lines = vec![("Recorded", counts)];
        for group in recording.left_out.chunk_by(|one, other| one.reason == other.reason) {
            let requests =
                Vec::from_iter(group.iter().map(|LeftOut { request, .. }| request.as_str()));
            lines.push(("Left out", format!("{}: {}", requests.join(", "), group[0].reason)));
        }
        if !recording.unraced_pairs.is_empty() {
            let pairs = list(recording.unraced_pairs.iter().map(UnracedPair::name).collect());
            lines.push(("Not raced", format!("{pairs}. {UNRACED}")));
        }
        let invalid = counted(recording.invalid_pairs as u64, "pair", "pairs");
        lines.extend((recording.invalid_pairs > 0).then(|| ("Not applicable", format!("{invalid} of different requests, in which one is refused in the state of the other"))));
        lines
    }

    /// What there is to say about accepted findings, each with its heading.
    pub(super) fn accepted_lines(&self) -> impl Iterator<Item = (&'static str, String)> {
        let accepted = self.accepted.iter().map(|finding| match finding.reason.as_deref() {
            None => ("Now accepted", finding.title.clone()),
            Some("") => ("Accepted", finding.title.clone()),
            Some(reason) => ("Accepted", format!("{} Reason: {reason}", finding.title)),
        });
        accepted.chain(self.outdated.iter().map(|entry| ("No longer found", entry.text.clone())))
    }
}

/// What was not seen, and what was forgiven.
#[derive(Debug, Default, Serialize)]
pub(super) struct Caveats {
    pub gaps: Vec<Tally<Gap>>,
    pub excuses: Vec<Tally<Excuse>>,
}

impl Caveats {
    /// Each with its heading.
    pub(super) fn lines(&self) -> impl Iterator<Item = (&'static str, &String)> {
        let gaps = self.gaps.iter().map(|gap| ("Gap", &gap.text));
        gaps.chain(self.excuses.iter().map(|excuse| ("Excused", &excuse.text)))
    }

    pub(super) fn excused_schedules(&self) -> usize {
        self.excuses.iter().map(|excuse| excuse.count).sum()
    }
}

#[derive(Debug, Serialize)]
pub(super) struct Tally<Id> {
    pub id: Id,
    /// Of schedules, or else of the values or statements that are concerned.
    pub count: usize,
    pub text: String,
}

#[derive(Debug, Serialize)]
pub(super) struct FindingContent {
    pub id: Verdict,
    /// The verdict, as the text names it.
    #[serde(skip)]
    pub label: String,
    /// How to tell whether it matters.
    #[serde(skip)]
    pub relevance: Option<&'static str>,
    pub severity: Severity,
    pub tier: Tier,
    /// The names of the operations, if they come from a file.
    pub operations: Option<[String; 2]>,
    /// Every pair in which this cause has done harm, that of `operations` first.
    pub pairs: Vec<[String; 2]>,
    /// The titles of the other findings with this cause, unless they say the same.
    pub other_harms: Vec<String>,
    /// Their distinct summaries.
    #[serde(skip)]
    pub other_summaries: Vec<String>,
    /// The harm, in a sentence or two.
    pub title: String,
    /// The gravest harm in a few words, without the names of the operations.
    #[serde(skip)]
    pub summary: String,
    pub differences: Vec<DifferenceContent>,
    /// How the run differs from the other serial order, if the title holds only for one.
    #[serde(skip)]
    pub other_order: Option<String>,
    /// The rows of `--invariant`, or what an operation printed when it failed.
    pub excerpts: Vec<Excerpt>,
    /// The heading of each column of the steps.
    pub actors: Vec<String>,
    /// For each recorded operation, its route, if that says more than its request line.
    #[serde(skip)]
    pub routes: Vec<Option<String>>,
    /// The steps of the conflict.
    pub conflict: Vec<Line>,
    pub schedule: Vec<Line>,
    /// The cycle among the steps of `conflict`.
    pub dependencies: Vec<DependencyContent>,
    pub anomaly: Option<Anomaly>,
    pub cause: Option<String>,
    /// `None` unless moving the pause has shown the cause.
    pub measurement: Option<Measurement>,
    /// What the runs cannot tell about the fault of a lock.
    #[serde(skip)]
    pub lock_remark: Option<String>,
    pub fix: Option<Fix>,
    /// Present for a possible race.
    pub question: Option<Question>,
    /// The kind of its advice.
    #[serde(skip)]
    pub advice: Option<&'static str>,
    /// The value of `--ignore` that hides the differences.
    pub ignore: Option<String>,
    pub replay: Option<String>,
    /// The value of `--only` that checks a finding of a recording again.
    pub only: Option<String>,
    /// The number of the schedule that showed it.
    pub schedule_number: usize,
    /// How to get source lines, if there are none.
    #[serde(skip)]
    pub source_hint: Option<&'static str>,
    #[serde(skip)]
    pub guide: Option<&'static str>,
    #[serde(skip)]
    pub is_fix_pending: bool,
    /// Whether the text shows it without `--details`.
    #[serde(skip)]
    pub is_notable: bool,
}

/// What only the user can tell, and what to do for each answer.
#[derive(Debug, Serialize)]
pub(super) struct Question {
    pub text: String,
    pub if_broken: String,
    pub if_correct: String,
}

#[derive(Debug, Serialize)]
pub(super) struct Measurement {
    /// The step that opens the race window, as an index into [`FindingContent::conflict`].
    pub step: usize,
    pub text: String,
}

/// Its ends are indexes into [`FindingContent::conflict`].
#[derive(Debug, Serialize)]
pub(super) struct DependencyContent {
    pub kind: DependencyKind,
    pub from: usize,
    pub to: usize,
}

impl FindingContent {
    /// What the cause rests on.
    pub(super) fn basis(&self) -> Option<&str> {
        let blames_lock = matches!(
            self.anomaly,
            Some(Anomaly::FailOpen | Anomaly::GetThenSet | Anomaly::WrongKey)
        );
        let blames_read =
            !self.dependencies.is_empty() && self.id != Verdict::LeaseExpired && !blames_lock;
        let inferred = blames_read.then_some("Not measured: another read may be the cause.");
        self.measurement
            .as_ref()
            .map(|it| it.text.as_str())
            .or(inferred)
            .or(self.lock_remark.as_deref())
    }

    /// The flag that runs it again.
    pub(super) fn replay_flag(&self) -> Option<String> {
        let only =
            self.only.as_ref().map(|routes| format!("--only {}", shell_words(&[routes.into()])));
        self.replay.as_ref().map(|schedule| format!("--replay {schedule}")).or(only)
    }

    /// One of the pairs with the same routes, in whichever order.
    pub(super) fn distinct_pairs(&self) -> impl Iterator<Item = &[String; 2]> {
        let mut seen = BTreeSet::new();
        self.pairs.iter().filter(move |pair| {
            seen.insert(BTreeSet::from_iter(pair.iter().map(|name| short_names::route(name))))
        })
    }

    /// The other pairs with this cause, as a sentence that names at most `max` of them.
    pub(super) fn other_pairs(&self, names: &ShortNames, max: usize) -> Option<String> {
        let mut others = Vec::from_iter(self.distinct_pairs().skip(1).map(|pair| names.pair(pair)));
        let more = others.split_off(others.len().min(max)).len();
        others.extend((more > 0).then(|| format!("and {more} more")));
        (!others.is_empty()).then(|| format!("The same cause: {}.", others.join(", ")))
    }

    /// The heading of a column: the actor, and its request if `lines` have only one.
    pub(super) fn heading(&self, actor: usize, lines: &[Line]) -> String {
        let route = self.routes.get(actor).and_then(Option::as_ref);
        match route.or(only_request(actor, lines)) {
            Some(request) => format!("{}: {request}", self.actors[actor]),
            None => self.actors[actor].clone(),
        }
    }

    /// The first step that the explanation blames, preferably one with a source line.
    pub(super) fn culprit(&self) -> Option<&Line> {
        self.conflict
            .iter()
            .filter(|line| line.is_culprit)
            .min_by_key(|line| line.source.is_empty())
    }

    /// The first line in the user's own files.
    pub(super) fn location(&self) -> Option<&SourceLine> {
        self.conflict.iter().filter_map(|it| it.source.last()).find(|it| !it.is_package)
    }
}

#[derive(Debug, Serialize)]
pub(super) struct DifferenceContent {
    pub text: String,
    #[serde(skip)]
    pub summary: String,
    #[serde(flatten)]
    pub difference: RecordDiff,
}

#[derive(Debug, Serialize)]
pub(super) struct Excerpt {
    pub title: String,
    pub lines: Vec<String>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub(super) struct Line {
    /// An index into [`FindingContent::actors`].
    pub actor: usize,
    /// Locklab's own words, such as "paused", in place of a statement.
    pub remark: Option<String>,
    pub statement: Option<String>,
    /// Ever shorter forms of the statement, if it is a part of the conflict.
    #[serde(skip)]
    pub outlines: Vec<String>,
    /// For example, "Write to orders".
    #[serde(skip)]
    pub action: String,
    /// Whether the explanation blames it.
    #[serde(skip)]
    pub is_culprit: bool,
    pub result: Option<String>,
    pub request: Option<String>,
    /// The line that sent it. After one in a package comes the user's line that leads there.
    pub source: Vec<SourceLine>,
    /// An SQL comment, in which sqlcommenter and Rails name the caller.
    pub comment: Option<String>,
    #[serde(skip)]
    pub step: Option<StepIndex>,
}

impl Line {
    /// The longest outline of at most `max` characters, or else the shortest.
    pub(super) fn outline(&self, max: usize) -> &str {
        let fitting = self.outlines.iter().find(|outline| outline.chars().count() <= max);
        fitting.or(self.outlines.last()).map_or("", String::as_str)
    }

    /// For example, "shop/views.py:41 in buy".
    pub(super) fn origin(&self) -> Option<String> {
        origin(&self.source).or_else(|| Some(format!("/* {} */", self.comment.as_ref()?)))
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, strum::Display)]
#[serde(rename_all = "lowercase")]
pub(super) enum FixStatus {
    #[strum(to_string = "Verified fix")]
    Verified,
    #[strum(to_string = "Likely fix")]
    Likely,
    /// The obvious fix was tried, and does not help.
    #[strum(to_string = "No fix found")]
    Refuted,
}

#[derive(Debug, Serialize)]
pub(super) struct Fix {
    pub status: FixStatus,
    /// `for-update`, `unique-index` or `serializable`, if one was tried.
    pub tried: Option<&'static str>,
    pub text: String,
}

#[derive(Debug, Serialize)]
pub(super) struct PairContent {
    pub operations: Option<[String; 2]>,
    /// Whether one operation is repeated and interrupted.
    pub is_retry: bool,
    pub result: Conclusion,
    pub verdicts: Vec<Verdict>,
    /// Those that the text names.
    #[serde(skip)]
    pub notable: Vec<String>,
    /// Why it was skipped or has no verdict.
    pub reason: Option<String>,
    pub single_pauses: Counts,
    pub two_pauses: Counts,
    pub faults: Counts,
    #[serde(flatten)]
    pub caveats: Caveats,
}

impl PairContent {
    pub(super) fn name(&self) -> String {
        match (&self.operations, self.is_retry) {
            (Some([name, _]), true) => format!("{name}, retried"),
            // Only the name of a recorded request has a space, and is too long to repeat.
            (Some([name, other]), false) if name == other && name.contains(' ') => {
                format!("{name}, twice")
            }
            (Some(names), false) => names.join(" + "),
            (None, true) => "retried".to_owned(),
            (None, false) => "twice at once".to_owned(),
        }
    }

    /// For example, "race (2 of 2)" or "pass (3 of 8), with reply, 1 gap". The numbers count the
    /// schedules with one pause or a fault.
    pub(super) fn summary(&self) -> String {
        if let (Conclusion::Skipped, Some(reason)) = (self.result, &self.reason) {
            return format!("skipped: {reason}");
        }
        let counts = [self.single_pauses, self.faults];
        let run: usize = counts.iter().map(|counts| counts.run).sum();
        let known: usize =
            counts.iter().map(|counts| counts.run + counts.missed + counts.left_out).sum();
        let coverage = if known == 0 { String::new() } else { format!(" ({run} of {known})") };
        let mut details = self.notable.clone();
        if self.result == Conclusion::Fail {
            return details.join(", ") + &coverage;
        }
        let gaps = self.caveats.gaps.len() as u64;
        let excused = self.caveats.excused_schedules();
        details.extend((gaps > 0).then(|| counted(gaps, "gap", "gaps")));
        details.extend((excused > 0).then(|| format!("{excused} excused")));
        let with = if details.is_empty() { "" } else { ", with " };
        format!("{}{coverage}{with}{}", self.result, details.join(", "))
    }

    pub(super) fn schedules(&self) -> usize {
        self.single_pauses.run + self.two_pauses.run + self.faults.run
    }
}

#[derive(Debug, Clone, Copy, Default, Serialize)]
pub(super) struct Counts {
    pub run: usize,
    /// Their pause was not reached.
    pub missed: usize,
    pub left_out: usize,
}

/// The name of the fact that every text shows, because a command may have failed for it.
pub(super) const REFUSED: &str = "Isolation refused";

/// A line about the scope of the check.
#[derive(Debug)]
pub(super) struct Fact {
    pub name: &'static str,
    pub text: String,
    /// Whether the text of a pass shows it without `--details`.
    pub is_notable: bool,
}

pub(super) fn only_request(actor: usize, lines: &[Line]) -> Option<&String> {
    let mut requests =
        lines.iter().filter(|line| line.actor == actor).filter_map(|line| line.request.as_ref());
    requests.next().filter(|first| requests.all(|other| other == *first))
}

fn origin(source: &[SourceLine]) -> Option<String> {
    let text = |it: &SourceLine| {
        let function = it.function.as_ref().map(|it| format!(" in {it}")).unwrap_or_default();
        format!("{}:{}{function}", it.file, it.line)
    };
    let lines = source.iter().map(text).collect::<Vec<_>>().join(", from ");
    Some(lines).filter(|it| !it.is_empty())
}
