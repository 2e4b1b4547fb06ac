//! Holds each sentence of an explanation against the steps that the report shows beside it. It
//! uses only the JSON, and so shares no code with the diagnosis.

use serde_json::Value;

/// One statement of the short schedule. A wait and its end are one.
#[derive(Debug, Clone)]
struct Step {
    actor: String,
    sql: String,
    result: String,
    began: usize,
    ended: usize,
    has_waited: bool,
}

impl Step {
    fn has(&self, words: &[&str]) -> bool {
        words.iter().any(|word| self.sql.contains(word))
    }

    fn is_write(&self) -> bool {
        let statement = self.sql.replace("for update", "");
        let verbs = ["insert ", "update ", "delete ", "stub: ", "email ", "select buy(", "call "];
        verbs.iter().any(|verb| statement.contains(verb))
            || self.sql.starts_with("redis: ") && !self.has(&[": get ", ": exists ", ": ttl "])
    }

    fn is_void(&self) -> bool {
        ["0 rows", "no rows", "nil", "0", "-2"].contains(&self.result.as_str())
    }

    fn is_error(&self) -> bool {
        self.result.starts_with("ERROR")
    }

    fn has_effect(&self) -> bool {
        self.is_write() && !self.is_error() && self.result != "0 rows"
    }
}

struct Schedule {
    steps: Vec<Step>,
    failed: Vec<String>,
    /// The kind and the ends of each edge of the cycle.
    edges: Vec<(String, Step, Step)>,
}

impl Schedule {
    fn of(finding: &Value) -> Self {
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        let mut steps: Vec<Step> = Vec::new();
        let mut failed = Vec::new();
        for (index, line) in finding["conflict"].as_array().unwrap().iter().enumerate() {
            let title = text(&finding["actors"][line["actor"].as_u64().unwrap() as usize]);
            let actor = title.rsplit('(').next().unwrap().trim_end_matches(')').to_owned();
            let result = text(&line["result"]);
            match line["remark"].as_str() {
                Some("resumes") => {
                    let step = steps
                        .iter_mut()
                        .rfind(|step| step.actor == actor && step.has_waited)
                        .unwrap();
                    (step.result, step.ended) = (result, index);
                }
                Some("fails") => failed.push(actor),
                Some(_) => {}
                None => {
                    let has_waited = result == "waits for a lock";
                    let sql = text(&line["statement"]).to_lowercase();
                    steps.push(Step { actor, sql, result, began: index, ended: index, has_waited });
                }
            }
        }
        let step = |index: &Value| steps.iter().find(|step| *index == step.ended).unwrap().clone();
        let edges = finding["dependencies"].as_array().unwrap().iter();
        let edges = edges
            .map(|edge| (text(&edge["kind"]), step(&edge["from"]), step(&edge["to"])))
            .collect();
        Self { steps, failed, edges }
    }

    fn after<'a>(&'a self, step: &'a Step) -> impl Iterator<Item = &'a Step> {
        self.steps.iter().filter(|later| later.actor == step.actor && later.began > step.began)
    }

    fn committed_at(&self, write: &Step) -> usize {
        let commit = self
            .after(write)
            .find(|later| later.sql.starts_with("commit") && !later.sql.contains("begins"));
        commit.map_or(write.ended, |commit| commit.ended)
    }

    fn any(&self, test: impl Fn(&Step) -> bool) -> bool {
        self.steps.iter().any(test)
    }

    /// Whether the steps support a sentence. `None` if no rule knows it.
    fn supports(&self, sentence: &str) -> Option<bool> {
        let says = |words: &str| sentence.contains(words);
        let is_lock = |step: &Step| step.has(&["lock", "for update", " nx", "setnx", "eval"]);
        let waits = self.steps.iter().filter(|step| step.has_waited).count();
        let has_deadlock = self.any(|step| step.result.to_lowercase().contains("deadlock"));
        Some(match () {
            () if says("`FOR UPDATE` locks only rows that exist") => {
                self.any(|step| step.has(&["for update"]))
            }
            () if says("opposite orders")
                || says("shared lock on the row")
                || says("blocks the other's insert") =>
            {
                has_deadlock && waits > 0
            }
            () if says("Both locked a row that does not exist") => {
                self.steps.iter().filter(|step| step.is_void()).count() > 1
            }
            () if says("in the order of its `VALUES`") => {
                self.steps.iter().filter(|step| step.sql.replace(' ', "").contains("),(")).count()
                    > 1
            }
            () if says("a watched key") => {
                self.any(|step| step.result == "nil" && self.failed.contains(&step.actor))
            }
            () if says("aborted") => {
                has_deadlock || self.any(|step| step.result.contains("could not serialize"))
            }
            () if says("found the lock taken") => self.any(|step| {
                is_lock(step)
                    && sentence.starts_with(&step.actor)
                    && self.failed.contains(&step.actor)
            }),
            () if says("sent the same write") => self.any(|read| {
                let is_repeat = |own: &Step| {
                    self.any(|it| it.sql == own.sql && (read.ended..own.began).contains(&it.ended))
                };
                sentence.starts_with(&read.actor) && self.after(read).any(is_repeat)
            }),
            () if says("'s call was committed") => self.any(|call| {
                sentence.starts_with(&call.actor)
                    && self.any(|other| {
                        other.actor != call.actor
                            && other.ended < call.began
                            && call.began < self.committed_at(other)
                    })
            }),
            () if says("create the same object") => {
                self.any(|step| step.has(&["create"]) && step.is_error())
            }
            () if says("lock expired") || says("with another key") => {
                self.steps.iter().filter(|step| is_lock(step)).count() > 1
            }
            () if says("both found it free") => ["A", "B"].iter().all(|actor| {
                self.any(|read| {
                    read.actor == *actor
                        && read.is_void()
                        && self.after(read).any(|it| it.has(&[": set"]) && !it.has(&[" nx"]))
                })
            }),
            () if says("locked a different key") => {
                let key = |step: &Step| step.sql.split(' ').nth(2).map(str::to_owned);
                let mut locks = self.steps.iter().filter(|step| step.has(&[" nx"]));
                locks
                    .next()
                    .is_some_and(|one| locks.any(|it| it.actor != one.actor && key(it) != key(one)))
            }
            () if says("did not get the lock") => {
                self.any(|step| is_lock(step) && self.after(step).any(Step::has_effect))
            }
            () if says("released as soon as")
                || says("released the lock")
                || says("lock ended")
                || says("took the lock") =>
            {
                self.any(|step| is_lock(step) && self.after(step).any(Step::is_write))
            }
            () if says("failed after an earlier step") || says("its client timed out") => {
                self.any(|step| step.has_effect() && self.failed.contains(&step.actor))
            }
            () if says("The write failed") => {
                self.any(|step| step.result.contains("injected")) && self.failed.is_empty()
            }
            () if says("second run") || says("The retry") || says("first run committed") => {
                self.any(|step| step.actor == "A" && step.is_write())
            }
            () => return self.cycle_supports(sentence),
        })
    }

