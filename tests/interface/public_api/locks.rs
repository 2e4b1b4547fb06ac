//! The public items of `locklab-locks`.

use super::*;

api! {
    mod locklab_locks {
        use { definitions }
        variants AcquireError { Name(_), Backend(_) }
        enum BackendError { Unavailable { backend, cause }, Unknown { backend, cause },
            Refused { backend, cause }, Contended { backend, cause }, Undone { backend, cause },
            Crashed { step } }
        impl BackendError { into_unknown(_), into_undone(_), is_crash(_), is_passing(_),
            is_outage(_), is_unknown(_) }
        impl Lease { fencing_token(_), ttl(_), lost(_), renewals(_), votes(_), token(_),
            excludes_nobody(_), forgone(_), confirm(_), deadline(_), fixed_deadline(_), is_lost(_),
            is_past_deadline(_), has_ended(_), ended(_), run_until_ended::<u8>(_, Ready<_>),
            write_begins(_), write_ended(_), release(_), crash(_), hand_over(_, _) }
        impl Locks { etcd(Vec<&str>), safe(&str), watchdog(&str), fenced(&str),
            redlock(RedlockOptions), postgres_advisory(_), mysql_lock(_), zookeeper(_),
            new(Implementor, _), acquire(_, _, _), acquire_within(_, _, _, _), try_acquire(_, _, _),
            keeper(_), close(_) }
        enum Release { Released, Expired, Stolen, Unknown }
    }
    mod locklab_locks::duration, locklab::duration {
        use { DURATION_PATTERN, DURATION_VALID, TIME_MAX }
        fn { parse(_, _), parse_flag(_), timeout(_) }
        enum BareUnit { Micros, Millis }
    }
    mod locklab_locks::error, locklab::error { use { BackendError, Cause } }
    mod locklab_locks::fault, locklab::fault {
        use { FAULTS_MAX, FAULT_PATTERN, FAULT_VALID, InvalidFault, PAUSE_MAX }
        enum Action { Pause(_), Crash, DropReply, Skip }
        struct Fault { action, step }
        impl FaultMetrics { new(_), pauses(_), end_pauses(_) }
        impl Faults { new(_, _), iter(_), is_empty(_), longest_pause(_), paused(_), strike(_, _),
            reply::<u8>(_, _, _), skip(_, _), skips(_, _) }
        enum Kind { Pause, Crash, DropReply, Skip }
    }
    mod locklab_locks::lease, locklab::lease {
        use { Lease }
        enum Acquired { Lease(_), Busy, Outvoted { votes, is_split }, Late }
    }
    mod locklab_locks::lease::claims, locklab::lease::claims {
        use { Registered }
        impl Claims { any(_, fn(&_) -> _), any_abandoned(_, fn(&_) -> _) }
    }
    mod locklab_locks::lease::keeper, locklab::lease::keeper {
        impl Keeper { new(_, _, _), drawing_from(_, _), suspended_by(_, _), silent(Implementor, _),
            lock(_), acquire(_, _, _, _), contend::<u8, u8, Ready<_>>(_, _, _, fn(_) -> _),
            attempt(_, _, _, _) }
        struct Wish { ttl, extensions, faults }
        impl Wish { lasting(_) }
    }
    mod locklab_locks::lease::metrics, locklab::lease::metrics {
        impl LeaseMetrics { new(_, _), silent() }
        enum Renewal { Renewed, Lost, Unknown }
    }
    mod locklab_locks::lease::release, locklab::lease::release {
        fn { channel() }
        enum Cause { Unknown, Dropped, BackendDown, WriteUnknown, Crash }
        struct Orphan { claim, lock, cause, registered }
        impl ReleaseQueue { claims(_), push(_, _) }
        impl ReleaseTask { run(_, _) }
    }
    mod locklab_locks::lease::renewal, locklab::lease::renewal { use { HOLD_TTLS_MAX } }
    mod locklab_locks::lease::suspension, locklab::lease::suspension {
        impl Suspension { simulated(), suspend(_, _), total_ns(_), since(_, _), due(_, _, _),
            until(_, _, _), sleep_until(_, _) }
    }
    mod locklab_locks::lock, locklab::lock {
        use { Release }
        enum Attempt { Granted(_), Busy, Outvoted { votes, is_split, is_settled } }
        impl Attempt { renewed(_) }
        struct Claim { name, token, ttl, extensions, faults }
        impl Claim { ttl_ms(_) }
        struct Grant { deadline, fencing_token, renewals_max, excludes_nobody, votes }
        impl Grant { until(_), is_renewed(_) }
        trait Lock { lease_ttl(_, _), outlives_ttl(_), is_dispensable(_), attempt(_, _),
            has_queue(_), queue(_, _, _), renew(_, _), confirm(_, _), release(_, _), undo(_, _),
            crash(_, _), clear(_, _), holders(_) }
        struct Queueing { until, gone }
        struct Votes { granted, refused, failed }
        impl Votes { count(_) }
    }
    mod locklab_locks::lock::etcd, locklab::lock::etcd { impl LeaseKey { new(_) } }
    mod locklab_locks::lock::fenced, locklab::lock::fenced {
        use { Fenced, FencedLock, RenewedLock }
    }
    mod locklab_locks::lock::holders, locklab::lock::holders {
        use { NAMES_MAX }
        enum Ends { After(_), WithHolder, Never }
        struct Holder { owner, ends, queue }
        trait Holders { called(_, _), owner(_, _), fails_in_parts(_), held(_, _) }
        enum Owner { Token(_), Session(_), Nameless }
    }
    mod locklab_locks::lock::layered, locklab::lock::layered { use { Layered, LayeredLock } }
    mod locklab_locks::lock::mutex, locklab::lock::mutex { use { ProcessMutex } }
    mod locklab_locks::lock::mysql_lock, locklab::lock::mysql_lock { use { Named } }
    mod locklab_locks::lock::naive, locklab::lock::naive { use { Naive, NaiveLock } }
    mod locklab_locks::lock::none, locklab::lock::none { use { NoLock } }
    mod locklab_locks::lock::postgres_advisory, locklab::lock::postgres_advisory {
        use { Advisory }
    }
    mod locklab_locks::lock::prefixed, locklab::lock::prefixed { impl Prefixed { of(_, _) } }
    mod locklab_locks::lock::ready, locklab::lock::ready {
        fn { fenced(_, _), layered(_), mysql_lock(_), naive(_), postgres_advisory(_), safe(_),
            watchdog(_) }
    }
    mod locklab_locks::lock::redlock, locklab::lock::redlock {
        fn { validity(_) }
        impl RedlockLock { new(_) }
    }
    mod locklab_locks::lock::safe, locklab::lock::safe {
        use { KeyLockVariant, Safe, SafeLock }
        fn { lock_key(_, _), released_channel(_, _) }
        impl KeyLock<Implementor> { new(_) }
        trait Variant { IS_RENEWED, IS_DISPENSABLE, called(_), grant(_, _, _), release(_, _, _),
            undo(_, _, _) }
    }
    mod locklab_locks::lock::sessions, locklab::lock::sessions {
        struct Seen { session, queue }
        impl SessionLock<Implementor> { new(_) }
        trait Words { key(_), values(_), SESSION, TRY, IS_HELD, RELEASE, holders(_, _), uptime(_),
            called(_), look(_, _), end(_, _, _), queue(_, _, _) }
    }
    mod locklab_locks::lock::watchdog, locklab::lock::watchdog { use { Watchdog, WatchdogLock } }
    mod locklab_locks::lock::zookeeper, locklab::lock::zookeeper { impl SessionNode { new(_) } }
    mod locklab_locks::measure {
        use { NOWHERE, Pair, Registry }
        fn { nowhere() }
        struct Definition { name, kind, help }
        impl Definition { counter(_, _, _), gauge(_, _, _), histogram(_, _, _),
            histogram_labelled(_, _, _), counters::<Op>(_, _, _, _), gauges::<Op>(_, _, _, _),
            histograms::<Op>(_, _, _, _) }
        enum Kind { Counter, Gauge, Histogram(_) }
        impl Raised { one(_) }
    }
    mod locklab_locks::name, locklab::name {
        use { InvalidName, NAME_MAX, NAME_PATTERN, NAME_VALID }
        impl Name { as_str(_) }
    }
    mod locklab_locks::random { impl Source { seeded(_), seed_thread(_), draw::<u8>(_) } }
    mod locklab_locks::step, locklab::step {
        enum Step { Acquire, BetweenSetnxAndExpire, AfterAcquire, RaiseBar, LockRow, Read, Work,
            BeforeWrite, Write, AfterWrite, Take, AfterTake, Enqueue, Release }
        impl Step { name(_), has_reply(_) }
    }
    mod locklab_locks::token, locklab::token {
        use { InvalidToken }
        impl Token { random(), drawn_from(_), rng(_), as_str(_) }
    }
    mod locklab_locks::wait, locklab::wait {
        fn { on_release::<u8, u8, Ready<_>>(_, _, _, fn() -> _),
            retry::<u8, u8, Ready<_>>(_, &mut SmallRng, fn() -> _) }
        struct Patience { policy, base, cap, max_retries, wait, seed, gone }
        impl Patience { until(_), delay(_, _, _, &mut SmallRng), rng(_) }
        enum Policy { None, Fixed, Exponential, Jitter, Decorrelated, Notify, Fifo }
        impl Policy { name(_) }
        struct Tried<u8, u8> { result, retries }
        trait Waitable { subscribe(_, _), waiters(_, _), time_left(_, _) }
    }
    mod locklab_locks::wait::line, locklab::wait::line {
        impl Lines<u8, u8, u8> { new(_), turn(_, _, _, _, _) }
        impl Turn<u8, u8, u8> { take(_), hand_over(_, _) }
    }
    mod locklab_locks::wires, locklab::wires {}
    mod locklab_locks::wires::circuit, locklab::wires::circuit {
        impl Circuit { new(fn(_)), lets_through(_), record(_, _), close(_), state(_) }
        enum State { Closed, Open, HalfOpen }
    }
    mod locklab_locks::wires::etcd, locklab::wires::etcd {
        fn { is_granted_already(_) }
        impl EtcdClient { connect(_, _), health(_), member(_), versions(_, _),
            until_deleted(_, _, _), fit(_), command::<u8, Ready<_>>(_, _, fn(_) -> _),
            found::<u8, Ready<_>>(_, _, fn(_) -> _) }
        struct EtcdOptions { endpoints, user_file, tls, timeout }
        variants InvalidEndpoint { Malformed, Tls(_) }
    }
    mod locklab_locks::wires::health, locklab::wires::health {
        impl Health { name(_), standing(_), is_up(_), circuit(_), fullness(_), until(_, _) }
    }
    mod locklab_locks::wires::metrics, locklab::wires::metrics {
        fields BackendMetrics { name, up, errors, replication, pool_wait, pool_timeouts }
        impl BackendMetrics { new(_, _, _), silent(_, _), request(_, _, _, _), evicted(_, _),
            full(_, _), pool_connections(_, _, _) }
        enum ErrorKind { Unavailable, Timeout, Io, Refused, CircuitOpen }
        enum Op { Acquire, Renew, Release, Clear, TimeLeft, Waiters, Generation, RaiseBar, Read,
            Write, Take, Tally, Reset, Answer, Record, Enqueue, Next, Vote, LeaseGrant, LeaseRevoke,
            Begin, LockRow, Commit, Rollback, Session, Replicate, Time, Info, Look }
        struct Replication { id, before, replicas, behind }
        impl ReplicationMetrics { new(_), acked(_, _, _), found(_, _) }
        enum Wire { Redis, RedlockNode, Etcd, ZooKeeper, SqlStock, SqlLocks }
    }
    mod locklab_locks::wires::redis, locklab::wires::redis {
        use { InvalidPrefix, Prefix, RedisKey, Right, Stream }
        fn { short_command(_) }
        struct Acks { replicas, timeout }
        impl Call { of(_, _), written(_, _), arg(_, &str) }
        trait Connect { connect(_), named(_), moved(_) }
        impl Exclusive { acked(_), has_moved(_), pipeline::<u8>(_, _, _) }
        variants InvalidUrl { Malformed(_), Tls(_) }
        impl RedisClient { acks(_), acked_command::<u8>(_, _, _, fn(&_) -> _),
            acked_script::<u8>(_, _, _, fn(&_) -> _), fit(_, _), reason_against_transactions(_),
            reason_against_sending(_, _), exclusive(_, _), key::<&str>(_, _, _),
            key_beside::<&str>(_, _, _, _), is_cluster(_), can_join(_, Vec<_>), connect(_, _),
            connect_through(_, _, _), name(_), health(_), wakeups(_), command::<u8>(_, _, _),
            pipeline::<u8>(_, _, _), script::<u8>(_, _, _) }
        enum RedisMode { Multiplexed, Pooled }
        struct RedisOptions { url, tls, mode, pool_size, timeout, prefix, acks, rights, wishes }
        impl RedisOptions { new(&str) }
        impl Wakeups { subscribe(_, _) }
    }
    mod locklab_locks::wires::redlock, locklab::wires::redlock {
        use { NODES_MAX, NODES_MIN, VOTER_KEY }
        fn { declare(_) }
        variants InvalidNodes { Count(_), Url(_), Cluster, Twice(_) }
        impl Nodes { connect(_, _), connect_through(_, _, _), clients(_), count_votes(_, _, _, _),
            quorum(_), is_guarded(_), ttl_max(_), is_up(_), voters(_), describe(_),
            ask::<u8, Ready<_>>(_, fn(_) -> _) }
        struct RedlockOptions { urls, tls, timeout, restart_delay, are_new, prefix }
        impl RedlockOptions { new(Vec<&str>) }
    }
    mod locklab_locks::wires::sql, locklab::wires::sql {
        use { GRACE, InvalidUrl, Row }
        enum Dialect { Postgres, MySql }
        enum Isolation { ReadCommitted, Snapshot }
        enum Needs { Tables(_), Locks, Nothing }
        impl Session { dialect(_), holds(_, _), rows::<(i64,)>(_, _, _, _),
            rows_within::<(i64,)>(_, _, _, _, _), change(_, _, _, _, _), run(_, _, _),
            begin(_, _, _, _), wait_less(_, _, _) }
        impl SqlClient { connect(_, _, _), dialect(_), name(_), pool_size(_), timeout(_), health(_),
            session(_, _), session_soon(_), session_aside(_) }
        struct SqlOptions { url, pool_size, timeout, needs }
        struct Table { name, columns, keys }
        struct Tables { files, tables, checks }
        enum Value { Number(_), Text(_) }
    }
    mod locklab_locks::wires::standing, locklab::wires::standing {
        enum Standing { Fit, Away(_), Unfit(_), Refusing(_) }
        impl Standing { is_fit(_), reason(_) }
    }
    mod locklab_locks::wires::subscription, locklab::wires::subscription {
        impl Subscription { new(_, ()), notified(_), pass_on(_) }
    }
    mod locklab_locks::wires::tls, locklab::wires::tls {
        use { InvalidFiles }
        struct TlsFiles { ca, cert, key }
        impl TlsFiles { check(_) }
    }
    mod locklab_locks::wires::zookeeper, locklab::wires::zookeeper {
        use { InvalidHosts }
        fields Hosts { is_tls, user, servers, root }
        impl ZooKeeperClient { versions(_, _), connect(_, _), health(_), acls(_),
            session_timeout(_), session(_), session_apart(_),
            found::<u8>(_, _, _, fn(&_) -> Ready<_>), until_deleted(_, _, _), another_session(_),
            reconnected(_, _) }
        struct ZooKeeperOptions { hosts, tls, timeout, session_timeout }
    }
}
