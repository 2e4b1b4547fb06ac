# Written by `make kubernetes-rules` from prometheus/rules: change them there.
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: locklab-backends
spec:
  # The backends that hold the locks and the stock.

  groups:
    - name: backends
      interval: 5s
      rules:
        # Excludes operations that wait for a row or a database lock, which measure contention, not database
        # latency.
        - record: job_backend_le:locklab_backend_request_duration_seconds_bucket:rate1m
          expr: |
            sum without (instance, op, outcome) (
              rate(locklab_backend_request_duration_seconds_bucket{backend!~"(postgres|mysql).*"}[1m])
              or
              rate(locklab_backend_request_duration_seconds_bucket{
                backend=~"(postgres|mysql).*", op=~"acquire|begin|commit|read|release|renew|rollback"
              }[1m])
            )
        - record: job_backend:locklab_backend_request_duration_seconds:p99_rate1m
          expr: histogram_quantile(0.99, job_backend_le:locklab_backend_request_duration_seconds_bucket:rate1m) >= 0
        # The upper bound of the p99's bucket: see locks.yml.
        - record: job_backend:locklab_backend_request_duration_seconds:p99_bound_rate1m
          expr: |
            histogram_quantile(1, job_backend_le:locklab_backend_request_duration_seconds_bucket:rate1m
              >= bool ignoring (le) group_left ()
              0.99 * (max without (le) (job_backend_le:locklab_backend_request_duration_seconds_bucket:rate1m) > 0))

        - record: job_backend_le:locklab_pool_wait_seconds_bucket:rate1m
          expr: sum without (instance) (rate(locklab_pool_wait_seconds_bucket[1m]))
        - record: job_backend:locklab_pool_wait_seconds:p99_rate1m
          expr: histogram_quantile(0.99, job_backend_le:locklab_pool_wait_seconds_bucket:rate1m) >= 0
        - record: job_backend:locklab_pool_wait_seconds:p99_bound_rate1m
          expr: |
            histogram_quantile(1, job_backend_le:locklab_pool_wait_seconds_bucket:rate1m >= bool ignoring (le) group_left ()
              0.99 * (max without (le) (job_backend_le:locklab_pool_wait_seconds_bucket:rate1m) > 0))

        # Health checks run every second. `for` covers startup, before the first check.
        - alert: BackendDown
          expr: locklab_backend_up{backend!~"redlock-.+"} == 0
          for: 10s
          labels:
            severity: critical
          annotations:
            summary: '{{ $labels.backend }} is down'
            description: >-
              {{ $labels.backend }} has failed health checks from {{ $labels.instance }} for 10 seconds. It is
              unreachable, or rejects commands. Purchases that need it get a 503, and /readyz shows the reason.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#backenddown
            dashboard: http://grafana.monitoring.svc/d/locklab-backends
        # Redlock tolerates the loss of a minority of its nodes.
        - alert: BackendDown
          expr: locklab_backend_up{backend=~"redlock-.+"} == 0
          for: 10s
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.backend }} is down'
            description: >-
              {{ $labels.backend }} has failed health checks from {{ $labels.instance }} for 10 seconds. Redlock can
              now tolerate one fewer node failure.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#backenddown
            dashboard: http://grafana.monitoring.svc/d/locklab-backends

        # A node that may have lost its locks is up, but does not vote. Without Redlock, the right side is empty.
        # To reproduce: docker compose pause redlock-{1,2,3}; sleep 20; docker compose unpause redlock-{1,2,3}
        - alert: RedlockNoMajority
          expr: |
            locklab_redlock_voters
              <= count without (backend) (locklab_backend_up{backend=~"redlock-.+"}) / 2
          for: 10s
          labels:
            severity: critical
          annotations:
            summary: 'Redlock has no quorum'
            description: >-
              {{ $labels.instance }} has had no Redlock quorum for 10 seconds (voting nodes: {{ $value }}). Purchases
              with lock=redlock get a 503.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#redlocknomajority
            dashboard: http://grafana.monitoring.svc/d/locklab-strategies?var-lock=redlock

        - alert: BackendSlow
          expr: |
            job_backend:locklab_backend_request_duration_seconds:p99_bound_rate1m
              and on (job, backend) job_backend:locklab_backend_request_duration_seconds:p99_rate1m > 0.05
              and on (job, backend)
                sum without (instance, op, outcome) (
                  increase(locklab_backend_request_duration_seconds_count{backend!~"(postgres|mysql).*"}[1m])
                  or
                  increase(locklab_backend_request_duration_seconds_count{
                    backend=~"(postgres|mysql).*", op=~"acquire|begin|commit|read|release|renew|rollback"
                  }[1m])
                ) >= 100
          for: 15s
          keep_firing_for: 1m
          labels:
            severity: warning
          annotations:
            summary: 'Requests to {{ $labels.backend }} are slow'
            description: >-
              The p99 latency of {{ $labels.backend }} was above 50ms and at most {{ $value | humanizeDuration }} in the
              last minute, as Locklab measured it. Each purchase waits for several backend requests.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#backendslow
            dashboard: http://grafana.monitoring.svc/d/locklab-backends

        - alert: PoolSaturated
          expr: |
            job_backend:locklab_pool_wait_seconds:p99_bound_rate1m
              and on (job, backend) job_backend:locklab_pool_wait_seconds:p99_rate1m > 0.1
              and on (job, backend) sum without (instance) (increase(locklab_pool_wait_seconds_count[1m])) >= 10
          for: 15s
          keep_firing_for: 1m
          labels:
            severity: warning
          annotations:
            summary: 'Requests wait long for a {{ $labels.backend }} connection'
            description: >-
              The p99 wait for a {{ $labels.backend }} connection was above 100ms and at most
              {{ $value | humanizeDuration }} in the last minute.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#poolsaturated
            dashboard: http://grafana.monitoring.svc/d/locklab-backends

        # No minimum count, because every timeout is a failed purchase.
        - alert: PoolTimeouts
          expr: sum without (instance) (increase(locklab_pool_timeouts_total[1m])) > 0
          labels:
            severity: warning
          annotations:
            summary: 'Requests time out at the {{ $labels.backend }} connection pool'
            description: >-
              Requests timed out waiting for a {{ $labels.backend }} connection (about {{ printf "%.0f" $value }} in
              the last minute).
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#pooltimeouts
            dashboard: http://grafana.monitoring.svc/d/locklab-backends

        # The breaker opens for half a second at a time, which the counter catches and a scrape may miss. Without
        # traffic, it stays open.
        - alert: CircuitOpen
          expr: |
            sum without (to) (increase(locklab_circuit_transitions_total{to="open"}[1m])) > 0
            or
            sum without (state) (locklab_circuit_state{state="open"}) == 1
          labels:
            severity: warning
          annotations:
            summary: 'The circuit breaker for {{ $labels.backend }} is open'
            description: >-
              {{ $labels.instance }} opened its circuit breaker for {{ $labels.backend }} after several commands in a
              row got no reply. It is still open, or was in the last minute.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#circuitopen
            dashboard: http://grafana.monitoring.svc/d/locklab-backends

        # An early warning. A full backend fires BackendDown.
        - alert: BackendAlmostFull
          expr: locklab_backend_fullness_ratio > 0.8
          for: 10s
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.backend }} is almost full'
            description: >-
              {{ $labels.backend }} has used {{ $value | humanizePercentage }} of its memory limit or storage quota.
              When it is full, purchases that need it fail.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#backendalmostfull
            dashboard: http://grafana.monitoring.svc/d/locklab-backends

        # A young process uses the raw counter: see correctness.yml.
        - alert: BackendEvictions
          expr: |
            locklab_backend_evicted_keys_total > 0
              and on (job, instance) time() - process_start_time_seconds < 300
            or
            increase(locklab_backend_evicted_keys_total[5m]) > 0
          keep_firing_for: 5m
          labels:
            severity: critical
          annotations:
            summary: '{{ $labels.backend }} evicted keys'
            description: >-
              {{ $labels.backend }} evicted keys to free memory (about {{ printf "%.0f" $value }} in the last 5
              minutes). They may include a held lock, or part of the ledger.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#backendevictions
            dashboard: http://grafana.monitoring.svc/d/locklab-backends

        # Locklab cannot tell whether the old primary had replicated everything.
        - alert: RedisFailedOver
          expr: |
            locklab_redis_failovers_total > 0
              and on (job, instance) time() - process_start_time_seconds < 300
            or
            increase(locklab_redis_failovers_total[5m]) > 0
          keep_firing_for: 5m
          labels:
            severity: warning
          annotations:
            summary: 'Redis failed over to a replica'
            description: >-
              {{ $labels.instance }} detected a new primary in the last 5 minutes. Locks and sales that were not
              replicated are lost, so a lock may have had two holders.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#redisfailedover
            dashboard: http://grafana.monitoring.svc/d/locklab-backends

        # The range is shorter than `for`, so one write or a replica restart does not fire it. After a minute, the
        # primary drops hung replicas, and BackendDown fires instead.
        - alert: ReplicasDoNotConfirm
          expr: |
            clamp_max(
              rate(locklab_redis_ack_shortfalls_total[15s])
                / sum without (backend, op, outcome) (
                  rate(locklab_backend_request_duration_seconds_count{op="replicate"}[15s])
                ),
              1
            ) > 0.05
          for: 30s
          keep_firing_for: 1m
          labels:
            severity: critical
          annotations:
            summary: 'Too few Redis replicas acknowledge writes'
            description: >-
              For 30 seconds, too few replicas have acknowledged writes from {{ $labels.instance }} in time
              ({{ $value | humanizePercentage }} of recent writes). Those purchases get a 503.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#replicasdonotconfirm
            dashboard: http://grafana.monitoring.svc/d/locklab-backends

        # Normal lag under load is a few kilobytes, for a few milliseconds.
        # To reproduce: docker compose --profile failover pause redis-2, under load
        - alert: ReplicaFallsBehind
          expr: locklab_redis_replicas_behind_bytes > 1e6
          for: 10s
          labels:
            severity: warning
          annotations:
            summary: 'A Redis replica is lagging'
            description: >-
              A replica of the Redis that {{ $labels.instance }} uses has lagged for 10 seconds, currently by
              {{ $value | humanize1024 }}B. Those writes are lost if it is promoted.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#replicafallsbehind
            dashboard: http://grafana.monitoring.svc/d/locklab-backends
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: locklab-correctness
spec:
  # Violations of a strategy's guarantee. One event is enough, and a race is over in a second, so no alert here
  # has a `for` clause. docs/alerts.md explains each alert.
  #
  # All rules work in Prometheus 2.42 and later, including 3.x, which stores le="1" as le="1.0" and excludes the
  # oldest sample of a range. So no rule names a bucket or depends on a single sample.

  groups:
    - name: correctness
      # The scrape interval, so that an oversell shows within a second.
      interval: 1s
      rules:
        # Strategies that may oversell. Alerts exclude this set, so an unknown strategy counts as safe and still
        # alerts.
        #
        # `mutex` is correct in one process only, so it joins the set once two instances of the job are up. Before
        # that, an oversell means a bug or an unscraped instance. The lookback matches the increases below, so
        # that an oversell is not reclassified when instances stop.
        - record: instance_lock:locklab_strategy_info:may_oversell
          expr: |
            last_over_time(locklab_strategy_info{expected=~"oversells.*"}[5m])
            or
            last_over_time(locklab_strategy_info{expected="exact_on_one_server"}[5m])
              and on (job) count without (instance) (max_over_time(up[5m]) == 1) > 1

        # `increase` needs two samples, so it misses events before the first scrape. For a process younger than
        # the range, the raw counter is the exact increase.
        - record: instance_lock:locklab_units_oversold:increase5m
          expr: |
            locklab_units_oversold_total > 0
              and on (job, instance) time() - process_start_time_seconds < 300
            or
            increase(locklab_units_oversold_total[5m])
        - record: instance_lock:locklab_lost_updates:increase5m
          expr: |
            locklab_lost_updates_total > 0
              and on (job, instance) time() - process_start_time_seconds < 300
            or
            increase(locklab_lost_updates_total[5m])
        - record: instance_lock:locklab_critical_section_overlaps:increase5m
          expr: |
            locklab_critical_section_overlaps_total > 0
              and on (job, instance) time() - process_start_time_seconds < 300
            or
            increase(locklab_critical_section_overlaps_total[5m])
        - record: instance_lock:locklab_lock_ttl_violations:increase5m
          expr: |
            sum without (stage) (
              locklab_lock_ttl_violations_total > 0
                and on (job, instance) time() - process_start_time_seconds < 300
              or
              increase(locklab_lock_ttl_violations_total[5m])
            )

        - alert: Oversold
          expr: |
            instance_lock:locklab_units_oversold:increase5m > 0
              unless on (job, instance, lock) instance_lock:locklab_strategy_info:may_oversell
          keep_firing_for: 5m
          labels:
            severity: critical
          annotations:
            summary: '{{ $labels.lock }} oversold'
            description: >-
              lock={{ $labels.lock }} oversold by about {{ printf "%.0f" $value }} on {{ $labels.instance }} in the
              last 5 minutes. The product's audit, on /products, shows the cause.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#oversold
            dashboard: http://grafana.monitoring.svc/d/locklab-overview?var-lock={{ $labels.lock }}

        - alert: UnsafeStrategyOversold
          expr: |
            instance_lock:locklab_units_oversold:increase5m > 0
              and on (job, instance, lock) instance_lock:locklab_strategy_info:may_oversell
          labels:
            severity: info
          annotations:
            summary: '{{ $labels.lock }} oversold, as expected'
            description: >-
              lock={{ $labels.lock }} oversold by about {{ printf "%.0f" $value }} on {{ $labels.instance }} in the
              last 5 minutes. This strategy is deliberately unsafe.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#unsafestrategyoversold
            dashboard: http://grafana.monitoring.svc/d/locklab-overview?var-lock={{ $labels.lock }}

        # Two severities, because an overlap is harmless if the store rejects stale writes (fencing, `layered`).
        - alert: MutualExclusionBroken
          expr: |
            instance_lock:locklab_critical_section_overlaps:increase5m > 0
              unless on (job, instance, lock) instance_lock:locklab_strategy_info:may_oversell
              unless on (job, instance, lock)
                last_over_time(locklab_strategy_info{expected=~"exact_always|exact_in_layers"}[5m])
          keep_firing_for: 5m
          labels:
            severity: critical
          annotations:
            summary: 'Critical sections overlapped under {{ $labels.lock }}'
            description: >-
              Critical sections overlapped under lock={{ $labels.lock }} on {{ $labels.instance }} (about
              {{ printf "%.0f" $value }} in the last 5 minutes). Only the lock protects the stock, so two requests can
              sell the same unit.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#mutualexclusionbroken
            dashboard: http://grafana.monitoring.svc/d/locklab-overview?var-lock={{ $labels.lock }}
        - alert: MutualExclusionBroken
          expr: |
            instance_lock:locklab_critical_section_overlaps:increase5m > 0
              and on (job, instance, lock)
                last_over_time(locklab_strategy_info{expected=~"exact_always|exact_in_layers"}[5m])
          labels:
            severity: warning
          annotations:
            summary: 'Critical sections overlapped under {{ $labels.lock }}, whose data store checks writes'
            description: >-
              Critical sections overlapped under lock={{ $labels.lock }} on {{ $labels.instance }} (about
              {{ printf "%.0f" $value }} in the last 5 minutes). The stock is correct unless Oversold or LostUpdates
              fires too.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#mutualexclusionbroken
            dashboard: http://grafana.monitoring.svc/d/locklab-overview?var-lock={{ $labels.lock }}

        - alert: LostUpdates
          expr: |
            instance_lock:locklab_lost_updates:increase5m > 0
              unless on (job, instance, lock) instance_lock:locklab_strategy_info:may_oversell
          keep_firing_for: 5m
          labels:
            severity: critical
          annotations:
            summary: '{{ $labels.lock }} lost updates'
            description: >-
              Writes under lock={{ $labels.lock }} on {{ $labels.instance }} overwrote other sales, and returned sold
              units to stock (about {{ printf "%.0f" $value }} in the last 5 minutes).
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#lostupdates
            dashboard: http://grafana.monitoring.svc/d/locklab-overview?var-lock={{ $labels.lock }}

        - alert: TtlViolations
          expr: instance_lock:locklab_lock_ttl_violations:increase5m > 0
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.lock }} leases expired before their release'
            description: >-
              Leases of lock={{ $labels.lock }} on {{ $labels.instance }} expired before their release (about
              {{ printf "%.0f" $value }} in the last 5 minutes).
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#ttlviolations
            dashboard: http://grafana.monitoring.svc/d/locklab-overview?var-lock={{ $labels.lock }}
        # At least ten, because one slow manual request would be 100%. After a restart, the raw lease count is
        # below the increase, so the larger of the two is used. A violation is counted before its hold ends, so
        # the ratio can exceed 1.
        - alert: TtlViolations
          expr: |
            clamp_max(
              (
                instance_lock:locklab_lock_ttl_violations:increase5m >= 10
                  unless on (job, instance, lock) instance_lock:locklab_strategy_info:may_oversell
              )
                / (
                  locklab_lock_hold_seconds_count > increase(locklab_lock_hold_seconds_count[5m])
                    and on (job, instance) time() - process_start_time_seconds < 300
                  or
                  increase(locklab_lock_hold_seconds_count[5m]) > 0
                ),
              1
            ) > 0.01
          labels:
            severity: critical
          annotations:
            summary: 'Many {{ $labels.lock }} leases expire before their release'
            description: >-
              {{ $value | humanizePercentage }} of lock={{ $labels.lock }} leases on {{ $labels.instance }} expired
              before their release in the last 5 minutes.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#ttlviolations
            dashboard: http://grafana.monitoring.svc/d/locklab-overview?var-lock={{ $labels.lock }}

        # A possible cause of the alerts above. Counters have no product, so it does not silence them.
        - alert: LockMisused
          expr: |
            locklab_mistakes_total > 0
              and on (job, instance) time() - process_start_time_seconds < 300
            or
            increase(locklab_mistakes_total[5m]) > 0
          keep_firing_for: 5m
          labels:
            severity: warning
          annotations:
            summary: 'Purchases ran under {{ $labels.lock }} with mistake={{ $labels.mistake }}'
            description: >-
              Purchases ran with lock={{ $labels.lock }} and mistake={{ $labels.mistake }} on {{ $labels.instance }}.
              Such purchases can misuse a working lock. The stock is correct unless an alert reports an oversell or
              a lost update.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#lockmisused
            dashboard: http://grafana.monitoring.svc/d/locklab-overview?var-lock={{ $labels.lock }}

        - alert: FencingRejections
          expr: |
            locklab_fencing_rejections_total > 0
              and on (job, instance) time() - process_start_time_seconds < 300
            or
            increase(locklab_fencing_rejections_total[5m]) > 0
          labels:
            severity: warning
          annotations:
            summary: 'The data store rejected stale {{ $labels.lock }} writes'
            description: >-
              The data store rejected stale writes under lock={{ $labels.lock }} on
              {{ $labels.instance }} (about {{ printf "%.0f" $value }} in the last 5 minutes). Those writes changed
              nothing.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#fencingrejections
            dashboard: http://grafana.monitoring.svc/d/locklab-overview?var-lock={{ $labels.lock }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: locklab-locks
