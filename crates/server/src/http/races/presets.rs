//! Lessons: the race presets of the web UI. Each is a CLI subcommand with default parameters.

use strum::{EnumString, IntoStaticStr, VariantArray};

use locklab_shop::{
    registry::Definition,
    strategy::{Expected, Family},
};

pub const BUYERS_MAX: u64 = 200;
pub const STOCK_MAX: u64 = 1_000;
/// The longest work and TTL. The whole race may take a minute.
pub const SECONDS_MAX: u64 = 10;
pub const LOCKS_MAX: usize = 4;
/// The title of a race that is no lesson.
pub const OWN_RACE: &str = "Your own race";
/// The parameters that the form has a field for, and their labels.
pub const LABELS: [(&str, &str); 5] = [
    ("buyers", "Buyers"),
    ("stock", "Stock"),
    ("work", "Work"),
    ("ttl", "TTL"),
    ("retry", "Retry policy"),
];

#[derive(Debug, Clone, Copy, PartialEq, Eq, EnumString, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum Lesson {
    NoLock,
    MissingTtl,
    LateRelease,
    LongWork,
    Pause,
    Crash,
    TwoServers,
    Deadlock,
    Retries,
    Mistake,
    // Last, because the others need only Redis.
    Transaction,
}

pub struct LessonInfo {
    pub title: &'static str,
    /// One line for the lesson's card.
    pub summary: &'static str,
    pub story: &'static str,
    /// The command that runs the lesson, with the flags that it always has.
    pub command: &'static [&'static str],
    /// The strategies, if the request names none.
    pub locks: &'static [&'static str],
    /// The other parameters of the lesson, with their default values.
    pub usual: &'static [(&'static str, &'static str)],
}

const MANY_BUYERS: &[(&str, &str)] =
    &[("buyers", "5"), ("stock", "3"), ("work", "20ms"), ("ttl", "5s"), ("retry", "notify")];

