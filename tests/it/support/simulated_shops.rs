//! Two shop processes on the simulator's network, for tests that script the order of events. The
//! clock advances only when all tasks wait, so a long lease expires instantly and machine load does
//! not affect timing.

use std::sync::Arc;

use locklab_locks::{
    fault::Faults,
    random::RandomSource,
    wait::{RetryOptions, RetryPolicy},
};
use locklab_shop::{
    history::recorder,
    metrics::exporter::Exporter,
    order::{Order, receipt::Receipt},
    outcome::Outcome,
    product::{Item, Product},
    strategy::{
        StrategyId,
        server::{Backend, Store},
    },
};
use locklab_simulator::{
    fake_redis::Server,
    network::{Cut, Network},
    process::{Process, Setting},
};
use parking_lot::Mutex;
use tokio::time::{self, Duration};

use crate::support::metrics::value;

/// The number of the server that has the stock, and every lock but that of Redlock.
pub const REDIS: usize = 0;
/// The numbers of the nodes of Redlock.
pub const NODES: [usize; 5] = [1, 2, 3, 4, 5];
/// How long a node that lost its data does not vote.
pub const RESTART_DELAY: Duration = Duration::from_secs(60);

pub const fn ms(ms: u64) -> Duration {
    Duration::from_millis(ms)
}

/// Does something after so many ms.
pub async fn after<T>(wait_ms: u64, then: impl AsyncFnOnce() -> T) -> T {
    time::sleep(ms(wait_ms)).await;
    then().await
}

/// Retry options that keep retrying for a minute.
pub fn long_retry(policy: RetryPolicy) -> RetryOptions {
    RetryOptions { policy, max_retries: 1_000, wait: ms(60_000), ..RetryOptions::default() }
}

/// Two processes that sell under one strategy, and their servers. Each message takes 1 ms.
pub struct SimulatedShops {
    pub network: Network,
    pub processes: Vec<Process>,
    strategy: StrategyId,
    /// The metrics of both processes.
    exporter: Exporter,
}

impl SimulatedShops {
    /// Puts so many units of `p` on sale.
    pub async fn with_stock(strategy: StrategyId, units: u64) -> Self {
        Self::with_restart_delay(strategy, units, RESTART_DELAY).await
    }

    pub async fn with_restart_delay(strategy: StrategyId, units: u64, delay: Duration) -> Self {
        RandomSource::seed_thread(0);
        let servers =
            if strategy.definition().backend == Backend::Redlock { 1 + NODES.len() } else { 1 };
        let network = Network::new((0..servers).map(|it| Server::new(it, 0, 0)).collect(), 0);
        tokio::spawn(network.clone().run());
        let exporter = Exporter::default();
        let restart_delay = delay;
        let registry = exporter.shared_registry();
        let setting =
            Setting { strategy, restart_delay, servers, blunder: None, records: false, registry };
        let mut processes = Vec::new();
        for number in 0..2 {
            let recorder = recorder::channel(false, exporter.registry());
            processes.push(Process::start(&network, number, &setting, recorder).await.unwrap());
        }
        let shops = Self { network, processes, strategy, exporter };
        shops.reset(&["p"], units).await;
        shops
    }

    /// Puts as many units of each product on sale.
    pub async fn reset(&self, products: &[&str], units: u64) {
        for product in products {
            self.processes[1].shop.reset(&product.parse().unwrap(), units, None).await.unwrap();
        }
    }

    /// An order for one unit of `p`.
    pub fn order(&self, ttl_ms: u64, work_ms: u64) -> Order {
        self.cart(&["p"], ttl_ms, work_ms)
    }

    /// An order for one unit of each product, whose locks are taken in this order.
    pub fn cart(&self, products: &[&str], ttl_ms: u64, work_ms: u64) -> Order {
        let item = |product: &&str| Item { product: product.parse().unwrap(), quantity: 1 };
        let items = products.iter().map(item).collect();
        let ttl = ms(ttl_ms);
        let delay = ms(work_ms);
        Order { items, ttl, delay, ..Order::of(self.strategy, Product::default()) }
    }