spec:
  # Lock contention and latency, summed over the instances of a job, because they share the locks.
  #
  # A one-minute range keeps a 10 s burst long enough for `for: 15s`. Idle time adds no samples, so it does not
  # dilute ratios and quantiles. It does dilute rates: 10 s at 60/s count as 10/s. A ratio without samples is
  # absent, not 0.
  #
  # A quantile is interpolated within its bucket, and can exceed every real sample. So an alert reports the upper
  # bound of that bucket (`p99_bound`): the first one that holds 99% of the samples.

  groups:
    - name: locks
      interval: 5s
      rules:
        # Contention: the share of purchases that found the lock held, or waited behind another purchase.
        - record: job_lock:locklab_lock_purchases:rate1m
          expr: sum without (instance, contended) (rate(locklab_lock_purchases_total[1m]))
        - record: job_lock:locklab_lock_contended_purchases_per_purchases:ratio_rate1m
          expr: |
            sum without (instance, contended) (rate(locklab_lock_purchases_total{contended="true"}[1m]))
            / (job_lock:locklab_lock_purchases:rate1m > 0)

        # Attempts are the load on the lock service. Each retry is one, and a wait in a queue is none.
        - record: job_lock:locklab_lock_attempts:rate1m
          expr: sum without (instance, outcome) (rate(locklab_lock_attempts_total[1m]))
        - record: job_lock:locklab_lock_contended_attempts_per_attempts:ratio_rate1m
          expr: |
            sum without (instance, outcome) (rate(locklab_lock_attempts_total{outcome="contended"}[1m]))
            / (job_lock:locklab_lock_attempts:rate1m > 0)

        - record: job_lock_retry:locklab_lock_acquisition_retries_count:rate1m
          expr: sum without (instance) (rate(locklab_lock_acquisition_retries_count[1m]))
        - record: job_lock_retry:locklab_lock_acquisition_retries:mean_rate1m
          expr: |
            sum without (instance) (rate(locklab_lock_acquisition_retries_sum[1m]))
            / (job_lock_retry:locklab_lock_acquisition_retries_count:rate1m > 0)

        # `>= 0` drops the NaN of a quantile without samples.
        - record: job_lock_le:locklab_lock_wait_seconds_bucket:rate1m
          expr: sum without (instance, outcome) (rate(locklab_lock_wait_seconds_bucket[1m]))
        - record: job_lock:locklab_lock_wait_seconds:p50_rate1m
          expr: histogram_quantile(0.5, job_lock_le:locklab_lock_wait_seconds_bucket:rate1m) >= 0
        - record: job_lock:locklab_lock_wait_seconds:p99_rate1m
          expr: histogram_quantile(0.99, job_lock_le:locklab_lock_wait_seconds_bucket:rate1m) >= 0
        - record: job_lock:locklab_lock_wait_seconds:p99_bound_rate1m
          expr: |
            histogram_quantile(1, job_lock_le:locklab_lock_wait_seconds_bucket:rate1m >= bool ignoring (le) group_left ()
              0.99 * (max without (le) (job_lock_le:locklab_lock_wait_seconds_bucket:rate1m) > 0))

        - record: job_lock:locklab_lock_hold_seconds_count:increase1m
          expr: sum without (instance) (increase(locklab_lock_hold_seconds_count[1m]))
        - record: job_lock_le:locklab_lock_hold_seconds_bucket:rate1m
          expr: sum without (instance) (rate(locklab_lock_hold_seconds_bucket[1m]))
        - record: job_lock:locklab_lock_hold_seconds:p50_rate1m
          expr: histogram_quantile(0.5, job_lock_le:locklab_lock_hold_seconds_bucket:rate1m) >= 0
        - record: job_lock:locklab_lock_hold_seconds:p99_rate1m
          expr: histogram_quantile(0.99, job_lock_le:locklab_lock_hold_seconds_bucket:rate1m) >= 0
        - record: job_lock:locklab_lock_hold_seconds:p99_bound_rate1m
          expr: |
            histogram_quantile(1, job_lock_le:locklab_lock_hold_seconds_bucket:rate1m >= bool ignoring (le) group_left ()
              0.99 * (max without (le) (job_lock_le:locklab_lock_hold_seconds_bucket:rate1m) > 0))

        - record: job_lock_le:locklab_lock_hold_ttl_ratio_bucket:rate1m
          expr: sum without (instance) (rate(locklab_lock_hold_ttl_ratio_bucket[1m]))
        - record: job_lock:locklab_lock_hold_ttl_ratio:p99_rate1m
          expr: histogram_quantile(0.99, job_lock_le:locklab_lock_hold_ttl_ratio_bucket:rate1m) >= 0
        - record: job_lock:locklab_lock_hold_ttl_ratio:p99_bound_rate1m
          expr: |
            histogram_quantile(1, job_lock_le:locklab_lock_hold_ttl_ratio_bucket:rate1m >= bool ignoring (le) group_left ()
              0.99 * (max without (le) (job_lock_le:locklab_lock_hold_ttl_ratio_bucket:rate1m) > 0))

        # 0.75 is a bucket boundary, so the comparison is exact. The sample count comes from this histogram, not
        # from holds, because a lease that is handed over has many holds but one age.
        # To reproduce: k6 run -e TTL=500ms -e DELAY=420ms -e RATE=20 load-tests/high-load-test.js
        - alert: HoldNearTtl
          expr: |
            job_lock:locklab_lock_hold_ttl_ratio:p99_bound_rate1m
              and on (job, lock) job_lock:locklab_lock_hold_ttl_ratio:p99_rate1m > 0.75
              and on (job, lock) sum without (instance) (increase(locklab_lock_hold_ttl_ratio_count[1m])) >= 10
          for: 15s
          keep_firing_for: 1m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.lock }} hold times {{ if gt $value 1.0 }}exceed{{ else }}are close to{{ end }} the TTL'
            description: >-
              The p99 hold time of lock={{ $labels.lock }} was above {{ if gt $value 1.0 }}100%{{ else }}75%{{ end }}
              and at most {{ $value | humanizePercentage }} of the TTL in the last minute.
              {{ if gt $value 1.0 }}Leases already expire before their release{{ else }}At 100%, another request can
              acquire the lock during the work{{ end }}.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#holdnearttl
            dashboard: http://grafana.monitoring.svc/d/locklab-overview?var-lock={{ $labels.lock }}

        # Compares holds within one minute, because a longer baseline would only compare different experiments.
        # Uniform work gives a p99 of two or three times the median.
        - alert: HoldTimesUnusual
          expr: |
            job_lock:locklab_lock_hold_seconds:p99_bound_rate1m
              and on (job, lock) job_lock:locklab_lock_hold_seconds:p99_rate1m > 0.1
              and on (job, lock)
                job_lock:locklab_lock_hold_seconds:p99_rate1m
                > 10 * job_lock:locklab_lock_hold_seconds:p50_rate1m
              and on (job, lock) job_lock:locklab_lock_hold_seconds_count:increase1m >= 100
          for: 15s
          keep_firing_for: 1m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.lock }} hold times have a long tail'
            description: >-
              The p99 hold time of lock={{ $labels.lock }} was at most {{ $value | humanizeDuration }} in the last
              minute, and an estimated ten times the median or more.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#holdtimesunusual
            dashboard: http://grafana.monitoring.svc/d/locklab-overview?var-lock={{ $labels.lock }}

        # Instances count the same locks, so their counts are not added.
        - alert: LockStuck
          expr: max without (instance) (locklab_locks_stuck) > 0
          for: 10s
          labels:
            severity: critical
          annotations:
            summary: 'A stuck lock blocks {{ $labels.lock }}'
            description: >-
              Purchases with lock={{ $labels.lock }} fail because a lock is not released (blocked products:
              {{ $value }}, cause: {{ $labels.cause }}). /locks shows the holders.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#lockstuck
            dashboard: http://grafana.monitoring.svc/d/locklab-overview?var-lock={{ $labels.lock }}

        # A stuck lock looks like contention until it has left the one-minute range, but needs another fix.
        # To reproduce: k6 run -e PRODUCTS=1 -e DELAY=200ms -e RATE=100 -e MIN_SOLD=0% load-tests/high-load-test.js
        - alert: HighContention
          expr: |
            job_lock:locklab_lock_contended_purchases_per_purchases:ratio_rate1m > 0.9
              and on (job, lock) job_lock:locklab_lock_purchases:rate1m > 1
              unless on (job, lock) max_over_time(locklab_locks_stuck[1m]) > 0
          for: 15s
          keep_firing_for: 1m
          labels:
            severity: warning
          annotations:
            summary: 'High contention on {{ $labels.lock }}'
            description: >-
              {{ $value | humanizePercentage }} of purchases with lock={{ $labels.lock }} found the lock held, or
              waited behind another purchase, in the last minute.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#highcontention
            dashboard: http://grafana.monitoring.svc/d/locklab-overview?var-lock={{ $labels.lock }}

        - alert: RetryStorm
          expr: |
            job_lock_retry:locklab_lock_acquisition_retries:mean_rate1m > 5
              and on (job, lock, retry) job_lock_retry:locklab_lock_acquisition_retries_count:rate1m > 1
          for: 15s
          keep_firing_for: 1m
          labels:
            severity: warning
          annotations:
            summary: 'Retry storm on {{ $labels.lock }}'
            description: >-
              Requests with lock={{ $labels.lock }} and retry={{ $labels.retry }} averaged {{ printf "%.1f" $value }}
              retries in the last minute.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#retrystorm
            dashboard: http://grafana.monitoring.svc/d/locklab-overview?var-lock={{ $labels.lock }}

        # Needs a baseline of ten minutes at half this request rate or more, so the start of a burst does not fire
        # it. One extra retry is noise.
        - alert: RetryPatternChanged
          expr: |
            job_lock_retry:locklab_lock_acquisition_retries:mean_rate1m
              > 1 + 2 * avg_over_time(job_lock_retry:locklab_lock_acquisition_retries:mean_rate1m[10m] offset 2m)
              and on (job, lock, retry) (
                job_lock_retry:locklab_lock_acquisition_retries_count:rate1m
                < 2 * min_over_time(job_lock_retry:locklab_lock_acquisition_retries_count:rate1m[10m] offset 2m)
              )
              and on (job, lock, retry) job_lock_retry:locklab_lock_acquisition_retries_count:rate1m > 1
          for: 30s
          keep_firing_for: 1m
          labels:
            severity: warning
          annotations:
            summary: 'Retries on {{ $labels.lock }} doubled'
            description: >-
              Requests with lock={{ $labels.lock }} and retry={{ $labels.retry }} averaged {{ printf "%.1f" $value }}
              retries in the last minute. That is more than twice the average of the previous ten minutes, while the
              request rate less than doubled.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#retrypatternchanged
            dashboard: http://grafana.monitoring.svc/d/locklab-overview?var-lock={{ $labels.lock }}

        # The wait for a database lock begins with the wait for a connection, which PoolSaturated reports.
        - alert: LockWaitHigh
          expr: |
            job_lock:locklab_lock_wait_seconds:p99_bound_rate1m
              and on (job, lock) job_lock:locklab_lock_wait_seconds:p99_rate1m > 1
              and on (job, lock) sum without (instance, outcome) (increase(locklab_lock_wait_seconds_count[1m])) >= 10
              unless on (job, lock)
                sum without (instance, part) (rate(locklab_purchase_time_seconds_total{part="pool"}[1m]))
                > sum without (instance, part) (rate(locklab_purchase_time_seconds_total{part=~"lock|retry"}[1m]))
          for: 15s
          keep_firing_for: 1m
          labels:
            severity: warning
          annotations:
            summary: 'Long lock waits on {{ $labels.lock }}'
            description: >-
              The p99 wait for lock={{ $labels.lock }}, granted or not, was above 1s and at most
              {{ $value | humanizeDuration }} in the last minute.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#lockwaithigh
            dashboard: http://grafana.monitoring.svc/d/locklab-overview?var-lock={{ $labels.lock }}

        # A young process uses the raw counter: see correctness.yml.
        - alert: OrphanedLocks
          expr: |
            locklab_lock_orphans_total > 0
              and on (job, instance) time() - process_start_time_seconds < 300
            or
            increase(locklab_lock_orphans_total[5m]) > 0
          labels:
            severity: warning
          annotations:
            summary: 'Orphaned {{ $labels.lock }} locks'
            description: >-
              Purchases under lock={{ $labels.lock }} on {{ $labels.instance }} did not release a lock that they held,
              or may have held (about {{ printf "%.0f" $value }} in the last 5 minutes, cause: {{ $labels.cause }}).
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#orphanedlocks
            dashboard: http://grafana.monitoring.svc/d/locklab-overview?var-lock={{ $labels.lock }}

        - alert: AmbiguousAcquires
          expr: |
            locklab_lock_ambiguous_acquires_total > 0
              and on (job, instance) time() - process_start_time_seconds < 300
            or
            increase(locklab_lock_ambiguous_acquires_total[5m]) > 0
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.lock }} acquires have an unknown result'
            description: >-
              Replies to acquires of lock={{ $labels.lock }} on {{ $labels.instance }} were lost (about
              {{ printf "%.0f" $value }} in the last 5 minutes). The lock may have been granted without the client
              knowing.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#ambiguousacquires
            dashboard: http://grafana.monitoring.svc/d/locklab-overview?var-lock={{ $labels.lock }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: locklab-server
