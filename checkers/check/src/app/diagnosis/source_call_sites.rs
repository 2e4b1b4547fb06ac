//! Corrects the innermost line of a stack from PHP, which handles a signal only at the instruction
//! after the driver's call. That may belong to another statement.

use crate::app::model::{
    history::History,
    stack::{CallSite, Sample},
    statement::parsed::Statement,
};

/// Parts of the calls with which PHP waits for a server, and of calls by a variable name.
const DRIVER_CALLS: &str = "query( query_params( exec( execute( commit( rollback( pg_insert( pg_update( \
    pg_delete( pg_select( pg_get_result( fgets( fread( _get_contents( _get_line( mail( rawcommand( ->$ ->{ call_user_func";
const SQL_VERBS: [&str; 8] =
    ["select", "insert", "update", "delete", "begin", "start", "commit", "rollback"];

/// Removes the innermost frame where its line stays uncertain.
pub(super) fn resolve(run: &History, samples: &mut [Sample]) {
    samples.sort_by_key(|sample| (sample.process, sample.step));
    for equal in
        samples.chunk_by_mut(|one, next| one.process == next.process && one.dump == next.dump)
    {
        let count = equal.len();
        for (position, Sample { step, dump, .. }) in equal.iter_mut().enumerate() {
            let Some((step, mut sites)) = step.zip(dump.call_sites.take()) else { continue };
            let Some(stack) = dump.stacks.first_mut().filter(|stack| !stack.is_empty()) else {
                continue;
            };
            let reported = stack[0].line;
            let is_reported =
                |site: &CallSite| (site.first_line..=site.last_line).contains(&reported);
            sites.retain(|site| may_send(&site.code, &run.steps[step].statement));
            sites.dedup_by_key(|site| site.first_line);
            // Several calls that lead to one line have sent their statements in order.
            if sites.len() == count {
                sites = vec![sites.swap_remove(position)];
            } else if sites.len() > 1 {
                sites.retain(|site| !(site.discards_result && is_reported(site)));
            }
            match &sites[..] {
                [site] => stack[0].line = site.first_line,
                _ => drop(stack.remove(0)),
            }
        }
    }
}

fn may_send(code: &str, statement: &Statement) -> bool {
    let code = code.to_lowercase();
    let mut commands = statement.commands.iter().map(|(name, _)| name.to_lowercase());
    // A method's name may be shorter than its command, as with `set` for SETEX.
    let has_method = |command: String| {
        let mut methods = code.split("->").skip(1).filter_map(|rest| rest.split_once('('));
        methods.any(|(method, _)| command.contains(method))
    };
    let mut literals = code.split(['"', '\'']).skip(1).map(str::trim_start);
    let verb = literals.next().and_then(|literal| {
        let word = literal.split(' ').next();
        SQL_VERBS.into_iter().find(|verb| word == Some(verb))
    });
    let has_other_sql = verb.is_some_and(|verb| !statement.text.to_lowercase().contains(verb));
    commands.any(has_method)
        || !has_other_sql && DRIVER_CALLS.split(' ').any(|call| code.contains(call))
}
