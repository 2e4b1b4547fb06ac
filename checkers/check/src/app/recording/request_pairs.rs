//! The pairs of different requests of a recording, the likeliest to race first.

use crate::app::recording::{
    row_use::{self, Sharing},
    selection::{Refused, Selected, Selection},
};

pub(crate) struct RequestPair {
    /// Indexes into the selected requests, the earlier one first.
    pub indexes: [usize; 2],
    pub sharing: Sharing,
    /// Why it needs no run, if so.
    pub skip: Option<&'static str>,
}

/// With `is_exhaustive`, it does not skip the requests that share nothing.
pub(crate) fn of(selection: &Selection, is_exhaustive: bool) -> Vec<RequestPair> {
    let selected = &selection.selected;
    let writers = row_use::writers(selected.iter().map(|it| &it.row_use));
    let mut pairs = Vec::new();
    for (later, second) in selected.iter().enumerate() {
        for (earlier, first) in selected[..later].iter().enumerate() {
            let [one, other] = [&first.row_use, &second.row_use];
            let may_race = is_exhaustive || one.may_affect(other) || other.may_affect(one);
            // A run would only show that a reset destroys the work of the other request.
            let has_reset = first.request.may_be_reset || second.request.may_be_reset;
            let is_one_kind = first.signature == second.signature;
            let is_double_click = is_one_kind && first.request.is_same(&second.request);

            let (sharing, score) = if is_one_kind {
                (Sharing::Cycle, f64::MAX)
            } else {
                row_use::sharing([one, other], &writers)
            };
            let skip = if has_reset {
                Some("one seems to reset the data")
            } else if is_double_click {
                Some("they are the same request")
            } else {
                (!may_race && sharing == Sharing::Table)
                    .then_some("neither writes what the other uses")
            };

            // The first request of each kind mostly has the same races.
            let is_repeat = !is_one_kind && (first.request.is_repeat || second.request.is_repeat);
            let sharing = if is_repeat { sharing.max(Sharing::OneWay) } else { sharing };
            pairs.push((score, RequestPair { indexes: [earlier, later], sharing, skip }));
        }
    }
    pairs.sort_by(|(one, _), (other, _)| other.total_cmp(one));
    pairs.into_iter().map(|(_, pair)| pair).collect()
}

/// The indexes of the earlier requests whose write a refused one may have read, the latest first.
pub(crate) fn causes_of_refusal(
    selection: &Selection,
    refused: &Refused,
) -> impl Iterator<Item = usize> {
    (0..selection.selected.len()).rev().filter(|index| {
        let Selected { request, row_use, .. } = &selection.selected[*index];
        let is_earlier = request.checkpoint <= refused.request.checkpoint;
        is_earlier && !request.may_be_reset && row_use.may_affect(&refused.row_use)
    })
}
