//! Files with hold times, as `choose-ttl --holds` reads them.
#![no_main]

use libfuzzer_sys::fuzz_target;

fuzz_target!(|file: &[u8]| {
    for decimal_mark in [None, Some('.'), Some(',')] {
        if let Ok(holds) = locklab::scenario::read_holds(file, decimal_mark) {
            assert!(!holds.is_empty() && holds.iter().all(|ms| *ms > 0.0 && *ms <= 86_400_000.0));
        }
    }
});