    fn cycle_supports(&self, sentence: &str) -> Option<bool> {
        let says = |words: &str| sentence.contains(words);
        let [(out_kind, read, missed), (back_kind, from, to)] = &self.edges[..] else {
            return Some(false);
        };
        let is_stale = out_kind == "read-write"
            && (!says("changed it") || read.began < missed.ended)
            && missed.has_effect()
            && read.began < self.committed_at(missed);
        let names = |step: &Step| sentence.starts_with(&step.actor);
        let goes_on = |step: &Step| self.after(step).any(Step::is_write);
        Some(match () {
            () if says("overwrote") => {
                names(read)
                    && is_stale
                    && back_kind == "write-write"
                    && from.has_effect()
                    && to.has_effect()
                    && from.ended < to.ended
            }
            () if says("Both missed the cache") => {
                is_stale && (read.is_void() || read.result.is_empty()) && goes_on(read)
            }
            () if says("acted on the old value") => names(read) && is_stale && goes_on(read),
            () if says("found no row in") => {
                names(read)
                    && is_stale
                    && read.is_void()
                    && missed.has(&["insert"])
                    && goes_on(read)
            }
            () if says("They wrote different rows") => {
                is_stale
                    && back_kind == "read-write"
                    && (to.has(&["insert"]) || to.sql != missed.sql)
            }
            () if says("came first") && says("because") => {
                let is_turned_down = if says("violated") { to.is_error() } else { to.is_void() };
                let has_right_end = !says("succeeded") || !self.failed.contains(&to.actor);
                names(to)
                    && is_turned_down
                    && from.ended < to.ended
                    && has_right_end
                    && (!says("again") || self.after(to).any(Step::has_effect))
            }
            () if says("made another write, and failed") => {
                goes_on(to) && self.failed.contains(&to.actor)
            }
            () if says("from a snapshot") => {
                names(read)
                    && out_kind == "read-write"
                    && self.committed_at(missed) < read.ended
                    && self.any(|step| {
                        step.actor == read.actor && step.began < self.committed_at(missed)
                    })
            }
            () if says("waited for a lock") => {
                names(read) && read.has_waited && is_stale && missed.has(&["insert"])
            }
            () if says("a check of its own") => {
                names(read) && out_kind == "read-write" && read.began < self.committed_at(missed)
            }
            () if says("`DELETE` did not see") => {
                names(read) && is_stale && read.has(&["delete"]) && missed.has(&["insert"])
            }
            () if says("missed a write of") => {
                is_stale
                    && back_kind == "write-read"
                    && !to.is_write()
                    && self.committed_at(from) < to.ended
            }
            () if says("read back its write") => {
                names(to)
                    && read.has_effect()
                    && read.ended < from.ended
                    && from.ended < to.ended
                    && !to.is_write()
            }
            () if says("enqueued the job") => {
                names(from)
                    && is_stale
                    && from.ended < self.committed_at(missed)
                    && from.ended < read.began
                    && read.actor.starts_with("worker")
            }
            () if says("wrote the key after") => {
                names(to) && to.has(&["redis"]) && from.ended < to.ended && missed.ended < to.ended
            }
            () if says("changed the key before") => {
                names(from) && from.ended < self.committed_at(missed) && from.ended < to.ended
            }
            () if says("ran between two writes") => {
                names(missed)
                    && read.has_effect()
                    && read.ended < missed.ended
                    && missed.ended < to.ended
                    && to.is_write()
            }
            () if says("came first at one write") => {
                names(read) && read.ended < missed.ended && from.ended < to.ended
            }
            () => return None,
        })
    }
}

pub fn assert_supported(case: &str, finding: &Value) {
    let Some(cause) = finding["cause"].as_str() else { return };
    let schedule = Schedule::of(finding);
    if let [(_, victim, rival), (_, from, to)] = &schedule.edges[..] {
        assert!(victim.actor != rival.actor, "{case}: an edge stays within one actor");
        assert_eq!([&from.actor, &to.actor], [&rival.actor, &victim.actor], "{case}: no cycle");
    }
    // "They" refers to the sentence before.
    for sentence in cause.replace(". They", ", and They").split(". ") {
        assert_eq!(
            schedule.supports(sentence),
            Some(true),
            "{case}: {sentence}\n{:#?}",
            schedule.steps
        );
    }
}