spec:
  # Locklab instances. Generic metrics such as `up` are limited to the job `locklab`, because this Prometheus may
  # also monitor other programs.

  groups:
    - name: server
      interval: 5s
      rules:
        - record: job_lock_outcome:locklab_purchases:rate1m
          expr: sum without (instance) (rate(locklab_purchases_total[1m]))
        # Excludes scrapes and health checks, which would dilute the error rate of a quiet instance.
        - record: job:http_server_request_duration_seconds_count:rate1m
          expr: |
            sum without (instance, http_request_method, http_route, http_response_status_code) (
              rate(http_server_request_duration_seconds_count{
                job="locklab", http_route!~"/metrics|/healthz?|/livez|/readyz"
              }[1m])
            )
        - record: job:http_server_errors_per_requests:ratio_rate1m
          expr: |
            sum without (instance, http_request_method, http_route, http_response_status_code) (
              rate(http_server_request_duration_seconds_count{
                job="locklab", http_route!~"/metrics|/healthz?|/livez|/readyz", http_response_status_code=~"5.."
              }[1m])
            )
            / (job:http_server_request_duration_seconds_count:rate1m > 0)
        - record: instance:locklab_scheduler_wait_seconds_count:increase1m
          expr: sum without (gate) (increase(locklab_scheduler_wait_seconds_count[1m]))
        - record: instance:locklab_scheduler_wait_seconds:mean_rate1m
          expr: |
            sum without (gate) (increase(locklab_scheduler_wait_seconds_sum[1m]))
            / (instance:locklab_scheduler_wait_seconds_count:increase1m > 0)
        - record: instance_lock:locklab_lock_hold_lag_seconds:mean_rate1m
          expr: rate(locklab_lock_hold_lag_seconds_sum[1m]) / (rate(locklab_lock_hold_lag_seconds_count[1m]) > 0)
        - record: instance_lock:locklab_lock_hold_lag_seconds_per_hold_seconds:ratio_rate1m
          expr: rate(locklab_lock_hold_lag_seconds_sum[1m]) / (rate(locklab_lock_hold_seconds_sum[1m]) > 0)

        # A busy instance with 64 clients waits for a few milliseconds. The minimum count excludes a small burst
        # that meets a stall of the machine. If purchases spend over four times as long waiting for locks and holding
        # them, the locks are the limit.
        # To reproduce: wrk -c5000 -d30s "http://locklab.locklab.svc:8080/purchase?lock=atomic"
        #
        # Event loop lag lengthens the holds long before that, and then the alert has a `lock` label. The minimum of
        # 1 ms excludes the wake-up of an idle thread, which is a large share of a hold without work.
        # To reproduce: wrk -c50 -d30s "http://locklab.locklab.svc:8080/purchase?lock=safe"
        - alert: LocklabSaturated
          expr: |
            instance:locklab_scheduler_wait_seconds:mean_rate1m > 0.02
              and instance:locklab_scheduler_wait_seconds_count:increase1m >= 500
              unless
                sum without (lock, outcome) (rate(locklab_lock_wait_seconds_sum[1m]))
                  + sum without (lock) (rate(locklab_lock_hold_seconds_sum[1m]))
                > 4 * sum without (gate) (rate(locklab_scheduler_wait_seconds_sum[1m]))
            or
            instance_lock:locklab_lock_hold_lag_seconds_per_hold_seconds:ratio_rate1m > 0.25
              and instance_lock:locklab_lock_hold_lag_seconds:mean_rate1m > 0.001
              and increase(locklab_lock_hold_lag_seconds_sum[1m]) > 0.5
              and increase(locklab_lock_hold_lag_seconds_count[1m]) >= 10
          for: 15s
          keep_firing_for: 1m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.instance }} has more work than CPU'
            description: >-
              {{ if $labels.lock }}Holders of lock={{ $labels.lock }} spent {{ $value | humanizePercentage }} of their
              hold time waiting for the CPU{{ else }}New purchases and retries waited {{ $value | humanizeDuration }} on
              average for their turn{{ end }} on
              {{ $labels.instance }} in the last minute. That delay is Locklab's, and not the lock's.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#locklabsaturated
            dashboard: http://grafana.monitoring.svc/d/locklab-overview

        # To reproduce: curl "http://locklab.locklab.svc:8080/{reset?,purchase?fault=crash@after-acquire&}product=p[1-20]"
        - alert: HttpErrors
          expr: |
            job:http_server_errors_per_requests:ratio_rate1m > 0.01
              and on (job) job:http_server_request_duration_seconds_count:rate1m > 0.2
          for: 30s
          keep_firing_for: 1m
          labels:
            severity: warning
          annotations:
            summary: 'HTTP error rate above 1%'
            description: >-
              {{ $value | humanizePercentage }} of requests to {{ $labels.job }} got a 5xx in the last minute. Losing
              a race returns 200, so these requests failed or were shed.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#httperrors
            dashboard: http://grafana.monitoring.svc/d/locklab-overview
        - alert: HttpErrors
          expr: |
            job:http_server_errors_per_requests:ratio_rate1m > 0.05
              and on (job) job:http_server_request_duration_seconds_count:rate1m > 0.2
          for: 15s
          keep_firing_for: 1m
          labels:
            severity: critical
          annotations:
            summary: 'HTTP error rate above 5%'
            description: >-
              {{ $value | humanizePercentage }} of requests to {{ $labels.job }} got a 5xx in the last minute. Losing
              a race returns 200, so these requests failed or were shed.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#httperrors
            dashboard: http://grafana.monitoring.svc/d/locklab-overview

        # A draining instance rejects purchases on purpose.
        - alert: RequestsShed
          expr: increase(locklab_requests_shed_total{reason!="draining"}[1m]) > 0
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.instance }} is shedding load'
            description: >-
              {{ $labels.instance }} rejected requests (about {{ printf "%.0f" $value }} in the last minute, reason:
              {{ $labels.reason }}). Latencies cover only admitted requests.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#requestsshed
            dashboard: http://grafana.monitoring.svc/d/locklab-overview

        # A young process uses the raw counter: see correctness.yml.
        - alert: HistoryDropped
          expr: |
            locklab_history_dropped_records_total > 0
              and on (job, instance) time() - process_start_time_seconds < 300
            or
            increase(locklab_history_dropped_records_total[5m]) > 0
          labels:
            severity: warning
          annotations:
            summary: 'History records were dropped'
            description: >-
              {{ $labels.instance }} may have lost history records (about {{ printf "%.0f" $value }} in the last 5
              minutes). An affected audit lists them under gaps.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#historydropped
            dashboard: http://grafana.monitoring.svc/d/locklab-overview

        # A consumer resigns when its queue is empty, so one election per purchase is normal. More than that means
        # that consumers serve no requests.
        - alert: QueueElectionsFlapping
          expr: |
            sum without (instance) (rate(locklab_queue_elections_total[1m])) > 1
              and on (job)
                sum without (instance) (rate(locklab_queue_elections_total[1m]))
                > 2 * sum without (lock, outcome) (job_lock_outcome:locklab_purchases:rate1m{lock="queue"})
          for: 15s
          keep_firing_for: 1m
          labels:
            severity: warning
          annotations:
            summary: 'Queue consumer elections are flapping'
            description: >-
              {{ $labels.job }} elected {{ printf "%.1f" $value }} queue consumers per second in the last minute, more
              than two per purchase. So most consumers serve no request.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#queueelectionsflapping
            dashboard: http://grafana.monitoring.svc/d/locklab-overview?var-lock=queue

        - alert: FilesNearLimit
          expr: process_open_fds{job="locklab"} / process_max_fds{job="locklab"} > 0.8
          keep_firing_for: 1m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.instance }} is running out of file descriptors'
            description: >-
              {{ $labels.instance }} ({{ $labels.job }}) uses {{ $value | humanizePercentage }} of its file descriptor
              limit. Each connection takes one, so at 100% it stops accepting connections.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#filesnearlimit
            dashboard: http://grafana.monitoring.svc/d/locklab-overview

        # Tolerates the one or two scrapes that an overloaded machine may miss.
        # To reproduce: docker compose stop app; sleep 20; docker compose start app
        - alert: TargetDown
          expr: up{job="locklab"} == 0
          for: 10s
          labels:
            severity: critical
          annotations:
            summary: '{{ $labels.instance }} cannot be scraped'
            description: >-
              Scrapes of {{ $labels.instance }} ({{ $labels.job }}) have failed for 10 seconds. All other alerts about
              it are silent or stale.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#targetdown
            dashboard: http://grafana.monitoring.svc/d/locklab-overview

        # A deleted or unschedulable pod is not a target, so it has no `up` series. `for` exceeds the 30 s that a
        # pod may take to terminate before its replacement starts.
        - alert: NoTargets
          expr: absent(up{job="locklab"})
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: 'Prometheus has no {{ $labels.job }} target'
            description: >-
              Prometheus has had no {{ $labels.job }} target for a minute. If no instance is running, nothing can be
              sold, and the runbook link does not open. Read docs/alerts.md in the Locklab repository instead.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#notargets
            dashboard: http://grafana.monitoring.svc/d/locklab-overview

        - alert: Watchdog
          expr: vector(1)
          labels:
            severity: none
          annotations:
            summary: 'Alerting works'
            description: >-
              This alert always fires. If it is missing, alerts are not being delivered.
            runbook_url: http://locklab.locklab.svc:8080/docs/alerts.md#watchdog
            dashboard: http://grafana.monitoring.svc/d/locklab-overview
