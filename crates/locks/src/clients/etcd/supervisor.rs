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
    RESEND_AFTER, errors,
    options::Login,
    probe_timeout, quota, same_cluster,
    tls::{self, MemberAddress},
};
use crate::clients::{
    backend_timeout::backend_timeout, client_state::ClientState, status::ServerStatus,
};

/// What all keys of locks begin with.
pub(super) const KEYS: &str = "locklab/";
/// How much later than another member the present one may answer, and still be used.
const GRACE: Duration = Duration::from_millis(200);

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
    pub(super) may_recover: bool,
    /// The term of the leader. It changes with each election.
    term: u64,
}

impl Route {
    pub(super) fn unknown() -> Self {
        Self { member: None, epoch: 0, since: Instant::now(), may_recover: true, term: 0 }
    }
}

/// A member's response to a linearizable read.
enum MemberProbe {
    /// The member has answered. Holds the term of its leader.
    Healthy(u64),
    /// The auth token is missing or expired. Holds the server's message.
    Unauthenticated(String),
    /// The member rejected the read, possibly for a missing permission.
    Rejected,
    /// There is no answer, for this reason.
    Unreachable(String),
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
            while self.client_state.wait_for_next_probe().await {
                self.probe().await;
            }
        };
        tokio::select! {
            () = probes => {}
            // A member that takes long to say how full it is delays no probe.
            () = quota::watch(&self.members, &self.client_state.metrics) => {}
            () = self.watch_cluster_identity() => {}
        }
    }

    /// Periodically checks that all members belong to one cluster. Never returns.
    async fn watch_cluster_identity(&self) {
        let compare =
            || same_cluster::are_separate(&self.members, KEYS, probe_timeout(self.timeout));
        loop {
            let mut are_separate = compare().await;
            if are_separate {
                // Once is no proof: a member whose process has paused may answer with old data
                // (etcd 20418).
                are_separate = compare().await;
            }
            if self.are_separate.swap(are_separate, Ordering::Relaxed) != are_separate {
                self.client_state.needs_full_check.store(true, Ordering::Relaxed);
                self.client_state.probe_trigger.notify_one();
            }
            time::sleep(same_cluster::CHECK_INTERVAL).await;
        }
    }

    /// Probes all members, keeps the active one if it replies, and publishes the result.
    pub(super) async fn probe(&self) {
        let before = *self.route.borrow();
        let needs_full_check = self.client_state.needs_full_check.swap(false, Ordering::Relaxed);
        let is_known = self.client_state.status.borrow().is_healthy() && !needs_full_check;
        let (member, probe_result) = match self.select_member(before.member).await {
            Ok(found) => found,
            Err(found) => return self.publish_route(before, None, before.term, found),
        };
        let (term, status) = match probe_result {
            MemberProbe::Healthy(term) if is_known && before.member == Some(member) => {
                (term, ServerStatus::Fit)
            }
            MemberProbe::Healthy(term) => (term, self.check_writable(member, None).await),
            // After a login, the route has to change, so that commands are sent again.
            MemberProbe::Unauthenticated(message) => {
                (0, self.check_writable(member, Some(&message)).await)
            }
            MemberProbe::Rejected | MemberProbe::Unreachable(_) => {
                (0, self.check_writable(member, None).await)
            }
        };
        let is_used = matches!(status, ServerStatus::Fit | ServerStatus::Unfit(_));
        self.publish_route(before, is_used.then_some(member), term, status);
    }

    /// The first member that responds, or the current one if it responds soon after. Fails if none
    /// does.
    async fn select_member(
        &self,
        current: Option<usize>,
    ) -> Result<(usize, MemberProbe), ServerStatus> {
        let probe_member = |(index, member): (usize, &Client)| {
            let member = member.clone();
            async move { (index, probe_member(member).await) }
        };
        let mut probes: FuturesUnordered<_> =
            self.members.iter().enumerate().map(probe_member).collect();
        let mut preferred = current;
        let mut other = None;
        let mut last_error = None;
        let mut until = Instant::now() + probe_timeout(self.timeout).min(self.timeout);
        while let Ok(Some((member, probe_result))) = time::timeout_at(until, probes.next()).await {
            match probe_result {
                MemberProbe::Unreachable(why) => {
                    last_error = Some(why);
                    preferred = preferred.filter(|&preferred| preferred != member);
                }
                probe_result if preferred.is_none_or(|preferred| preferred == member) => {
                    return Ok((member, probe_result));
                }
                probe_result => {
                    until = until.min(Instant::now() + GRACE);
                    other.get_or_insert((member, probe_result));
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
        let Some(message) = last_error else {
            return Err(ServerStatus::Away("all members timed out".into()));
        };
        Err(match tls::diagnose_tls(&self.addresses).await {
            Some(why) => ServerStatus::Unfit(why.into()),
            None => ServerStatus::Away(
                format!("no reachable member has a leader. One member reported: {message}").into(),
            ),
        })
    }

    /// Authenticates if needed, and checks the write permission and the quota without writing.
    async fn check_writable(&self, member: usize, auth_error: Option<&str>) -> ServerStatus {
        let mut client = self.members[member].clone();
        let check = async {
            if let Some(message) = auth_error
                && let Err(reason) = self.log_in(&mut client, message).await
            {
                return Some(reason);
            }
            // No key has a revision below 0, so this never writes.
            let never = Compare::create_revision(KEYS, CompareOp::Less, 0);
            let put = Txn::new().when([never]).and_then([TxnOp::put(KEYS, "", None)]);
            let mut in_flight = FuturesUnordered::new();
            let response = loop {
                let mut client = client.clone();
                let put = put.clone();
                in_flight.push(async move { client.txn(put).await });
                // A member that has just got another leader may have lost the question.
                if let Ok(Some(response)) = backend_timeout(RESEND_AFTER, in_flight.next()).await {
                    break response;
                }
            };
            let error = response.err()?;
            let status = errors::server_status(&error, KEYS);
            Some(status.unwrap_or_else(|| ServerStatus::Away(errors::error_message(&error).into())))
        };
        match backend_timeout(self.timeout, check).await {
            Ok(None) if self.are_separate.load(Ordering::Relaxed) => {
                ServerStatus::Unfit(same_cluster::SEPARATE_CLUSTERS.into())
            }
            Ok(status) => status.unwrap_or(ServerStatus::Fit),
            Err(_) => ServerStatus::Away(
                "writes timed out on all members; etcd needs a majority of its members to be up"
                    .into(),
            ),
        }
    }

    /// Authenticates after a member has rejected a request as unauthenticated.
    async fn log_in(&self, client: &mut Client, message: &str) -> Result<(), ServerStatus> {
        let user = self.login.read().map_err(|why| ServerStatus::Refusing(why.into()))?;
        let Some((user, password)) = user else {
            let why = format!(
                "authentication is required ({message}). Add a user and password, as in \
                 http://user:password@host:port"
            );
            return Err(ServerStatus::Refusing(why.into()));
        };
        match client.update_user(Some((user.clone(), password))).await {
            Err(error) if errors::is_server_reply(&error) && !errors::is_auth_disabled(&error) => {
                let detail = errors::error_message(&error);
                let why = format!(
                    "authentication failed for {user} ({detail}). Check the user name and password"
                );
                Err(ServerStatus::Refusing(why.into()))
            }
            Err(error) if !errors::is_auth_disabled(&error) => {
                Err(ServerStatus::Away(errors::error_message(&error).into()))
            }
            _ => Ok(()),
        }
    }

    /// Publishes where commands go.
    fn publish_route(&self, before: Route, member: Option<usize>, term: u64, status: ServerStatus) {
        if let (Some(before), Some(after)) = (before.member, member)
            && before != after
        {
            let backend = self.client_state.name();
            tracing::warn!(backend, before, after, "switched to another member");
        }
        let is_new = (member, term) != (before.member, before.term);
        let may_recover = matches!(status, ServerStatus::Away(_));
        // Publish the status first, so that a caller woken by the new route sees it.
        self.client_state.publish_status(status);
        self.route.send_if_modified(|route| {
            let since = match member.is_some() == before.member.is_some() {
                true => before.since,
                false => Instant::now(),
            };
            let epoch = before.epoch + u64::from(is_new && member.is_some());
            *route = Route { member, epoch, since, may_recover, term };
            is_new || may_recover != before.may_recover
        });
    }
}

/// Sends a linearizable read of the lock prefix, which needs a leader and the read permission.
async fn probe_member(mut member: Client) -> MemberProbe {
    let only_count = GetOptions::new().with_count_only();
    match member.get(KEYS, Some(only_count)).await {
        Ok(found) => MemberProbe::Healthy(found.header().map_or(0, |header| header.raft_term())),
        Err(error) if errors::is_unauthenticated(&error) => {
            MemberProbe::Unauthenticated(errors::error_message(&error))
        }
        Err(error) if errors::is_server_reply(&error) => MemberProbe::Rejected,
        Err(error) => MemberProbe::Unreachable(errors::error_message(&error)),
    }
}
