//! Puts the section on Redis locks together.

use std::collections::BTreeSet;

use crate::{
    app::{
        judge::locks::{Observation, Obstacle},
        model::verdict::LockFault,
        report::{
            content::{
                FindingContent,
                locks::{CheckContent, LockContent, Status},
            },
            finding_content, lock_wording,
        },
        results::{
            check_result::CheckResult,
            lock_result::{LockCheck, LockSummary},
        },
    },
    engine::text::list,
};

pub(super) const HEADING: &str = "Redis locks";

pub(super) fn of(result: &CheckResult<'_>) -> Vec<LockContent> {
    let content = |lock: &LockSummary| {
        let checks =
            Vec::from_iter(lock.checks.iter().filter_map(|(id, _)| check(result, lock, id)));
        let with_status =
            |status| checks.iter().filter(|it| it.status == status).map(|it| it.id).collect();
        LockContent {
            key: lock_wording::key(&lock.key, result.project),
            ttl_ms: lock.ttl.map(|ttl| ttl.as_millis() as u64),
            source: lock.source.clone(),
            faults: with_status(Status::Fault),
            not_checked: with_status(Status::NotChecked),
            checks,
            is_confirmed: lock.is_confirmed,
        }
    };
    let mut locks = Vec::from_iter(result.locks.iter().map(content));
    locks.sort_by_key(|lock| lock.faults.is_empty());
    locks
}

fn status(check: &LockCheck) -> Status {
    match check.result {
        Ok(Observation::Fault(_)) => Status::Fault,
        Ok(Observation::Leftover(_)) => Status::Unclear,
        Ok(Observation::Holds(_)) => Status::Ok,
        Ok(Observation::Inapplicable(_)) => Status::NotApplicable,
        Err(_) => Status::NotChecked,
    }
}

/// The worst result. Each operation has its own line and numbers, so only equal ones are merged.
fn check(result: &CheckResult<'_>, lock: &LockSummary, id: LockFault) -> Option<CheckContent> {
    let checks = &lock.checks[id];
    let worst = status(checks.first()?);
    let mut groups: Vec<(CheckContent, BTreeSet<String>)> = Vec::new();
    let mut operations = BTreeSet::new();
    for check in checks.iter().filter(|check| status(check) == worst) {
        let content = occurrence(result, lock, id, check)?;
        let pair = &result.pairs[check.pair].baseline.operations;
        let is_of_pair =
            id == LockFault::LeaseExpired && check.finding.is_some() && !pair.has_one_operation();
        let name = if is_of_pair { Some(pair.name()) } else { check.operation.clone() };
        operations.extend(check.operation.clone());
        let is_same =
            |known: &CheckContent| known.text == content.text && known.place() == content.place();
        match groups.iter_mut().find(|(known, _)| is_same(known)) {
            Some((known, names)) => {
                known.operations.extend(content.operations);
                names.extend(name);
            }
            None => groups.push((content, BTreeSet::from_iter(name))),
        }
    }
    let is_general = match worst {
        Status::NotApplicable => groups.len() == 1,
        // `fail-open` may have run in only one operation.
        Status::Ok => groups.len() == 1 && id != LockFault::FailOpen,
        _ => false,
    };
    let has_names = result.project.operations().len() > 1 && !is_general;
    let mut contents = groups.into_iter().map(|(mut content, names)| {
        if has_names {
            content.text = format!("In {}: {}", list(Vec::from_iter(names)), content.text);
        }
        content
    });
    let first = contents.next()?;
    Some(CheckContent { operations, others: contents.collect(), ..first })
}

