//! Learns from the serial runs how a request is refused, whatever its status or protocol.
//!
//! A request is refused if it leaves out writes that it makes when it works, and replies differently.
//!
//! ```text
//! A: UPDATE stock, INSERT audit -> {"success": true}
//! B:               INSERT audit -> {"success": false}
//! ```

use std::{
    collections::{BTreeMap, BTreeSet},
    slice,
};

use crate::app::{
    judge::{
        cache_fill::{self, KeyUse, LaterWork},
        generated::Generated,
        writes,
    },
    model::{
        behavior::{self, Behavior, LastingWrite, ReplyDistance, ReplyWords, Writes},
        encoding,
        history::History,
        ids::Role,
        statement::{parsed::MESSAGE_COMMANDS, reply::Reply, sql_facts::Kind},
        step::Step,
        tokens, word_lists,
    },
    project::{ignored_data::Ignored, operation::Operation},
};

/// What the serial runs show of one operation.
#[derive(Debug, Clone, Default)]
pub(super) struct Refusals {
    /// What it writes when it works.
    writes: Writes,
    success_replies: Vec<ReplyWords>,
    refusal_replies: Vec<ReplyWords>,
    /// Whether it has left out writes in a serial run, so that only its words tell how it fared.
    pub depends_on_words: bool,
}

impl Refusals {
    /// `samples` are its executions with the status of a success, those that ran first at the front.
    pub(super) fn learn(operation: &Operation, samples: &[Behavior]) -> Self {
        // The user's own `success` rule replaces what would be learned here.
        if operation.success.is_some() {
            return Self::default();
        }
        let working = samples.iter().find(|it| !it.writes.is_empty());
        let Some(Behavior { writes, .. }) = working else { return Self::default() };

        let has_worked = |sample: &&Behavior| sample.writes.keys().eq(writes.keys());
        let successes = samples.iter().filter(has_worked);
        let mut success_replies = Vec::from_iter(successes.map(|it| it.reply.clone()));
        // The generated words of a recorded reply were unknown when it was read.
        let recorded = operation.recorded().map(|request| &request.behavior).filter(has_worked);
        success_replies.extend(recorded.map(|it| it.reply.clone().shared_with(&success_replies)));
        let is_refused = |sample: &&Behavior| {
            needed_distance(&sample.writes, writes)
                .is_some_and(|it| sample.reply.distance(&success_replies) >= it)
        };
        let refusal_replies =
            samples.iter().filter(is_refused).map(|it| it.reply.clone()).collect();
        let depends_on_words = samples.iter().any(|it| it.writes.len() < writes.len());
        Self { writes: writes.clone(), success_replies, refusal_replies, depends_on_words }
    }

    /// Whether an operation has left out its writes, and replied differently.
    pub(super) fn is_refused(
        &self,
        run: &History,
        role: Role,
        ignored: &Ignored,
        generated: &Generated,
    ) -> bool {
        let needed = needed_distance(&stable_writes(run, role, ignored, generated), &self.writes);
        needed.is_some_and(|it| reply(run, role, generated).distance(&self.success_replies) >= it)
    }

    /// Whether it has replied as a serial refusal does, whatever it wrote.
    pub(super) fn has_refusal_reply(
        &self,
        run: &History,
        role: Role,
        generated: &Generated,
    ) -> bool {
        !self.refusal_replies.is_empty() && {
            let reply = reply(run, role, generated);
            reply.distance(&self.refusal_replies) == ReplyDistance::Same
                && reply.distance(&self.success_replies) != ReplyDistance::Same
        }
    }
}

