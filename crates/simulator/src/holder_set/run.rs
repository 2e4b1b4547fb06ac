//! Runs a plan's clients against a primitive, and checks each grant against the valid leases.

use std::{
    cell::{Cell, RefCell},
    collections::BTreeMap,
    error::Error,
    sync::Arc,
};

use futures_util::future::join_all;
use locklab_locks::{
    AcquireError, Lease, OwnerToken, ReentrantLock, ReleaseOutcome, RetryOptions, RetryPolicy,
    RwLock, Semaphore, fault::Action, lease::metrics::LeaseMetrics, random::RandomSource,
};
use tokio::{
    runtime,
    time::{self, Duration, Instant},
};

use super::{
    PROCESSES, PrimitiveCase, SPEEDUP, TTL,
    history::{self, Operation, Role},
};
use crate::{
    fake_redis::{Server, resp::Reply},
    network::{Break, Cut, Network},
    process::redis_client,
    schedule::{Buyer, Plan},
    simulation::{Seen, run_events},
};

const NAME: &str = "job";
const KEYS: [&str; 4] = ["semaphore:job", "rwlock:job", "rwlock-waiting:job", "reentrant:job"];
/// Longer than all work and all faults together.
const LOCK_TIMEOUT: Duration = Duration::from_secs(30);
/// A client that is to crash does so as a waiter if it has no lease by then.
const CRASH_AFTER: Duration = Duration::from_millis(100);

pub(super) fn play(
    case: &PrimitiveCase<'_>,
    plan: &Plan,
    seed: u64,
) -> Result<Seen, Box<dyn Error>> {
    let runtime =
        runtime::Builder::new_current_thread().enable_time().start_paused(true).build()?;
    runtime.block_on(async { Ok(Run::begin(case, plan, seed).await?.play().await) })
}

struct Process {
    semaphore: Semaphore,
    rw_lock: RwLock,
    reentrant: ReentrantLock,
}

struct Run<'a> {
    case: &'a PrimitiveCase<'a>,
    plan: &'a Plan,
    network: Network,
    processes: Vec<Process>,
    began: Instant,
    /// The lease of each client that is working.
    leases: RefCell<BTreeMap<usize, (Role, Lease)>>,
    findings: RefCell<Vec<String>>,
    /// How many leases ended during their work.
    expired: Cell<u64>,
}

impl<'a> Run<'a> {
    async fn begin(
        case: &'a PrimitiveCase<'a>,
        plan: &'a Plan,
        seed: u64,
    ) -> Result<Self, Box<dyn Error>> {
        RandomSource::seed_thread(seed);
        let source = RandomSource::default();
        let mut server = Server::drifting(0, &source);
        server.mutation = case.mutation;
        let network = Network::new(vec![server], source.draw());
        tokio::spawn(network.clone().run());
        let mut processes = Vec::new();
        for number in 0..PROCESSES {
            let redis = Arc::new(redis_client(&network, number).await?);
            processes.push(Process {
                semaphore: Semaphore::new(Arc::clone(&redis), LeaseMetrics::noop()),
                rw_lock: RwLock::new(Arc::clone(&redis), LeaseMetrics::noop()),
                reentrant: ReentrantLock::new(redis, LeaseMetrics::noop()),
            });
        }
        network.go_at(plan.pace);
        let (leases, findings, expired) = Default::default();
        let began = Instant::now();
        Ok(Self { case, plan, network, processes, began, leases, findings, expired })
    }

    async fn play(self) -> Seen {
        let clients = (1..).zip(&self.plan.buyers);
        let clients = join_all(clients.map(|(number, client)| self.operate(number, client)));
        let events = run_events(&self.network, self.plan, self.began, async || {});
        let (history, ()) = tokio::join!(clients, events);
        let mut report = Seen { events: self.network.events(), ..Seen::default() };
        report.coverage.lost = self.network.lost();
        report.coverage.expired = self.expired.get();
        report.findings = self.findings.take();
        report.findings.extend(history::fencing_violation(&history));
        if self.case.is_harmless() {
            report.findings.extend(history::progress_violation(&history));
        }
        for key in KEYS {
            if self.network.with(0, |it| it.data().left_ms(key)) == Some(Reply::Number(-1)) {
                report.findings.push(format!("{key} never expires"));
            }
        }
        report.told = history.iter().zip(&self.plan.buyers).map(describe).map(Some).collect();
        report
    }

    fn now_ms(&self) -> u64 {
        self.began.elapsed().as_millis() as u64
    }

    fn report(&self, finding: String) {
        self.findings.borrow_mut().push(finding);
    }

    /// Cuts off a client's process. To Redis, that is the same as a pause or a crash.
    fn partition_client(&self, client: &Buyer, length: Duration) {
        let until_ms = self.network.now_ms() + length.as_millis() as u64;
        self.network.cut(Cut { host: client.process, server: 0, until_ms });
    }

