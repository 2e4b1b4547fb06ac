//! The public items of `locklab`, `locklab-lab` and `locklab-scenarios`.

use super::*;

api! {
    mod locklab {}
    mod locklab::http { fn { description(), serve(_, _, _, _) } impl Service { answer(_, _) } }
    mod locklab::lab {
        impl Lab { open(_, _), service(_), races(_), fleet(_), serve(_, _), serve_shared(_, _, _),
            longest_end(_), close(_, _) }
    }
    mod locklab::program { fn { run() } }
    mod locklab::registry, locklab_shop::registry {
        use { RegisterError }
        fn { register(Vec<_>) }
        impl Definition { redis_lock::<locklab_locks::lock::safe::Safe>(_, _), lock(_, _, _),
            lock_free(_, _, _), title(_, _), summary(_, _), fails(_, _), expected(_, _),
            store(_, _) }
    }
    mod locklab::scenario { use { ScenarioError, run } fn { host(_, _, _) } }
    mod locklab::server {
        fn { run(_, _) }
        enum ServerError { Telemetry(_), Listen { address, source }, Lab(_), OnlyOnLinux,
            Member { number, status }, Abandoned, System(_) }
        impl ServerError { exit(_) }
    }
    mod locklab::signals {
        fields Signals { first }
        impl Signals { listen(), be_patient(_), exit(_) }
    }
    mod locklab::telemetry {
        fn { start_log(_) }
        impl Telemetry { start(_, _), close(_) }
        enum TelemetryError { Log(_), Level(_), Endpoint, Exporter(_) }
    }
    mod locklab_lab {
        fields Lab { servers, reach }
        impl Lab { open(_), shop(_), backends(_), exporter(_), faults(_), cpu(_, _),
            release_timeout(_), close(_), open_with_lock(_, _, _) }
    }
    mod locklab_lab::cli, locklab::cli {
        use { EXIT_FAILURE, EXIT_USAGE, WANTING_MAX }
        fn { again(_), check_threads(), each_once::<u8>(_), name(&Change), start_afresh(),
            values::<Change>(), wants_ascii() }
        struct AdviseArgs { work, worst, buyers, double_sale, processes, change, work_when,
            failover, have, ttl, seed, report }
        struct AnomalyArgs { names, report }
        enum AnomalyName { StrandedAdvisoryLock, LostGetLock, SkipLockedMiscount, StaleSnapshot,
            LateAdvisoryLock }
        enum Change { Counter, Row, Outside }
        struct ChargeArgs { concurrency, stock, seed, report }
        struct ChooseTtlArgs { holds, risk, lock, samples, work_p50, work_p99, concurrency,
            purchases, seed, report }
        struct Cli { config, command }
        impl Cli { read(), command_line() }
        enum Command { Serve, Member(_), Healthcheck, Scenario(_), Completions(_), Man(_) }
        struct CompareArgs { lock, retry, concurrency, duration, delay, ttl, base, cap, processes,
            runs, seed, report }
        impl CompletionsArgs { script(_, _) }
        fields Config { listen, servers, workers, redis_prefix, lock_prefix, redlock_urls,
            redlock_timeout, redlock_restart_delay, stop, redlock_new, etcd_timeout,
            zookeeper_timeout, zookeeper_session_timeout, redis, tls, databases, command_timeout,
            stock, max_in_flight, history, keep, queue_max, drain_delay, drain_timeout,
            allowed_hosts, admin_token, log, log_format, log_slow, otlp_endpoint, otlp_sample }
        impl Config { embeds(_, _), counts_anew(_, _), embedded_redis(_), embedding(_, _),
            keeping(_, _), with_servers(_, _), environment(_) }
        struct CrashArgs { ttl_edge, ttl, work, lock, run }
        struct DatabaseArgs { postgres_url, postgres_pool_size, mysql_url, mysql_pool_size,
            sql_timeout }
        struct DeadlockArgs { mitigate, processes, ttl, lock, run }
        enum DoubleSale { Annoying, Costly, Forbidden }
        enum Embed { Nothing, Redis, Sentinel, Cluster, Redlock, Etcd, Zookeeper, Postgres, Mysql,
            All }
        impl Embed { of(_) }
        enum Expect { Exact, Oversell, Listed }
        enum Failover { No, Yes }
        struct FailoverArgs { parts, runs, report }
        enum FailoverPart { LostLock, Wait, WaitLost, Watchdog, Fenced, Split, Cluster, Redlock,
            Quorum, Atomic, Postgres, PostgresLock }
        enum FaultName { LocklabStop, LocklabKill, LocklabsKill, RedisStop, RedisCut, RedisReplies,
            RedisLoss, RedisKill, RedisClients, RedisPause, RedisSleep, RedisScripts, RedisFlush,
            RedisFull, RedisReplica, RedisRights, RedisClock, RedisFailover, RedlockKill,
            RedlockCut, EtcdStop, EtcdCut, EtcdLoss, EtcdFull, ZookeeperStop, ZookeeperCut,
            ZookeeperLoss, PostgresStop, PostgresCut, PostgresLoss, PostgresSessions, PostgresCrash,
            MysqlStop, MysqlCut, MysqlLoss, MysqlSessions }
        impl FaultName { all(), name(_) }
        enum How { Stop, Kill, Cut }
        fields LeaderArgs { candidates, rounds, ttl, work, report }
        impl LeaderArgs { locks(_) }
        enum LogFormat { Human, Json }
        impl ManArgs { write(_, _) }
        struct MemberArgs { number, own, supervisor }
        fields NemesisArgs { duration, seed, buyers, rate, lock, report }
        impl NemesisArgs { names_faults(_), faults(_) }
        struct OutputArgs { json, html, quiet }
        fields OversellArgs { all, stock, concurrency, delay, ttl, retry, expect, output, processes,
            run }
        impl OversellArgs { locks(_) }
        enum PartName { Minority, Majority, Restart, Pause, Ghost, Clock, EtcdMember,
            ZookeeperServer }
        struct PartitionArgs { parts, hows, via, purchases, concurrency, ttl, restart_delay, runs,
            report }
        impl PartitionArgs { ignores_how(_) }
        struct PauseArgs { ttl, lock, run }
        struct RedisArgs { redis_mode, redis_pool_size, redis_replicas_acked, redis_ack_timeout }
        impl RedisArgs { acks(_) }
        enum RedisMode { Multiplexed, Pooled }
        fields RetryArgs { concurrency, stock, max_retries, ttl, delay, lock, processes, run }
        impl RetryArgs { policies(_) }
        struct RunAllArgs { output, processes, run }
        impl RunAllArgs { with::<PauseArgs>(_, _) }
        struct RunArgs { runs, seed, report }
        enum Runs { Redis, Redlock, Etcd, Zookeeper, Postgres, Mysql }
        impl Runs { backend(_) }
        enum Scenario { Advise(_), Oversell(_), Pause(_), Crash(_), Deadlock(_), Charge(_),
            Retry(_), Compare(_), ChooseTtl(_), Failover(_), Partition(_), Leader(_), Anomaly(_),
            Nemesis(_), RunAll(_), Buyers }
        impl Scenario { parse(_) }
        impl Secret { expose(_), redacted_url(_) }
        enum Spread { One, Many }
        impl TlsArgs { redis(_), etcd(_), zookeeper(_) }
        struct Value<u8> { value, name, help }
        enum Via { Auto, Namespaces, Proxy }
        enum WorkWhen { AfterSale, BeforeSale, Once }
    }
    mod locklab_lab::client, locklab::client {
        fn { ask(_, _, _), check(_), nearby(_), send(&str, _) }
        impl Connection { open(&str), send(_, _) }
    }
    mod locklab_lab::error, locklab::lab::error {
        enum LabError { RedisUrl(_), RedlockUrls(_), EtcdEndpoints(_), ZooKeeperHosts(_),
            ZooKeeperTls(_), PostgresUrl(_), MySqlUrl(_), Embed, Embedded(_) }
        impl LabError { is_usage(_) }
    }
    mod locklab_scenarios {
        use { ONCE, Watched }
        fn { carry_out(_, _, _, _, _), choose(_, _, _), run(_, _) }
        struct Doing { what, on_sale }
        enum ScenarioError { Lab(_), Usage(_), NotMeasured(_), Embedded(_), Backend(_), System(_) }
        impl ScenarioError { exit(_) }
    }
}
