//! The public items of `locklab-report`, `locklab-embedded` and `locklab-simulator`.

use super::*;

api! {
    mod locklab_report, locklab::report {
        fn { called(_), counted(_, _, _), narrow(_, _), numbers(_, _) }
        struct Check { claim, seen, met }
        struct Figure { name, unit, samples, lesson }
        struct Headline { did, first, rest }
        struct Host { system, processor, cores, memory_mib }
        impl Host { describe(_), this() }
        enum LockDid { SoldExactly, RefusedLateWrite, SoldWrongly, LostUpdates, SoldTwice }
        impl LockDid { of(_, _, _), words(_), is_right(_) }
        enum Met { Yes, Unknown, No }
        struct Part { title, locks, checks, figures, tables, pictures, evidence, is_detail }
        impl Part { new(&str), did(_, _, _), check(_, &str, &str, _), unknown(_, &str, &str),
            name_run(_, _, _), known::<u8>(_, Result<_, &str>), table(_, &str, _, _),
            measure(_, &str, _, _), waited(_, &str, _, _) }
        enum Picture { Timeline(_), Distribution(_), Bars(_), Lines(_), Course(_) }
        impl Picture { distribution(_, _, _), bars(_, _, _) }
        struct Report { scenario, version, commit, timestamp, seed, host, servers, answer, runs,
            parts }
        impl Report { export(_, _), headlines(_), new(_), met(_), passed(_), locks(_),
            provenance(_) }
        struct Run { strategy, retry, run, races, processes, initial_stock, final_stock,
            total_attempts, successes, failures, oversold, sold, units_oversold, lost_updates,
            contention_rate, duration_ms, audit, entries }
        impl Run { headline(_), new(_, _, _, _), count(_, _) }
        struct RunEntry { process_id, lock_acquired, stock_before, stock_after, duration_ms,
            success, error, buyer, pid, lock, outcome, order_id, retries, wait_ms, work_ms, hold_ms,
            fencing_token, ttl_violated, degraded, began_ns, ended_ns }
        impl RunEntry { name(_), new(_, _, _, _, _) }
        struct Runs { 0 }
        struct Table { title, is_detail, columns, rows }
        impl Table { new(&str, _, _) }
        struct Timeline { title, from_ns, until_ns, legend, letters, lanes }
        impl Timeline { moments(_), cut(_, _) }
    }
    mod locklab_report::draw, locklab::report::draw {
        use { SMALL, narrow }
        fn { alone(_), colour_of(_), course(_, _), svg(_), title(_) }
    }
    mod locklab_report::held, locklab::report::held { fn { timeline(_, _, fn(&_) -> _) } }
    mod locklab_report::html, locklab::report::html {
        use { STYLE, TELEPHONE }
        fn { card(_), checks(_), colour(_), moments(_), page(_), prose(_), result(_, _), section(_),
            timeline(_, _) }
    }
    mod locklab_report::picture, locklab::report::picture {
        use { Picture }
        struct Course { title, y, seconds, lines, limit, marks }
        struct Curve { name, points }
        struct Curves { title, x, in_ratios, y, lines }
        struct Group { name, samples }
        impl Group { new(_, _) }
        struct Groups { title, unit, groups }
    }
    mod locklab_report::provenance, locklab::report::provenance { use { Host } fn { now() } }
    mod locklab_report::summary, locklab::report::summary {
        fn { rough(_), short(_) }
        struct Summary { least, median, most, count }
        impl Summary { of(_), words(_, _) }
    }
    mod locklab_report::text, locklab::report::text { struct Text { report, quiet } }
    mod locklab_report::timeline, locklab::report::timeline {
        use { EXPIRY, REFUSED, SOLD, TOO_MUCH, Timeline }
        struct Lane { name, spans, marks }
        struct Mark { at_ns, letter }
        enum Shade { Believed, Granted, Overlap, Primary }
        impl Shade { letter(_) }
        struct Span { from_ns, until_ns, shade }
    }
    mod locklab_embedded, locklab::embedded {
        fn { end_all() }
        impl Embedded { url(_), address(_), program(_), cpu(_), signal(_, _), ended(_),
            is_wanted(_), stop(_) }
        enum EmbeddedError { NotInstalled(_), Start { program, source },
            Silent { program, has_ended, port, log } }
    }
    mod locklab_embedded::clock, locklab::embedded::clock {
        use { MISSING }
        impl Clock { new(), through(_), step(_, _) }
    }
    mod locklab_embedded::cluster, locklab::embedded::cluster { fn { start() } }
    mod locklab_embedded::etcd, locklab::embedded::etcd {
        fn { alarm(_, _), close(_), leads(_), start(_) }
    }
    mod locklab_embedded::locklab, locklab::embedded::locklab { fn { start(_, fn(_) -> Ready<_>) } }
    mod locklab_embedded::mysql, locklab::embedded::mysql {
        fn { end_sessions(_), start(), start_with(_) }
    }
    mod locklab_embedded::pgbouncer, locklab::embedded::pgbouncer {
        fn { clients(_), connect(_, _), start(_, _, _) }
        enum Lends { Session, Transaction, Statement }
    }
    mod locklab_embedded::postgres, locklab::embedded::postgres {
        fn { crash(_), end_sessions(_), start(), start_with(_, _) }
    }
    mod locklab_embedded::postgres::standby, locklab::embedded::postgres::standby {
        fn { follow(_, _), has_all(_, _), promote(_), start_primary(_) }
    }
    mod locklab_embedded::private, locklab::embedded::private { fn { command(&str) } }
    mod locklab_embedded::redis, locklab::embedded::redis {
        fn { ask::<u8>(_, _), socket(_), start(), start_at(_), start_beside(_), takes_writes(_) }
        struct Place { address, password, through, allows_debug }
        impl Place { free(), at(_, _), beside(_), url(_, _) }
    }
    mod locklab_embedded::sentinel, locklab::embedded::sentinel {
        fn { about(_), fail_over(_), follow(_, _), has_data(_), set(_, _, _), start(), watch(_) }
        struct Watched { servers, url }
    }
    mod locklab_embedded::zookeeper, locklab::embedded::zookeeper {
        fn { close(_), leads(_), start(_) }
    }
    mod locklab_simulator {
        fn { explain(_, _, _), search(_, _, _) }
        enum Blunder { CountsFromAnswer, TrustsSilence, MinorityHolds, LeavesClaims, HearsNothing }
        struct Met { expired, lost, split }
        impl Met { add(_, _), lacks(_) }
        struct Search { found, met }
    }
    mod locklab_simulator::cases { use { BROKEN, EXACT } fn { calm() } }
    mod locklab_simulator::network {
        use { LOOKERS }
        struct Break { host, server, is_done }
        struct Cut { host, server, until_ms }
        impl Network { new(_, _), now_ms(_), with::<u8>(_, _, fn(&mut _) -> _), way(_, _, _),
            cut(_, _), lose(_, _), go_at(_, _), heal(_), hang_up(_, _, _), lost(_), events(_),
            run(_) }
        struct Pace { usual_ms, late_ms }
    }
    mod locklab_simulator::plan {
        use { PAUSE, TTL }
        struct Buyer { process, comes_ms, work, policy, leaves_ms, fault, seed }
        struct Case { strategy, troubles, processes, is_hasty }
        impl Case { is_calm(_), plan(_, _) }
        enum Event { Cut(_, _, _), Lose(_, _, _), Deafen(_), Step(_, _), Restart(_), Forget(_, _),
            Reset }
        struct Plan { units, buyers, events, servers, pace }
        impl Plan { parts(_), without(_, _) }
        enum Trouble { Network, Leavers, Unheard, Deafness, Deaths, Pauses, Clocks, Restarts,
            Amnesia, Resets }
    }
    mod locklab_simulator::process {
        use { QUEUE_MAX }
        struct Process { shop, faults, condition }
        impl Process { start(_, _, _, _) }
        struct Setting { strategy, restart_delay, servers, blunder, records, registry }
    }
    mod locklab_simulator::server {
        use { Before, Connection }
        fields Server { before, slip }
        impl Server { new(_, _, _), tick(_, _), step(_, _), restart(_, _), data(_), text(_, _),
            field(_, _, _), leave(_, _), listeners(_), tell(_, _), answer(_, _, _) }
        enum Slip { Script(_, _), Word(_, _, _) }
        fields Store { about }
        impl Store { run(_, _) }
    }
    mod locklab_simulator::server::data {
        fields Data { now_ms }
        impl Data { last_change(_, _), has(_, _), remove(_, _), read::<Implementor>(_, _),
            change::<Implementor, u8>(_, _, fn(&mut _) -> _), set(_, _, _, _), expire(_, _, _),
            left_ms(_, _) }
        trait Kind { of(_), into_value(_), is_gone(_) }
        enum Value { Text(_), Fields(_), List(_), Ranked(_) }
    }
    mod locklab_simulator::server::resp {
        use { OK }
        fn { command(_) }
        enum Reply { Status(_), Error(_), Number(_), Text(_), Nothing, NoList, List(_) }
        impl Reply { write(_, _) }
    }
    mod locklab_simulator::simulation {
        fn { play(_, _, _, _, _) }
        enum Mistake { Sent(_), Treated(_) }
        struct Seen { findings, met, events, record, told }
    }
    mod locklab_simulator::story { fn { shrink(_, _, _), tell(_, _, _, _) } }
}