    async fn acquire(
        &self,
        client: &Buyer,
        role: Role,
        policy: RetryPolicy,
    ) -> Result<Option<Lease>, AcquireError> {
        let is_event_driven = matches!(policy, RetryPolicy::Notify | RetryPolicy::Fifo);
        let base = Duration::from_millis(100);
        let retry = &RetryOptions {
            policy,
            base,
            // Polling must not make up for a missed notification.
            cap: if is_event_driven { LOCK_TIMEOUT } else { base },
            max_retries: u32::MAX,
            wait: LOCK_TIMEOUT,
            seed: client.seed,
            ..RetryOptions::default()
        };
        let Process { semaphore, rw_lock, reentrant } = &self.processes[client.process];
        match role {
            Role::Permit(permits) => semaphore.acquire_with(NAME, permits, TTL, retry).await,
            Role::Reader => rw_lock.read_with(NAME, TTL, retry).await,
            Role::Writer => rw_lock.write_with(NAME, TTL, retry).await,
            Role::Owner(owner) => {
                let owner = OwnerToken::drawn_from(&RandomSource::seeded(owner));
                reentrant.acquire_with(NAME, &owner, TTL, retry).await
            }
        }
    }

    /// Acquires, works and releases, with the client's fault.
    async fn operate(&self, number: usize, client: &Buyer) -> Operation {
        time::sleep(Duration::from_millis(client.comes_ms)).await;
        let role = self.case.role(self.plan, client);
        let action = client.fault.map(|fault| fault.action);
        if action == Some(Action::DropReply) {
            self.network.lose(Break { host: client.process, server: 0, is_done: true });
        }
        let crashes = action == Some(Action::Crash);
        let timeout = client.leaves_ms.map_or(2 * LOCK_TIMEOUT, Duration::from_millis);
        let timeout = if crashes { CRASH_AFTER } else { timeout };
        let asked_ms = self.now_ms();
        let result = time::timeout(timeout, self.acquire(client, role, client.policy)).await;
        let waited = asked_ms..self.now_ms();
        let mut held = None;
        let mut fencing_token = None;
        let outcome = match result {
            Ok(Ok(Some(lease))) => {
                fencing_token = lease.fencing_token();
                let end = self.hold(number, client, role, lease).await;
                held = Some(waited.end..self.now_ms());
                format!("held from {} to {} ms, {end}", waited.end, self.now_ms())
            }
            Ok(Ok(None)) => {
                self.report(format!("client {number} never got the lock"));
                "timed out".to_owned()
            }
            Ok(Err(error)) => error.to_string(),
            Err(_) if crashes => {
                self.partition_client(client, 2 * TTL);
                "crashed while waiting".to_owned()
            }
            Err(_) => "cancelled while waiting".to_owned(),
        };
        Operation { number, role, waited, held, fencing_token, outcome }
    }

    /// Works under a lease, and returns how it ended.
    async fn hold(&self, number: usize, client: &Buyer, role: Role, lease: Lease) -> String {
        let holders = self.valid_leases();
        if is_valid(&lease)
            && !role.is_compatible_with(&holders.values().copied().collect::<Vec<_>>())
        {
            let holders: Vec<_> = holders.keys().map(usize::to_string).collect();
            let holders = holders.join(", ");
            self.report(format!("client {number} got a lease that conflicts with: {holders}"));
        }
        let ended = lease.ended();
        self.leases.borrow_mut().insert(number, (role, lease));
        if let Role::Owner(_) = role {
            self.reenter(number, client, role).await;
        }
        let action = client.fault.map(|fault| fault.action);
        if let Some(Action::Pause(length)) = action {
            self.partition_client(client, length / SPEEDUP);
            time::sleep(length / SPEEDUP).await;
        }
        let is_expired = time::timeout(client.work, ended).await.is_ok();
        self.expired.set(self.expired.get() + u64::from(is_expired));
        let Some((_, lease)) = self.leases.borrow_mut().remove(&number) else {
            return String::new();
        };
        if action == Some(Action::Crash) {
            lease.crash();
            return "crashed".to_owned();
        }
        if client.leaves_ms.is_some() {
            return "dropped".to_owned();
        }
        let deadline = lease.deadline();
        let outcome = lease.release().await;
        let is_gone = matches!(outcome, ReleaseOutcome::Expired | ReleaseOutcome::Stolen);
        if is_gone && deadline.is_some_and(is_unexpired) {
            self.report(format!("client {number} lost its lease before its deadline"));
        }
        <&str>::from(outcome).to_owned()
    }

    /// Takes and releases a nested lease, which must not wait.
    async fn reenter(&self, number: usize, client: &Buyer, role: Role) {
        match self.acquire(client, role, RetryPolicy::None).await {
            Ok(Some(nested)) => {
                let _ = nested.release().await;
            }
            Ok(None) if self.valid_leases().contains_key(&number) => {
                self.report(format!("client {number} was blocked by its own lease"));
            }
            Ok(None) | Err(_) => {}
        }
    }

    fn valid_leases(&self) -> BTreeMap<usize, Role> {
        let leases = self.leases.borrow();
        let valid = leases.iter().filter(|(_, (_, lease))| is_valid(lease));
        valid.map(|(number, (role, _))| (*number, *role)).collect()
    }
}

/// Whether a deadline has not passed, with a margin for the drift of the server's clock.
fn is_unexpired(deadline: Instant) -> bool {
    deadline > Instant::now() + TTL / 100
}

fn is_valid(lease: &Lease) -> bool {
    !lease.has_ended() && lease.deadline().is_none_or(is_unexpired)
}

fn describe((operation, client): (&Operation, &Buyer)) -> String {
    let Operation { number, role, outcome, .. } = operation;
    let process = client.process + 1;
    let policy = client.policy.name();
    let fault = match client.fault.map(|fault| fault.action) {
        Some(Action::Pause(_)) => ", paused",
        Some(Action::DropReply) => ", next reply lost",
        _ => "",
    };
    format!("client {number} in process {process} ({role}, retry={policy}{fault}) → {outcome}")
}
