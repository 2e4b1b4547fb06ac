//! The pairs of a recording, and the round in which each gets its first turn: each request against
//! itself and against the other buyer's, and then different requests.

use std::iter;

use crate::app::{
    project::{
        operation::{Action, Operation, SuccessRule},
        operation_pair::OperationPair,
        recorded_request::RecordedRequest,
        settings::Project,
    },
    recording::{
        request_pairs::{self, RequestPair},
        row_use::Sharing,
        selection::{REPEAT_SUFFIX, Refused, Selected, Selection},
    },
    search::unraced::IfUnraced,
};

/// By this round, each request has run its six most suspicious schedules against itself.
const CYCLE_ROUND: usize = 2;
const ONE_WAY_ROUND: usize = 4;
const SHARED_TABLE_ROUND: usize = 5;
/// For the requests that seem to write only in passing.
const INCIDENTAL_ROUND: usize = 6;

pub(super) struct PlannedPair<'a> {
    /// Both run in the state before A's request.
    pub operations: OperationPair<'a>,
    pub round: usize,
    /// The indexes of the selected requests whose calibrations it needs.
    pub requests: [usize; 2],
    pub if_unraced: IfUnraced,
}

/// The selected requests in their order, then those of the second buyer, and then the refused ones.
pub(super) fn operations(selection: &Selection) -> Vec<Operation> {
    let own = selection.selected.iter().map(|selected| (selected.name.clone(), &selected.request));
    let partners =
        selection.selected.iter().filter_map(|selected| selected.partner.as_ref()).map(|request| {
            let suffix = if request.is_repeat { REPEAT_SUFFIX } else { "" };
            (format!("{}{suffix} of buyer 2", request.route), request)
        });
    let refused = selection.refused.iter().enumerate().map(|(index, Refused { request, .. })| {
        let earlier =
            selection.refused[..index].iter().filter(|it| it.request.route == request.route);
        match earlier.count() {
            0 => (format!("{} (refused)", request.route), request),
            count => (format!("{} (refused {})", request.route, count + 1), request),
        }
    });
    let operation = |(name, request): (String, &RecordedRequest)| Operation {
        // A request may change something although it is refused, as a failed login does.
        success: request
            .is_refused
            .then(|| SuccessRule { status: Some(request.status), ..SuccessRule::default() }),
        ..Operation::new(Some(name), Action::Recorded(Box::new(request.clone())))
    };
    own.chain(partners).chain(refused).map(operation).collect()
}

/// `replays` says which of the selected requests replay.
pub(super) fn pairs<'a>(
    project: &'a Project,
    selection: &Selection,
    replays: &[bool],
) -> Vec<PlannedPair<'a>> {
    let Selection { selected, refused, .. } = selection;
    let is_lockstep = project.recording.as_ref().is_some_and(|it| it.is_lockstep);
    let is_exhaustive = project.recording.as_ref().is_some_and(|it| it.checks_every_pair);
    let mut pairs = Vec::new();
    let pair = |indexes: [usize; 2]| {
        OperationPair::new(project, indexes.map(|index| &project.operations()[index]))
    };
    let mut add = |indexes: [usize; 2], requests: [usize; 2], round: usize, reason: &str| {
        let operations = pair(indexes);
        let round = operations
            .iter()
            .filter_map(|(_, it)| it.recorded())
            .map(earliest_round)
            .fold(round, usize::max);
        if requests.iter().all(|index| replays[*index]) {
            operations.log(format_args!("chosen for round {round}: {reason}"));
            let selected = requests.map(|index| &selected[index]);
            let if_unraced = if_unraced(&operations, selected, is_lockstep);
            pairs.push(PlannedPair { operations, round, requests, if_unraced });
        } else {
            operations.log(format_args!("skipped: a request does not replay"));
        }
    };

    // A `GET` that writes mostly does so in passing.
    let mut indexes = Vec::from_iter(0..selected.len());
    indexes.sort_by_key(|index| selected[*index].request.method.is_safe());
    indexes.into_iter().for_each(|index| add([index; 2], [index; 2], 0, "it writes"));

    let with_partner = (0..selected.len()).filter(|index| selected[*index].partner.is_some());
    for (index, partner) in with_partner.zip(selected.len()..) {
        add([index, partner], [index; 2], 0, "two buyers have sent it");
    }

    for RequestPair { indexes: [earlier, later], sharing, skip } in
        request_pairs::of(selection, is_exhaustive)
    {
        if let Some(reason) = skip {
            pair([earlier, later]).log(format_args!("skipped: {reason}"));
            continue;
        }
        let (round, reason) = match sharing {
            Sharing::Cycle => (CYCLE_ROUND, "they share a row, and each may depend on the other"),
            Sharing::OneWay => (ONE_WAY_ROUND, "one writes a row that the other uses"),
            Sharing::Table => (SHARED_TABLE_ROUND, "they share a table"),
        };
        add([later, earlier], [earlier, later], round, reason);
        add([earlier, later], [earlier, later], round, reason);
    }

    for (index, refused) in (project.operations().len() - refused.len()..).zip(refused) {
        // The latest write has most likely caused the refusal.
        let rounds = iter::once(CYCLE_ROUND).chain(iter::repeat(SHARED_TABLE_ROUND));
        for (cause, round) in request_pairs::causes_of_refusal(selection, refused).zip(rounds) {
            add([cause, index], [cause; 2], round, "A may have caused the refusal of B");
        }
    }

    pairs.sort_by_key(|pair| pair.round);
    pairs
}

/// Where B is a refused request or the other buyer's, both of `selected` are A.
fn if_unraced(
    operations: &OperationPair<'_>,
    [one, other]: [&Selected; 2],
    is_lockstep: bool,
) -> IfUnraced {
    let is_incidental = one.request.is_incidental || other.request.is_incidental;
    let has_one_route = operations.routes().len() == 1;
    let has_common_row = one.name != other.name && one.changes_row_of(other);
    let has_partners = one.partner.is_some() && other.partner.is_some();
    match (has_one_route, has_common_row) {
        _ if is_incidental => IfUnraced::Count,
        // Each has raced the same request of the other buyer.
        (true, _) if has_partners => IfUnraced::Count,
        (true, true) if !is_lockstep => IfUnraced::Gap,
        (false, false) => IfUnraced::Count,
        _ => IfUnraced::Name,
    }
}

fn earliest_round(request: &RecordedRequest) -> usize {
    if request.is_incidental || request.may_be_reset {
        INCIDENTAL_ROUND
    } else if request.is_repeat {
        CYCLE_ROUND
    } else {
        0
    }
}
