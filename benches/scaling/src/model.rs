//! The bottleneck model. Each resource allows its capacity divided by its cost per purchase, and
//! the lowest limit is the throughput. Times are in seconds, and rates in purchases per second.

/// The programs that use CPU. Per-program arrays are in this order.
const PROGRAMS: [&str; 3] = ["Locklab", "store", "buyers"];

/// Below this fraction of the CPU-bound throughput, a server has another bottleneck.
const CPU_BOUND_THRESHOLD: f64 = 0.8;

/// The cost of one purchase.
#[derive(Debug, Clone, Copy)]
pub struct Purchase {
    /// The CPU time of each program.
    pub cpu: [f64; 3],
    /// The uncontended latency.
    pub alone: f64,
    /// The latency of a request that uses no backend.
    pub idle: f64,
    /// Round trips to the store or the lock service.
    pub trips: f64,
    /// The connection pool size per server; infinite for a multiplexed connection.
    pub pool: f64,
    /// Whether the sale is one atomic operation, so that purchases need not wait for each other.
    pub is_atomic: bool,
    /// Whether the store or the lock service writes to a disk before it answers.
    pub has_disk: bool,
    /// The measured throughput of one server, if it is far from CPU-bound. Otherwise infinite.
    pub observed_rate: f64,
}

/// A deployment and its load.
#[derive(Debug, Clone, Copy)]
pub struct Site {
    /// How many servers there are.
    pub servers: f64,
    /// The cores that each program may use, with a bit for each core.
    pub cores: [u64; 3],
    /// The number of closed-loop clients.
    pub buyers: f64,
    /// The network round-trip time to the store, beyond that of loopback.
    pub away: f64,
}

/// The maximum throughput, and its bottleneck.
#[derive(Debug, Clone, PartialEq)]
pub struct Limit {
    pub rate: f64,
    pub by: String,
}

impl Limit {
    fn new(rate: f64, by: &str) -> Self {
        Self { rate, by: by.to_owned() }
    }
}

impl Purchase {
    /// The throughput without contention.
    pub fn uncontended_limit(&self, site: &Site) -> Limit {
        let seconds = self.alone + self.trips * site.away;
        // All servers share one disk. Without a disk, a server and its Redis were idle in turn, and
        // other servers can use those gaps.
        let observed_rate = if self.has_disk {
            Limit::new(self.observed_rate, "disk")
        } else {
            Limit::new(self.observed_rate * site.servers, "Locklab")
        };
        let others = [
            Limit::new(self.pool * site.servers / seconds, "pool"),
            Limit::new(site.buyers / seconds, "too few buyers"),
            observed_rate,
        ];
        // Programs may share cores, so each group of them is limited by all the cores that it has.
        bottleneck((1..8).map(|group| self.cpu_limit(site, group)).chain(others))
    }

    /// The throughput on one hot product. Unless the sale is atomic, purchases run one at a time,
    /// and the next request has already arrived when one ends.
    pub fn hot_key_limit(&self, site: &Site) -> Limit {
        let turn = self.alone - self.idle + self.trips * site.away;
        let turns = if self.is_atomic { f64::INFINITY } else { 1.0 / turn };
        bottleneck([self.uncontended_limit(site), Limit::new(turns, "turns")])
    }

    /// Calibrates the model with the measured throughput of one server.
    pub fn after(self, rate: f64, site: &Site) -> Self {
        let is_explained = rate >= CPU_BOUND_THRESHOLD * self.uncontended_limit(site).rate;
        Self { observed_rate: if is_explained { f64::INFINITY } else { rate }, ..self }
    }

    /// The CPU limit of a group of programs. Each bit of `group` is a program.
    fn cpu_limit(&self, site: &Site, group: u32) -> Limit {
        let mut cores = 0_u64;
        let mut seconds = 0.0;
        let mut names = Vec::new();
        for (program, name) in PROGRAMS.into_iter().enumerate() {
            if group & (1 << program) != 0 {
                cores |= site.cores[program];
                seconds += self.cpu[program];
                names.push(name);
            }
        }
        Limit::new(f64::from(cores.count_ones()) / seconds, &names.join(" + "))
    }
}

