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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#backenddown
          dashboard: http://127.0.0.1:3000/d/locklab-backends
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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#backenddown
          dashboard: http://127.0.0.1:3000/d/locklab-backends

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#redlocknomajority
          dashboard: http://127.0.0.1:3000/d/locklab-strategies?var-lock=redlock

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#backendslow
          dashboard: http://127.0.0.1:3000/d/locklab-backends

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#poolsaturated
          dashboard: http://127.0.0.1:3000/d/locklab-backends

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#pooltimeouts
          dashboard: http://127.0.0.1:3000/d/locklab-backends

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#circuitopen
          dashboard: http://127.0.0.1:3000/d/locklab-backends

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#backendalmostfull
          dashboard: http://127.0.0.1:3000/d/locklab-backends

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#backendevictions
          dashboard: http://127.0.0.1:3000/d/locklab-backends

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#redisfailedover
          dashboard: http://127.0.0.1:3000/d/locklab-backends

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#replicasdonotconfirm
          dashboard: http://127.0.0.1:3000/d/locklab-backends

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#replicafallsbehind
          dashboard: http://127.0.0.1:3000/d/locklab-backends
