//! Errors name their real cause, and warnings appear only where they apply.

use crate::support::temp_project::{COUNTER, TempProject};
