//! The public items of `locklab-shop`.

use super::*;

api! {
    mod locklab_shop {}
    mod locklab_shop::backends, locklab::backends {
        struct Backends { redis, redlock, etcd, zookeeper, postgres, mysql, private, lock_prefix }
        impl Backends { versions(_), found(_), parts(_), is_up(_, _), until(_, _, _), ttl_max(_, _),
            can_join(_, _, _), locks_max(_, _), has(_, _), reason_against(_, _) }
        struct Database { stock, locks }
        struct Found { backend, name, up, circuit, reason, fullness }
    }
    mod locklab_shop::backends::rights, locklab::backends::rights {
        use { REDIS, REDIS_WISHES, TO_WATCH }
    }
    mod locklab_shop::backends::version, locklab::backends::version {
        fn { of_client(_) }
        struct ServerVersion { backend, version }
    }
    mod locklab_shop::history, locklab::history {
        struct Event { at_ns, kind }
        impl Event { began_ns(_) }
        enum EventKind { Invoke { quantity },
            Granted { since_ns, token, fencing_token, until_ns, exclusive },
            Read { since_ns, stock, sold },
            Written { since_ns, stock, quantity, sold, fencing_token },
            Released { since_ns, until_ns, how }, Ok, Fail { outcome }, Unknown { step } }
        struct Record { order_id, server, clock, store_clock, lock, run_id, events }
    }
    mod locklab_shop::history::edn, locklab::history::edn { fn { edn(_) } }
    mod locklab_shop::history::examples, locklab::history::examples {
        fn { event(_, _), granted(_, _, _), record(_, _, _), released(_, _, _) }
    }
    mod locklab_shop::history::lease, locklab::history::lease {
        use { FORCED }
        fields HeldLease { origin, store_clock, token, fencing_token, since_ns, at_ns, until_ns,
            exclusive, released, forced_ns }
        impl HeldLease { stood_until(_), believed_until(_), was_lost(_) }
        struct Released { since_ns, at_ns, how }
    }
    mod locklab_shop::history::store_clock, locklab::history::store_clock {
        struct StoreClock { since_us, least_us, most_us }
        impl StoreClock { or(_, _), width_us(_), bounds(_, _) }
    }
    mod locklab_shop::history::trace, locklab::history::trace {
        fn { last_read(_, _) }
        struct ConfirmedSale { origin, at_ns, read, quantity, sold, stock, fencing_token }
        enum End { Sold, Fail(_), Unknown(_), Open }
        struct Origin { order_id, server, clock, lock }
        struct Read { at_ns, stock, sold }
        fields Trace { order_id }
        impl Trace { leases(_), lanes(_), invoked(_), ended(_), end(_), failure(_), sales(_),
            may_have_sold(_) }
        struct TracedEvent { origin, event, store_clock }
        impl Traces { exclusive_leases(_), new(_), iter(_), events(_), clocks(_),
            since_first(_, _, _) }
    }
    mod locklab_shop::measure, locklab::measure {}
    mod locklab_shop::measure::clock, locklab::measure::clock { fn { millis(_), now_ns() } }
    mod locklab_shop::measure::cpu, locklab::measure::cpu { fn { ended(), here() } }
    mod locklab_shop::measure::definitions, locklab::measure::definitions {}
    mod locklab_shop::measure::exporter, locklab::measure::exporter {
        fn { definitions() }
        impl Exporter { registry(_), shared_registry(_), backend(_, _, _), render(_), upkeep(_) }
    }
    mod locklab_shop::measure::proc, locklab::measure::proc {
        fn { boot_id(), children(_), cpu(_), files(_), ignores(_), is_stopped(_), memory(_),
            memory_mib(), peers(_), processor() }
    }
    mod locklab_shop::measure::revision, locklab::measure::revision { fn { get(), tell(_) } }
    mod locklab_shop::measure::runtime, locklab::measure::runtime { fn { render() } }
    mod locklab_shop::measure::sample, locklab::measure::sample {
        fn { deviation(_), jain(_), mean(_), median(_), quantile(_, _) }
    }
    mod locklab_shop::order, locklab::order {
        struct Order { id, items, key, run_id, strategy, elsewhere, delay, ttl, extensions,
            patience, faults }
        impl Order { of(_, _), store(_), wish(_), describe(_), needs_own_leases(_) }
    }
    mod locklab_shop::order::delivery, locklab::order::delivery {
        impl RecorderTask { run(_, _, _) }
    }
    mod locklab_shop::order::holding, locklab::order::holding {
        struct Holding { token, strategy, product, order_id, since, is_forced, is_left }
        impl Holdings { enter(_, _, _, _, _), force(_, _), all(_) }
        fields Holds { since }
        impl Holds { was_forced(_), end(_) }
    }
    mod locklab_shop::order::log, locklab::order::log {
        impl Limit { per_second(), per_minute(), admit(_) }
        impl PurchaseLog { new(_), note(_, _, _) }
    }
    mod locklab_shop::order::offset, locklab::order::offset {
        fn { watch(_, _, _) }
        impl Offset { since(_, _, _) }
    }
    mod locklab_shop::order::receipt, locklab::order::receipt {
        fn { at(_) }
        enum Failure { Backend { step, error }, Absent(_), Conflict, Lost, Fenced, Barred, Reset,
            Refused, QueueFull(_), KeyReused(_), KeyInUse }
        impl Failure { outcome(_) }
        struct Receipt { outcome, lock_acquired, order_id, lines, sales, repeated, votes, degraded,
            renewals, retries, wait, work, paused, hold, duration, violation, failure }
        impl Receipt { blank(_), line(_), fail(_, _), error(_), has_crashed(_), work(_),
            settle(_, _, _), sold_out(_), repeat(_, _, _), accept(_, _) }
    }
    mod locklab_shop::order::recorder, locklab::order::recorder {
        fn { channel(_, _) }
        impl Recorder { begin(_, _), join(_, _, _, _, Vec<_>), clock(_), holdings(_), ns(_, _),
            flush(_, _), flush_all(_) }
        impl Trail { ns(_, _), now(_), token(_), learn(_, _, _), note(_, _, _), end(_, _),
            flush(_) }
    }
    mod locklab_shop::order::span, locklab::order::span {
        use { TARGET }
        fn { acquire(_), end(_), parent(_), purchase(_, _, _), release(_), trace_id() }
        impl Unanswered { answer(_, _, _) }
    }
    mod locklab_shop::outcome, locklab::outcome {
        enum Outcome { Sold, SoldOut, Busy, Fenced, Lost, Conflict, Unavailable, Error }
        impl Outcome { is_decided(_) }
        enum Violation { Acquire, Work, Write, Release }
    }
    mod locklab_shop::product, locklab::product {
        use { ITEMS_MAX, InvalidProduct, PRODUCT_NAME_MAX, PRODUCT_NAME_PATTERN, PRODUCT_NAME_VALID,
            Product }
        struct Item { product, quantity }
    }
    mod locklab_shop::run, locklab::run {
        use { InvalidRunId, RUN_ID_MAX, RUN_ID_PATTERN, RUN_ID_VALID }
        impl RunId { as_str(_) }
    }
    mod locklab_shop::sell, locklab::sell {
        fn { note_grant(_, _, _, _), note_hand_over(_, _, _), note_sale(_, _, _, _),
            note_sales(_, _, _) }
        struct Parts { backends, releases, recorder, faults, registry, history, queue_max, keep }
        impl Parts { connect(_, _), renewed_fenced(_), registry_of(_, _) }
        trait Sell { sell(_, _, _, _, _), close(_) }
    }
    mod locklab_shop::sell::atomic, locklab::sell::atomic { use { Atomic } }
    mod locklab_shop::sell::metrics, locklab::sell::metrics {
        struct QueueMetrics { waiting, elections, leases, sales }
        impl QueueMetrics { new(_) }
        impl SaleMetrics { new(_, _), sold(_, _) }
    }
    mod locklab_shop::sell::mysql_atomic, locklab::sell::mysql_atomic {}
    mod locklab_shop::sell::mysql_optimistic, locklab::sell::mysql_optimistic {}
    mod locklab_shop::sell::mysql_row, locklab::sell::mysql_row {}
    mod locklab_shop::sell::optimistic, locklab::sell::optimistic { impl Optimistic { new(_) } }
    mod locklab_shop::sell::postgres_atomic, locklab::sell::postgres_atomic {}
    mod locklab_shop::sell::postgres_optimistic, locklab::sell::postgres_optimistic {}
    mod locklab_shop::sell::postgres_row, locklab::sell::postgres_row {}
    mod locklab_shop::sell::queue, locklab::sell::queue { impl Queue { new(_) } }
    mod locklab_shop::sell::rows, locklab::sell::rows { impl Rows { new(_, _) } }
    mod locklab_shop::shop, locklab::shop {
        enum LookError { Ambiguous(_), Store(_) }
        impl Shop { end_by_force(_, _, _), latest(_), keep_wanted(_), latest_locks(_),
            locks_of(_, _), purchase_once(_, _, _), reset_turn(_, _), reset(_, _, _, _),
            reset_for(_, _, _, _, _, _), under(_, _, _), lead(_, _, _, fn(_)), new(_), metrics(_),
            clock(_), stock(_, _), keeper(_, _), leading(_, _), purchase(_, _), tally(_, _, _),
            evidence(_, _, _), where_sold(_, _, _), until_missed(_), close(_), flush_to(_, _),
            flush(_) }
    }
    mod locklab_shop::shop::lately, locklab::shop::lately {
        struct Lately { product, at, strategy }
        impl Latest { note(_, _, _), all(_) }
    }
    mod locklab_shop::shop::locks, locklab::shop::locks {
        struct HeldLock { product, strategies, name, holder, kind, holding, waiting }
        enum HolderKind { Order, Consumer, Claim, LeftBehind, Foreign }
        struct Locks { asked, products, held, unseen }
        struct Unseen { strategies, reason }
    }
    mod locklab_shop::shop::metrics, locklab::shop::metrics {
        enum Attempted { Acquired, Contended, Split, Late, Unknown, Error }
        impl Attempted { of_error(_) }
        struct LockMetrics { attempts, acquisitions, wait, retries, hold, hold_ttl_ratio,
            violations, releases, hand_overs, fencing_rejections }
        fields ShopMetrics { strategies, presence, repeated, ended_by_force }
        impl ShopMetrics { new(_, fn(_) -> _), reset(_) }
        struct StrategyMetrics { purchases, sales, retries, lock }
    }
    mod locklab_shop::shop::presence, locklab::shop::presence {
        use { Inside }
        impl Presence { new(fn(_) -> _), wait(_, _, _), free(_, _, _), enter(_, _, _), at(_, _, _),
            products(_), show_peaks(_) }
        impl Waiting { granted(_) }
    }
    mod locklab_shop::shop::reset, locklab::shop::reset {
        use { ResetTurn, Resets }
        enum ResetError { Store(_), Lock(_) }
    }
    mod locklab_shop::shop::shelf, locklab::shop::shelf {
        enum Method { Lock(_), LockFree(_), Absent(_) }
    }
    mod locklab_shop::shop::term, locklab::shop::term {
        enum Career { Elected { epoch }, Begun, Done, Fenced, Deposed, Resigned }
    }
    mod locklab_shop::stock, locklab::stock {
        use { KEEP_MIN, QUANTITY_MAX, STOCK_MAX }
        fn { whole_number(_) }
        struct Evidence { tally, history, recorded, is_replaced }
        impl Evidence { new(_, _, _), beside(_, _, fn() -> _) }
        struct Note { store, product, generation, record }
        trait Stock { fit(_, _), generation(_, _), read(_, _), write(_, _, _, _),
            raise_bar(_, _, _, _), take(_, _, _, _), close(_, _), reset(_, _, _),
            reset_for(_, _, _, _), open(_, _, _), open_again(_, _, _), tally(_, _), evidence(_, _),
            time(_), fails_in_parts(_), record(_, _), keep(_, _) }
        struct StoreTime { sent_ns, store_us, got_ns }
        enum Written { Sold(_), SoldOut { item, stock }, Fenced, Reset, Absent { item },
            Repeated(_) }
    }
    mod locklab_shop::stock::answer, locklab::stock::answer {
        use { ANSWER_TTL, InvalidKey, KEY_MAX, KEY_VALID }
        struct Answer { order, outcome, reset, order_id, lines }
        trait Answers { begin(_, _, _), conclude(_, _, _), abandon(_, _) }
        enum Begun { First, UnderWay, Answered(_) }
        impl IdempotencyKey { as_str(_) }
        struct Key { name, item, product, generation, claim, order, order_id, ttl }
        impl Key { sold(_, _), is_answered_by(_, _) }
    }
    mod locklab_shop::stock::ledger, locklab::stock::ledger {
        struct Generation { 0 }
        impl Generation { begun_at(_), begun_again_at(_), is_from_elsewhere(_, _) }
        struct Line { stock_before, stock_after, fencing_token }
        impl Line { told(_) }
        struct Sale { product, generation, read, quantity, fencing_token }
        impl Sale { left(_), line(_) }
        struct Seen { stock, sold }
        struct Sold { generation, quantity, read, found, stock, sold, initial }
        impl Sold { oversold(_), lost_updates(_) }
        struct Tally { initial, stock, sold }
        impl Tally { expected(_), oversold(_), lost_updates(_) }
    }
    mod locklab_shop::stock::redis, locklab::stock::redis {
        use { READS_MAX }
        fn { answer_key(_, _), decode(_), encode(_), ledger_key(_, _), number(_), refused(&str),
            stock_key(_, _), ttl_ms(_) }
        impl RedisStock { new(_, _), keeping(_, _) }
    }
    mod locklab_shop::stock::sql, locklab::stock::sql {
        fn { look(_, _) }
        enum Change { From { read, found }, Less, LessIfEnough }
        struct ProductRow { generation, initial, stock, sold, version, bar }
        impl ProductRow { is_at(_, _) }
        enum Reading { ForUpdate, Plain }
        struct Selling { order_id, product, generation, version, change, quantity, fencing_token }
        impl SqlStock { new(_, _), client(_) }
        impl Transaction { begin(_, _), begin_until(_, _), read(_, _, _), answer(_, _),
            sold(_, _, _, _), sell(_, _), commit(_), end(_, _), give_up(_) }
    }
    mod locklab_shop::stock::sql::tables, locklab::stock::sql::tables { fn { of(_) } }
    mod locklab_shop::stock::stocks, locklab::stock::stocks {
        impl Stocks { new(_, _, _), of(_, _), in_sql(_, _), all(_) }
    }
    mod locklab_shop::strategy, locklab::strategy {
        use { StrategyId }
        enum Expected { Oversells, OversellsOrSticks, ExactOnOneServer, ExactWithinTtl,
            ExactWhileRenewed, ExactWhileConnected, Exact, ExactAlways, ExactInLayers }
        enum Family { Lock, LockFree }
        struct Strategy { id, name, family, store, backend, summary, code, expected, fails, steps,
            sells_carts, extends_leases, renews_leases }
        impl Strategy { has_fencing_token(_), validity(_, _), is_safe_on_many(_), heeds_retry(_),
            has_lock(_), lock_place(_), locks_rows(_) }
    }
    mod locklab_shop::strategy::id, locklab::strategy::id {
        use { UnknownStrategy }
        enum StrategyId { None, Mutex, Naive, Safe, Watchdog, Fenced, Redlock, Etcd, Zookeeper,
            PostgresAdvisory, MysqlLock, Layered, Optimistic, Atomic, Queue, PostgresRow, MysqlRow,
            PostgresOptimistic, MysqlOptimistic, PostgresAtomic, MysqlAtomic }
        impl StrategyId { all(), names(), row(_) }
    }
    mod locklab_shop::strategy::server, locklab::strategy::server {
        enum Backend { Redis, Redlock, Etcd, ZooKeeper, Postgres, MySql }
        enum Store { Redis, Postgres, MySql }
        impl Store { name(_) }
    }
    mod locklab_shop::strategy::table, locklab::strategy::table { use { STRATEGIES } }
    mod locklab_shop::verdict, locklab::verdict {
        fn { judge(_, _, _) }
        struct Audit { tally, verdict }
        struct Overlaps { grants, beliefs, effects, unclear }
        struct Verdict { ok, oversold, lost_updates, overlaps, fencing, unknown, events, evidence,
            gaps }
        impl Verdict { over(_) }
    }
}