fn occurrence(
    result: &CheckResult<'_>,
    lock: &LockSummary,
    id: LockFault,
    check: &LockCheck,
) -> Option<CheckContent> {
    let project = result.project;
    let pair = &result.pairs[check.pair].baseline.operations;
    let finding = check.finding.as_ref().map(|finding| finding_content::finding(finding, pair));
    let difference = finding.as_ref().and_then(|it| Some(it.differences.first()?.summary.clone()));
    let text = match &check.result {
        Ok(Observation::Fault(_)) => {
            let FindingContent { summary, lock_remark, .. } = finding.as_ref()?;
            let remark = lock_remark.iter().map(|it| format!(" {it}"));
            format!("{}.{}", lock_wording::capitalized(summary), String::from_iter(remark))
        }
        Ok(Observation::Leftover(_)) => lock_wording::leftover(id, &difference?),
        Ok(Observation::Holds(safeguard)) => lock_wording::safeguard(id, safeguard, project),
        Ok(Observation::Inapplicable(lacking)) => lock_wording::inapplicable(*lacking).to_owned(),
        Err(obstacle) => lock_wording::obstacle(obstacle, project),
    };
    let fix = finding.as_ref().and_then(|it| it.fix.as_ref()).filter(|_| check.is_fault());
    let culprit = finding.as_ref().and_then(FindingContent::culprit);
    Some(CheckContent {
        id,
        status: status(check),
        operations: BTreeSet::from_iter(check.operation.clone()),
        others: Vec::new(),
        text,
        source: culprit.map(|line| line.source.clone()).unwrap_or_default(),
        fix: fix.map(|fix| fix.text.clone()),
        is_finding: lock.is_finding(id, project),
        finding,
    })
}

/// The faults that are no findings.
fn tolerated(locks: &[LockContent]) -> Vec<String> {
    let checks = locks.iter().flat_map(|lock| &lock.checks);
    let faults = checks.filter(|it| it.status == Status::Fault && !it.is_finding);
    BTreeSet::from_iter(faults.map(|it| it.id)).iter().map(LockFault::to_string).collect()
}

/// The clause that the first line of a pass needs.
pub(super) fn caveat(locks: &[LockContent]) -> Option<String> {
    let faults = tolerated(locks);
    let subject = match locks.iter().filter(|lock| !lock.faults.is_empty()).count() {
        1 if faults.len() == 1 => "a Redis lock has a fault",
        1 => "a Redis lock has faults",
        _ => "Redis locks have faults",
    };
    (!faults.is_empty()).then(|| format!("{subject} ({})", faults.join(", ")))
}

/// Whether `--require` has had no lock to test.
pub(super) fn lacks_required_lock(result: &CheckResult<'_>) -> bool {
    let project = result.project;
    let has_sql_lock = project.required.contains(&LockFault::FailOpen)
        && result.pairs.iter().any(|pair| pair.has_sql_lock);
    !project.required.is_empty()
        && project.replay.is_none()
        && result.locks.is_empty()
        && !has_sql_lock
}

/// The clause about experiments that did not run.
pub(super) fn omission(result: &CheckResult<'_>) -> Option<String> {
    if lacks_required_lock(result) {
        return Some("no fitting lock was seen, so --require tested nothing".to_owned());
    }
    let mut checks = result.locks.iter().flat_map(|lock| lock.checks.values().flatten());
    checks
        .any(|check| check.result.as_ref().is_err_and(Obstacle::needs_run))
        .then(|| "some experiments on Redis locks were left out for lack of time".to_owned())
}

/// How to make the faults fail the check.
pub(super) fn hint(locks: &[LockContent]) -> Option<String> {
    let faults = tolerated(locks).join(",");
    let guide = lock_wording::GUIDE;
    (!faults.is_empty()).then(|| {
        format!("To fail the check on this, pass `--require {faults}`. See Locklab's {guide}.")
    })
}

/// Why `--require` has no verdict. An accepted fault does not stand for another operation.
pub(super) fn unchecked_requirement(result: &CheckResult<'_>) -> Option<String> {
    let project = result.project;
    result.locks.iter().find_map(|lock| {
        project.required.iter().find_map(|fault| {
            let obstacle = lock.checks[*fault].iter().find_map(|it| it.result.as_ref().err())?;
            Some(format!(
                "`{fault}` is required, but was not checked for the Redis key {}. {}",
                lock_wording::key(&lock.key, project),
                lock_wording::obstacle(obstacle, project)
            ))
        })
    })
}