    /// A fault for an order at the first process, as `fault=` takes it.
    pub fn fault(&self, fault: &str) -> Faults {
        Faults::new(vec![fault.parse().unwrap()], Arc::clone(&self.processes[0].faults))
    }

    /// Buys from the first process, and asserts the outcome.
    pub async fn buy(&self, order: Order, outcome: Outcome) -> Receipt {
        self.buy_from(0, order, outcome).await
    }

    pub async fn buy_from(&self, process: usize, order: Order, outcome: Outcome) -> Receipt {
        let receipt = self.purchase(process, order).await;
        assert_eq!(receipt.outcome, outcome, "{receipt:?}");
        receipt
    }

    /// Buys from a process, however that ends.
    pub async fn purchase(&self, process: usize, order: Order) -> Receipt {
        self.processes[process].shop.purchase(&order).await
    }

    /// Fails unless exactly this many units of a product were sold, all correctly.
    pub async fn assert_sold(&self, product: &str, units: i64) {
        let tally = self.processes[1].shop.tally(&product.parse().unwrap(), Store::Redis).await;
        let tally = tally.unwrap().unwrap();
        assert_eq!((tally.sold, tally.lost_updates()), (units, 0), "{product}: {tally:?}");
    }

    /// Partitions the first process from these servers for `length_ms`.
    pub fn cut(&self, servers: &[usize], length_ms: u64) {
        let until_ms = self.network.now_ms() + length_ms;
        servers.iter().for_each(|&server| self.network.cut(Cut { host: 0, server, until_ms }));
    }

    /// Sends a command directly to these servers, bypassing both processes.
    pub fn send(&self, servers: &[usize], command: &[&str]) {
        for &server in servers {
            let command = command.iter().map(ToString::to_string).collect();
            self.network.with(server, |it| it.answer(0, command)).unwrap();
        }
    }

    /// Makes another client hold a product's lock on these servers for `ttl_ms`.
    pub fn occupy(&self, servers: &[usize], product: &str, ttl_ms: u64) {
        let key = format!("lock:{product}");
        let ttl = ttl_ms.to_string();
        self.send(servers, &["SET", &key, "a stranger", "PX", &ttl]);
    }

    /// Has a server lose its keys, and keep its connections.
    pub fn flush(&self, server: usize) {
        self.network.with(server, |it| *it.data() = Default::default()).unwrap();
    }

    /// The servers on which the lock of `p` is held.
    pub fn locked_at(&self) -> Vec<usize> {
        let has = |server| self.network.with(server, |it| it.data().has("lock:p"));
        (0..).map_while(has).enumerate().filter(|(_, has)| *has).map(|(at, _)| at).collect()
    }

    /// The commands that reach a server from now on, and name the lock of `p`.
    pub fn monitor(&self, server: usize) -> Arc<Mutex<Vec<Vec<String>>>> {
        let commands = Arc::<Mutex<Vec<Vec<String>>>>::default();
        let recorded = Arc::clone(&commands);
        let before = move |_: &mut _, command: &[String]| {
            recorded
                .lock()
                .extend(command.contains(&"lock:p".to_owned()).then(|| command.to_vec()));
        };
        self.network.with(server, |it| it.before = Some(Box::new(before))).unwrap();
        commands
    }

    /// The value of one series of the metrics.
    pub fn metric(&self, series: &str) -> f64 {
        value(&self.exporter.render(), series)
    }

    /// The count of a lock operation, such as `renewals`, with this outcome.
    pub fn total(&self, operation: &str, outcome: &str) -> f64 {
        let lock = self.strategy.name();
        self.metric(&format!(
            "locklab_lock_{operation}_total{{lock=\"{lock}\",outcome=\"{outcome}\"}}"
        ))
    }
}