/// The lowest limit. What could not be measured is NaN, and limits nothing.
fn bottleneck(limits: impl IntoIterator<Item = Limit>) -> Limit {
    let none = Limit::new(f64::INFINITY, "");
    limits.into_iter().fold(none, |min, next| if next.rate < min.rate { next } else { min })
}

#[cfg(test)]
mod tests {
    use super::*;

    const PURCHASE: Purchase = Purchase {
        cpu: [100e-6, 25e-6, 15e-6],
        alone: 500e-6,
        idle: 100e-6,
        trips: 5.0,
        pool: f64::INFINITY,
        is_atomic: false,
        has_disk: false,
        observed_rate: f64::INFINITY,
    };
    const APART: Site = Site { servers: 1.0, cores: [0b1, 0b10, 0b100], buyers: 32.0, away: 0.0 };

    #[track_caller]
    fn check(limit: &Limit, rate: f64, by: &str) {
        assert!((limit.rate - rate).abs() < 0.5 && limit.by == by, "{limit:?}, not {rate} {by}");
    }

    #[test]
    fn busiest_cpu_limits_throughput() {
        check(&PURCHASE.uncontended_limit(&APART), 10_000.0, "Locklab");
        let three = Site { servers: 3.0, cores: [0b111, 0b1000, 0b10000], ..APART };
        check(&PURCHASE.uncontended_limit(&three), 30_000.0, "Locklab");
        let ten = Site { servers: 10.0, cores: [0x3ff, 0x400, 0x800], buyers: 1e3, ..APART };
        check(&PURCHASE.uncontended_limit(&ten), 40_000.0, "store");
        let cluster = Site { cores: [0x3ff, 0x1c00, 0x2000], ..ten };
        check(&PURCHASE.uncontended_limit(&cluster), 66_666.7, "buyers");
    }

    #[test]
    fn programs_on_the_same_core_share_it() {
        // One server has a core, and everything else the other: Locklab's core is full first.
        let site = Site { cores: [0b01, 0b10, 0b10], ..APART };
        check(&PURCHASE.uncontended_limit(&site), 10_000.0, "Locklab");
        // Servers that may also use the other core can fill both, and no more.
        let site = Site { servers: 4.0, cores: [0b11, 0b10, 0b10], ..APART };
        check(&PURCHASE.uncontended_limit(&site), 2.0 / 140e-6, "Locklab + store + buyers");
    }

    #[test]
    fn hot_key_throughput_is_independent_of_server_count() {
        check(&PURCHASE.hot_key_limit(&APART), 2_500.0, "turns");
        let far = Site { servers: 10.0, cores: [0x3ff, 0x400, 0x800], away: 1e-3, ..APART };
        check(&PURCHASE.hot_key_limit(&far), 1.0 / 5.4e-3, "turns");
        let atomic = Purchase { is_atomic: true, ..PURCHASE };
        check(&atomic.hot_key_limit(&APART), 10_000.0, "Locklab");
    }

    #[test]
    fn connections_and_buyers_are_resources_too() {
        let pooled = Purchase { pool: 2.0, ..PURCHASE };
        check(&pooled.uncontended_limit(&APART), 4_000.0, "pool");
        check(&pooled.uncontended_limit(&Site { servers: 2.0, ..APART }), 8_000.0, "pool");
        check(
            &PURCHASE.uncontended_limit(&Site { buyers: 1.0, ..APART }),
            2_000.0,
            "too few buyers",
        );
    }

    #[test]
    fn more_servers_wait_for_the_same_disk() {
        let two = Site { servers: 2.0, cores: [0b11, 0b100, 0b1000], ..APART };
        let durable = Purchase { has_disk: true, ..PURCHASE };
        check(&durable.after(3_000.0, &APART).uncontended_limit(&two), 3_000.0, "disk");
        check(&durable.after(9_000.0, &APART).uncontended_limit(&two), 20_000.0, "Locklab");
        check(&PURCHASE.after(3_000.0, &APART).uncontended_limit(&two), 6_000.0, "Locklab");
    }

    #[test]
    fn unmeasured_resources_are_not_limits() {
        let unknown = Purchase { cpu: [100e-6, f64::NAN, 15e-6], ..PURCHASE };
        check(&unknown.uncontended_limit(&APART), 10_000.0, "Locklab");
    }
}