/// How much the reply must differ for these writes to be those of a refusal. `None` if they are all
/// of the `working` ones, or include other work, as the second click on a toggle does.
fn needed_distance(own: &Writes, working: &Writes) -> Option<ReplyDistance> {
    let is_usual = |(name, write): (&String, &LastingWrite)| {
        working.get(name).is_some_and(|it| write.values.is_subset(&it.values))
    };
    // A request that wrote nothing, or only a log, is refused even if just a number differs.
    //   works:   UPDATE stock, INSERT audit -> {"code": 0}
    //   refused:               INSERT audit -> {"code": 4001}
    // A request that did a part of the work may have succeeded, so its wording must differ.
    //   works:      INSERT cart, UPDATE stock -> {"items": 1}
    //   also works:              UPDATE stock -> {"items": 2}
    let distance = if own.values().all(|write| write.is_blind) {
        ReplyDistance::Values
    } else {
        ReplyDistance::Wording
    };
    (own.len() < working.len() && own.iter().all(is_usual)).then_some(distance)
}

/// Whether a replayed request has left out a recorded write, and replied differently. Additional
/// writes do not make it a success, because a login page may write too.
///
/// ```text
/// recorded: INSERT orders -> "Thank you"
/// replayed: INSERT visits -> "Please log in"
/// ```
pub(super) fn deviates(recorded: &Behavior, run: &History, role: Role, ignored: &Ignored) -> bool {
    let own = writes(run, role, ignored);
    let needed = needed_distance(&own, &recorded.writes).unwrap_or(ReplyDistance::Wording);
    recorded.writes.keys().any(|name| !own.contains_key(name))
        && reply(run, role, &Generated::default()).distance(slice::from_ref(&recorded.reply))
            >= needed
}

pub(crate) fn behavior(
    run: &History,
    role: Role,
    ignored: &Ignored,
    generated: &Generated,
) -> Behavior {
    let writes = stable_writes(run, role, ignored, generated);
    Behavior { writes, reply: reply(run, role, generated) }
}

pub(super) fn reply(run: &History, role: Role, generated: &Generated) -> ReplyWords {
    let ids = run.new_ids();
    let is_generated = |word: &str| ids.contains(word) || generated.has_word(run, word);
    let response = run.exchanges_of(role).next_back();
    response.map(|response| ReplyWords::of(response, &is_generated)).unwrap_or_default()
}

/// The writes of an operation, without their generated values.
fn stable_writes(run: &History, role: Role, ignored: &Ignored, generated: &Generated) -> Writes {
    let mut writes = writes(run, role, ignored);
    for write in writes.values_mut() {
        write.values.retain(|word| !generated.has_word(run, word));
    }
    writes
}

/// The steps of an operation that make a lasting change, other than to a lock, a session or a TTL.
fn work<'a>(run: &'a History, role: Role, ignored: &Ignored) -> Vec<&'a Step> {
    let is_work = |step: &&Step| match step.statement.kind {
        // A cache hit may renew its key, and TTLs are not compared.
        Kind::Redis if step.statement.only_sets_ttl() => false,
        Kind::Redis => writes::is_lasting(run, step, ignored) && !is_lock_or_session(run, step),
        _ => writes::is_lasting_work(run, step, ignored),
    };
    run.steps_of(role).filter(is_work).collect()
}

/// The Redis keys that an operation writes, each classified as a cache fill or as work.
pub(super) fn key_uses<'a>(
    run: &'a History,
    role: Role,
    ignored: &Ignored,
) -> BTreeMap<&'a Vec<u8>, KeyUse> {
    let work = work(run, role, ignored);
    let keys = BTreeSet::from_iter(work.iter().flat_map(|step| &step.statement.keys));
    let classify = |key: &'a Vec<u8>| {
        let later_work = match work.last() {
            Some(last) if !last.statement.keys.contains(key) => LaterWork::Present,
            _ => LaterWork::Absent,
        };
        (key, cache_fill::classify(run, role, key, later_work))
    };
    keys.into_iter().map(classify).collect()
}

