//! Files with hold times, as `choose-ttl --holds` reads them.
#![no_main]

use libfuzzer_sys::fuzz_target;
use locklab_hold_times::{HoldTimes, Options};

fuzz_target!(|file: &[u8]| {
    for (decimal_mark, unit) in
        [(None, None), (None, Some("ms")), (Some('.'), Some("s")), (Some(','), Some("ms"))]
    {
        let options = Options { decimal_mark, unit, ..Options::default() };
        if let Ok(HoldTimes { millis, .. }) = locklab_hold_times::parse(file, options) {
            assert!(!millis.is_empty() && millis.iter().all(|ms| *ms > 0.0 && *ms <= 86_400_000.0));
        }
    }
});
