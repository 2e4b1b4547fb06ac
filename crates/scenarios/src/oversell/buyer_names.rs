//! Names the buyers of a race in the order in which its timeline shows them.

use std::collections::BTreeMap;

use crate::FinalState;
use locklab_lab_report::RunEntry;
use locklab_report::Timeline;

/// The name of each buyer, by the id of its order.
pub type BuyerNames = BTreeMap<String, String>;

/// Numbers the buyers from 1, and draws their timeline. Buyers of several processes are grouped by
/// process, and their names include it. Those without a lane come last.
pub fn name_buyers(entries: &[RunEntry], state: &FinalState) -> (BuyerNames, Option<Timeline>) {
    // Until they are renamed below, lanes have the ids of their orders.
    let mut timeline = state.timeline(|id| Some(id.to_owned()));
    let lanes = timeline.iter().flat_map(|timeline| &timeline.lanes);
    let lanes: BTreeMap<&str, usize> = lanes.map(|lane| lane.name.as_str()).zip(0..).collect();
    let lane_of = |entry: &RunEntry| lanes.get(entry.order_id.as_str()).copied();

    let mut ordered: Vec<&RunEntry> = entries.iter().collect();
    ordered.sort_by_key(|entry| lane_of(entry).unwrap_or(usize::MAX));
    let mut processes: BTreeMap<u32, usize> = BTreeMap::new();
    for entry in &ordered {
        let next = processes.len() + 1;
        processes.entry(entry.pid).or_insert(next);
    }
    ordered.sort_by_key(|entry| (lane_of(entry).is_none(), processes[&entry.pid]));
    let numbers: BTreeMap<&str, usize> = ordered.iter().map(|it| &*it.order_id).zip(1..).collect();
    let name = |entry: &RunEntry| {
        let number = numbers[entry.order_id.as_str()];
        match processes.len() {
            1 => format!("buyer {number}"),
            _ => format!("buyer {number} in process {}", processes[&entry.pid]),
        }
    };
    let names: BuyerNames = entries.iter().map(|it| (it.order_id.clone(), name(it))).collect();

    if let Some(Timeline { lanes, .. }) = &mut timeline {
        lanes.sort_by_key(|lane| numbers.get(lane.name.as_str()).copied());
        for lane in lanes {
            if let Some(name) = names.get(&lane.name) {
                lane.name.clone_from(name);
            }
        }
    }
    (names, timeline)
}
