//! How a timeline shows the moment at which a purchase misuses its lock.

use locklab_report::timeline::Meaning;
use locklab_shop::mistake::Mistake;

/// Each mistake with its letter.
pub const MISTAKE_MARKS: [(Mistake, char, Meaning); 5] = [
    (
        Mistake::FailOpen,
        'O',
        Meaning::mistake("skips the lock", "fails to acquire the lock, but continues"),
    ),
    (
        Mistake::ReadBeforeLock,
        'L',
        Meaning::mistake("locks after reading", "keeps its earlier read, and acquires the lock"),
    ),
    (
        Mistake::EarlyRelease,
        'U',
        Meaning::mistake("unlocks early", "has not written yet, but releases the lock"),
    ),
    (
        Mistake::WrongKey,
        'B',
        Meaning::mistake("locks the buyer", "acquires its own lock instead of the product's lock"),
    ),
    (
        Mistake::GetThenSet,
        'G',
        Meaning::mistake("SET without NX", "saw a free lock with GET, and now sets the lock"),
    ),
];
