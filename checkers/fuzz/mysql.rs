//! The MySQL wire protocol, as the proxy of `check-app` reads it.
#![no_main]

use libfuzzer_sys::fuzz_target;

fuzz_target!(|bytes: &[u8]| locklab_check::app::fuzzing::mysql(bytes));