/// Summarizes the work of an operation, so that two executions can be compared. Cache fills are
/// left out, because a hit skips them without being refused.
pub(super) fn writes(run: &History, role: Role, ignored: &Ignored) -> Writes {
    let ids = run.new_ids();
    let reads = Vec::from_iter(run.steps_of(role).filter(|step| step.is_read()));
    let uses = key_uses(run, role, ignored);
    let mut summary = Writes::new();
    for Step { statement, reply, .. } in work(run, role, ignored) {
        if !statement.keys.is_empty() && statement.keys.iter().all(|key| uses[key] != KeyUse::Other)
        {
            continue;
        }
        let appends =
            statement.commands.iter().any(|(name, _)| MESSAGE_COMMANDS.contains(&name.as_str()));
        let only_adds =
            appends || statement.is_insert() && statement.clauses.assignments.is_empty();
        let is_read = |read: &&Step| {
            !read.statement.tables.is_disjoint(&statement.tables)
                || !read.statement.keys.is_disjoint(&statement.keys)
        };
        // A write needs the same name in every run, which is normally its label. But a script's
        // label changes once Redis has cached it, and an insert's label depends on its number of
        // rows. Those are named by their hash and their table.
        let name =
            statement.script_hash.as_ref().or(statement.target.as_ref().filter(|_| only_adds));
        let write = summary
            .entry(name.cloned().unwrap_or_else(|| statement.label().0.to_string()))
            .or_default();
        write.rows += match reply {
            Reply::Written { matched, .. } => *matched,
            Reply::Rows { count, .. } => *count as u64,
            _ => 1,
        };
        write.is_blind = only_adds && !reads.iter().any(is_read);
        // An update that sets other values is other work, not a refusal.
        //   first click:  UPDATE likes SET state = 'on', INSERT notifications
        //   second click: UPDATE likes SET state = 'off'
        // The values of inserts, appends and scripts are not kept. A refusal may log another text.
        if name.is_none() && !appends {
            for value in &statement.clauses.values {
                let words = behavior::stable_words(value).filter(|word| !ids.contains(word));
                write.values.extend(words.map(str::to_owned));
            }
        }
    }
    summary
}

/// Whether a Redis command takes or releases a lock, or saves a session.
pub(super) fn is_lock_or_session(run: &History, write: &Step) -> bool {
    let keys = &write.statement.keys;
    let is_lock = keys.iter().all(|key| is_released(run, write.role(), key));
    let is_session = keys.iter().all(|key| word_lists::SESSIONS.has_word_of(&encoding::text(key)));
    is_lock || is_session && !write.statement.may_delete_key()
}

/// Whether an operation creates a key and then removes it, and so leaves it as it found it. After
/// an expiry, the removal changes nothing. Case: `everyday-redis-lock_script`.
pub(crate) fn is_released(run: &History, role: Role, key: &[u8]) -> bool {
    let uses = run.steps_of(role).filter(|step| step.statement.keys.contains(key));
    let mut uses = uses.skip_while(|it| !it.has_effect() && !it.statement.is_redis_claim());
    let Some(Step { statement: acquire, .. }) = uses.next() else { return false };
    let Some(release) = uses.filter(|it| it.statement.may_delete_key()).last() else {
        return false;
    };
    // An owner's token is a long argument, other than a key or a number, that both steps pass. It
    // looks generated, or the rival does not know it.
    //   acquire: EVALSHA <one script>     1 lock 9f3c27ab41 30000
    //   release: EVALSHA <another script> 1 lock 9f3c27ab41
    let is_private_word = |value: &String| {
        value.len() >= behavior::ID_MIN
            && tokens::words(value).len() == 1
            && run.steps_of(role.other()).all(|it| !it.statement.clauses.values.contains(value))
    };
    let is_token = |value: &String| {
        !acquire.keys.contains(value.as_bytes())
            && value.parse::<f64>().is_err()
            && (behavior::stable_words(value).next().is_none() || is_private_word(value))
            && release.statement.clauses.values.contains(value)
    };
    acquire.is_redis_claim()
        || match &run.state.key_changes {
            // Redis is the only store, so every changed key is known.
            Some(changes) => changes.iter().all(|change| change.key.1 != key),
            // With an SQL database, a script's keys are not read back, so the token is the
            // evidence. The same script with the same token may be a repeat rather than a release.
            None => {
                acquire.script_hash != release.statement.script_hash
                    && acquire.clauses.values.iter().any(is_token)
            }
        }
}
