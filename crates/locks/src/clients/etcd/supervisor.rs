//! The etcd supervisor: probes the members, selects the active one, authenticates, and checks that
//! it accepts writes.

use std::{
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
    time::Duration,
};

use etcd_client::{Client, Compare, CompareOp, GetOptions, Txn, TxnOp};
use futures_util::{StreamExt, stream::FuturesUnordered};
use tokio::{
    sync::watch,
    time::{self, Instant},
};

use super::{
    errors,
    options::Login,
    quota, same_cluster,
    tls::{self, MemberAddress},
};
use crate::clients::{client_state::ClientState, status::ServerStatus};

/// What all keys of locks begin with.
pub(super) const KEYS: &str = "locklab/";
/// How much later than another member the present one may answer, and still be used.
const GRACE: Duration = Duration::from_millis(200);
/// The probe timeout. A member that has lost its leader may have dropped the request.
const LOOK: Duration = Duration::from_secs(1);

/// Where commands go.
#[derive(Debug, Clone, Copy)]
pub(super) struct Route {
    /// The member that is used, if one can be.
    pub(super) member: Option<usize>,
    /// Grows when commands without an answer have to be sent again, because there is another
    /// member, another leader, or another login.
    pub(super) epoch: u64,
    /// Since when a member can be used, or since when none can.
    pub(super) since: Instant,
    /// Whether it makes sense to wait for a member, because one may be back at any moment.
    pub(super) may_come: bool,
    /// The term of the leader. It changes with each election.
    term: u64,
}

impl Route {
    pub(super) fn unknown() -> Self {
        Self { member: None, epoch: 0, since: Instant::now(), may_come: true, term: 0 }
    }
}

/// A member's response to a linearizable read.
enum Seen {
    /// The member has answered. Holds the term of its leader.
    Answer(u64),
    /// The auth token is missing or expired. Holds the server's message.
    Stranger(String),
    /// The member rejected the read, possibly for a missing permission.
    Refusal,
    /// There is no answer, for this reason.
    Silence(String),
}

pub(super) struct Supervisor {
    pub(super) members: Arc<[Client]>,
    pub(super) addresses: Vec<MemberAddress>,
    pub(super) login: Login,
    pub(super) route: watch::Sender<Route>,
    /// Whether the members were found to belong to different clusters.
    pub(super) are_separate: AtomicBool,
    pub(super) timeout: Duration,
    pub(super) client_state: Arc<ClientState>,
}

impl Supervisor {
    /// Runs until every client is dropped.
    pub(super) async fn run(self) {
        let probes = async {
            while self.client_state.until_due().await {
                self.probe().await;
            }
        };
        tokio::select! {
            () = probes => {}
            // A member that takes long to say how full it is delays no probe.
            () = quota::watch(&self.members, &self.client_state.metrics) => {}
            () = self.compare() => {}
        }
    }

    /// Periodically checks that all members belong to one cluster. Never returns.
    async fn compare(&self) {
        loop {
            let mut are_separate = same_cluster::are_separate(&self.members, KEYS).await;
            if are_separate {
                // Once is no proof: a member whose process has paused may answer with old data
                // (etcd 20418).
                are_separate = same_cluster::are_separate(&self.members, KEYS).await;
            }
            if self.are_separate.swap(are_separate, Ordering::Relaxed) != are_separate {
                self.client_state.is_doubted.store(true, Ordering::Relaxed);
                self.client_state.suspect.notify_one();
            }
            time::sleep(same_cluster::PAUSE).await;
        }
    }

    /// Probes all members, keeps the active one if it replies, and publishes the result.
    pub(super) async fn probe(&self) {
        let before = *self.route.borrow();
        let is_doubted = self.client_state.is_doubted.swap(false, Ordering::Relaxed);
        let is_known = self.client_state.status.borrow().is_healthy() && !is_doubted;
        let (member, seen) = match self.choose(before.member).await {
            Ok(found) => found,
            Err(found) => return self.tell(before, None, before.term, found),
        };
        let (term, status) = match seen {
            Seen::Answer(term) if is_known && before.member == Some(member) => {
                (term, ServerStatus::Fit)
            }
            Seen::Answer(term) => (term, self.examine(member, None).await),
            // After a login, the route has to change, so that commands are sent again.
            Seen::Stranger(said) => (0, self.examine(member, Some(&said)).await),
            Seen::Refusal | Seen::Silence(_) => (0, self.examine(member, None).await),
        };
        let is_used = matches!(status, ServerStatus::Fit | ServerStatus::Unfit(_));
        self.tell(before, is_used.then_some(member), term, status);
    }