impl Lesson {
    pub fn about(self) -> &'static LessonInfo {
        match self {
            Self::NoLock => &LessonInfo {
                title: "Race condition",
                summary: "Without a lock, concurrent buyers all read the same stock.",
                story: "Five buyers try to buy the last three pairs of sneakers at once.",
                command: &["oversell", "--expect=listed"],
                locks: &["none", "safe"],
                usual: MANY_BUYERS,
            },
            Self::MissingTtl => &LessonInfo {
                title: "A lock without a TTL",
                summary: "The holder of a naive lock dies between SETNX and EXPIRE.",
                story: "A lock needs a TTL (time to live), in case its holder crashes. The naive \
                    lock sets it with a second command. Here, the holder is killed after its first.",
                command: &["pitfalls", "--part=missing-ttl"],
                locks: &["naive", "safe"],
                usual: &[("ttl", "500ms")],
            },
            Self::LateRelease => &LessonInfo {
                title: "Releasing the wrong lock",
                summary: "With a naive lock, a late DEL frees the next holder's lock.",
                story: "The first buyer buys one of two units, and freezes past its TTL. It \
                    releases the lock when a second buyer already holds it. Then a third arrives.",
                command: &["pitfalls", "--part=late-release"],
                locks: &["naive", "safe"],
                usual: &[("ttl", "500ms")],
            },
            Self::LongWork => &LessonInfo {
                title: "The lock expires mid-work",
                summary: "The work outlasts the TTL, and a second buyer gets the lock.",
                story: "A lock expires after its TTL (time to live), so a crashed process cannot \
                    hold it forever. But the lock also expires if the work takes longer than the \
                    TTL.",
                command: &["crash", "--ttl-edge"],
                locks: &["safe", "watchdog"],
                usual: &[("ttl", "500ms"), ("work", "800ms")],
            },
            Self::Pause => &LessonInfo {
                title: "A process pauses",
                summary: "A paused process resumes after its lock has expired, and writes anyway.",
                story: "The first buyer takes the lock and reads the stock. Then its process \
                    freezes, as in a long GC pause. Meanwhile, a second buyer asks for the last \
                    unit. Finally, the first buyer resumes and writes.",
                command: &["pause"],
                locks: &["watchdog", "fenced"],
                usual: &[("ttl", "500ms")],
            },
            Self::Crash => &LessonInfo {
                title: "A process crashes",
                summary: "The lock holder is killed. How long does the next buyer wait?",
                story: "The lock holder is killed just before its write, so it never releases the \
                        lock. How long does the next buyer wait?",
                command: &["crash"],
                locks: &["safe", "atomic"],
                usual: &[("ttl", "2s")],
            },
            Self::TwoServers => &LessonInfo {
                title: "A mutex across two processes",
                summary: "An in-process lock stops working when you scale out.",
                story: "The buyers are spread over two processes, as they would be behind a load \
                    balancer. A mutex cannot block a buyer in another process.",
                command: &["oversell", "--expect=listed", "--processes=2"],
                locks: &["mutex", "safe"],
                usual: MANY_BUYERS,
            },
            Self::Deadlock => &LessonInfo {
                title: "Deadlock",
                summary: "Two buyers each hold the lock that the other needs.",
                story: "Two buyers both want items A and B. One buyer locks A first, and the other \
                    buyer locks B first. Each buyer then waits for the other buyer's lock.",
                command: &["deadlock"],
                locks: &["safe"],
                usual: &[("ttl", "1s")],
            },
            Self::Retries => &LessonInfo {
                title: "Retries and jitter",
                summary: "Buyers who wait equally long collide again. Jitter spreads them out.",
                story: "Buyers who find the lock held try again. In one race they wait for 100 ms, \
                    and in the other for a random time.",
                command: &["oversell", "--expect=listed"],
                locks: &["safe"],
                usual: &[("buyers", "5"), ("stock", "4"), ("work", "10ms"), ("ttl", "5s")],
            },
            Self::Mistake => &LessonInfo {
                title: "A correct lock, misused",
                summary: "Pick one of five common mistakes, and see it beside the correct code.",
                story: "No server fails: the bug is in the code that uses the lock. Keep the work \
                    well below the TTL of 5 s, or the correct code can oversell too.",
                command: &["oversell", "--expect=listed"],
                locks: &["safe"],
                usual: &[
                    ("mistake", "read-before-lock"),
                    ("buyers", "4"),
                    ("stock", "2"),
                    ("work", "100ms"),
                ],
            },
            Self::Transaction => &LessonInfo {
                title: "A transaction is not a lock",
                summary: "Each buyer reads and writes inside a transaction, and PostgreSQL still \
                    oversells.",
                story: "Each buyer reads the stock and writes it back inside a database \
                    transaction, as most ORM code does.",
                command: &["oversell", "--expect=listed"],
                locks: &["postgres-row"],
                usual: &[("buyers", "5"), ("stock", "3"), ("work", "100ms")],
            },
        }
    }

    /// The lesson in which an unsafe baseline fails. `None` for any other strategy.
    pub fn exposing(strategy: &Definition) -> Option<Self> {
        match strategy.expected {
            Expected::Oversells => Some(Self::NoLock),
            Expected::OversellsOrSticks => Some(Self::MissingTtl),
            Expected::ExactOnOneServer => Some(Self::TwoServers),
            _ => None,
        }
    }

    /// The flags of the broken and of the fixed run, if the fix is not another strategy.
    pub fn broken_and_fixed(self) -> Option<[&'static [&'static str]; 2]> {
        match self {
            Self::Deadlock => Some([&[], &["--mitigate"]]),
            Self::Retries => Some([&["--retry=fixed"], &["--retry=jitter"]]),
            Self::Mistake => Some([&[], &["--retry=notify"]]),
            Self::Transaction => Some([&["--skip-row-lock"], &[]]),
            _ => None,
        }
    }

    /// What a strategy must be for this lesson, if this one is not.
    pub fn unmet_requirement(self, strategy: &Definition) -> Option<&'static str> {
        match self {
            Self::MissingTtl | Self::LateRelease if !strategy.has_redis_lock() => {
                Some("a lock in Redis")
            }
            Self::Deadlock if !strategy.sells_carts() => {
                Some("a strategy that can sell several products in one purchase")
            }
            Self::Retries | Self::Mistake if !strategy.has_lock() => Some("a lock"),
            Self::Transaction if strategy.is_custom => Some("a built-in row lock"),
            Self::Transaction
                if strategy.family() != Family::LockFree || !strategy.locks_rows() =>
            {
                Some("a strategy whose only lock is a row lock")
            }
            _ => None,
        }
    }

    pub fn takes(self, parameter: &str) -> bool {
        ["lesson", "lock", "seed"].contains(&parameter) || self.usual(parameter).is_some()
    }

    pub fn usual(self, parameter: &str) -> Option<&'static str> {
        let usual = self.about().usual.iter().find(|(name, _)| *name == parameter);
        usual.map(|(_, value)| *value)
    }
}

/// The label of a parameter in the form.
pub fn label(parameter: &str) -> &str {
    LABELS.iter().find(|(name, _)| *name == parameter).map_or(parameter, |(_, label)| label)
}

/// The name of a parameter on the command line.
pub fn flag(parameter: &str) -> &str {
    if parameter == "buyers" { "concurrency" } else { parameter }
}
