//! Histories that any server may have written into the store: they are judged, drawn and exported.
#![no_main]

use std::hint::black_box;

use libfuzzer_sys::fuzz_target;
use locklab_lab_report::timeline::from_history;
use locklab_shop::{
    audit,
    history::{Record, edn::edn},
    stock::ledger::Tally,
};

fuzz_target!(|input: (i64, i64, i64, u64, &str)| {
    let (initial, stock, sold, recorded, text) = input;
    let Ok(history) = serde_json::from_str::<Vec<Record>>(text) else { return };
    let tally = Tally { initial, stock, sold };
    black_box(audit::judge(&tally, &history, recorded));
    black_box(edn(&history));
    if let Some(timeline) = from_history(&tally, &history, |_| None) {
        black_box(timeline.moments());
    }
});