    /// The first member that responds, or the current one if it responds soon after. Fails if none
    /// does.
    async fn choose(&self, present: Option<usize>) -> Result<(usize, Seen), ServerStatus> {
        let look = |(index, member): (usize, &Client)| {
            let member = member.clone();
            async move { (index, look(member).await) }
        };
        let mut looks: FuturesUnordered<_> = self.members.iter().enumerate().map(look).collect();
        let (mut preferred, mut other, mut silence) = (present, None, None);
        let mut until = Instant::now() + LOOK.min(self.timeout);
        while let Ok(Some((member, seen))) = time::timeout_at(until, looks.next()).await {
            match seen {
                Seen::Silence(why) => {
                    silence = Some(why);
                    preferred = preferred.filter(|&preferred| preferred != member);
                }
                seen if preferred.is_none_or(|preferred| preferred == member) => {
                    return Ok((member, seen));
                }
                seen => {
                    until = until.min(Instant::now() + GRACE);
                    other.get_or_insert((member, seen));
                }
            }
            if preferred.is_none()
                && let Some(other) = other.take()
            {
                return Ok(other);
            }
        }
        if let Some(other) = other {
            return Ok(other);
        }
        let Some(said) = silence else {
            return Err(ServerStatus::Away("all members timed out".into()));
        };
        Err(match tls::trouble(&self.addresses).await {
            Some(why) => ServerStatus::Unfit(why.into()),
            None => ServerStatus::Away(
                format!("no reachable member has a leader. One member reported: {said}").into(),
            ),
        })
    }

    /// Authenticates if needed, and checks the write permission and the quota without writing.
    async fn examine(&self, member: usize, stranger: Option<&str>) -> ServerStatus {
        let mut client = self.members[member].clone();
        let ask = async {
            if let Some(said) = stranger
                && let Err(reason) = self.log_in(&mut client, said).await
            {
                return Some(reason);
            }
            // No key has a revision below 0, so this never writes.
            let never = Compare::create_revision(KEYS, CompareOp::Less, 0);
            let put = Txn::new().when([never]).and_then([TxnOp::put(KEYS, "", None)]);
            let mut tries = FuturesUnordered::new();
            let answer = loop {
                let (mut client, put) = (client.clone(), put.clone());
                tries.push(async move { client.txn(put).await });
                // A member that has just got another leader may have lost the question.
                if let Ok(Some(answer)) = time::timeout(LOOK, tries.next()).await {
                    break answer;
                }
            };
            let error = answer.err()?;
            let status = errors::server_status(&error, KEYS);
            Some(status.unwrap_or_else(|| ServerStatus::Away(errors::said(&error).into())))
        };
        match time::timeout(self.timeout, ask).await {
            Ok(None) if self.are_separate.load(Ordering::Relaxed) => {
                ServerStatus::Unfit(same_cluster::WHY.into())
            }
            Ok(status) => status.unwrap_or(ServerStatus::Fit),
            Err(_) => ServerStatus::Away(
                "writes timed out on all members; etcd needs a majority of its members to be up"
                    .into(),
            ),
        }
    }

    /// Authenticates after a member has rejected a request as unauthenticated.
    async fn log_in(&self, client: &mut Client, said: &str) -> Result<(), ServerStatus> {
        let user = self.login.read().map_err(|why| ServerStatus::Refusing(why.into()))?;
        let Some((user, password)) = user else {
            let why = format!(
                "authentication is required ({said}). Add a user and password, as in \
                 http://user:password@host:port"
            );
            return Err(ServerStatus::Refusing(why.into()));
        };
        match client.update_user(Some((user.clone(), password))).await {
            Err(error) if errors::is_answer(&error) && !errors::has_no_users(&error) => {
                let own = errors::said(&error);
                let why = format!(
                    "authentication failed for {user} ({own}). Check the user name and password"
                );
                Err(ServerStatus::Refusing(why.into()))
            }
            Err(error) if !errors::has_no_users(&error) => {
                Err(ServerStatus::Away(errors::said(&error).into()))
            }
            _ => Ok(()),
        }
    }

    /// Publishes where commands go.
    fn tell(&self, before: Route, member: Option<usize>, term: u64, status: ServerStatus) {
        if let (Some(before), Some(after)) = (before.member, member)
            && before != after
        {
            let backend = self.client_state.name();
            tracing::warn!(backend, before, after, "switched to another member");
        }
        let is_new = (member, term) != (before.member, before.term);
        let may_come = matches!(status, ServerStatus::Away(_));
        // Publish the status first, so that a caller woken by the new route sees it.
        self.client_state.publish_status(status);
        self.route.send_if_modified(|route| {
            let since = match member.is_some() == before.member.is_some() {
                true => before.since,
                false => Instant::now(),
            };
            let epoch = before.epoch + u64::from(is_new && member.is_some());
            *route = Route { member, epoch, since, may_come, term };
            is_new || may_come != before.may_come
        });
    }
}

/// Sends a linearizable read of the lock prefix, which needs a leader and the read permission.
async fn look(mut member: Client) -> Seen {
    let only_count = GetOptions::new().with_count_only();
    match member.get(KEYS, Some(only_count)).await {
        Ok(found) => Seen::Answer(found.header().map_or(0, |header| header.raft_term())),
        Err(error) if errors::is_stranger(&error) => Seen::Stranger(errors::said(&error)),
        Err(error) if errors::is_answer(&error) => Seen::Refusal,
        Err(error) => Seen::Silence(errors::said(&error)),
    }
}
