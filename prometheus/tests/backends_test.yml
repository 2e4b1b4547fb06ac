# Scraped every second and evaluated every five, as in prometheus.yml.

rule_files: [../rules/backends.yml]
evaluation_interval: 5s

tests:
  - name: a backend goes away and comes back
    interval: 1s
    input_series:
      - {series: 'locklab_backend_up{job="locklab", instance="a:8080", backend="redis"}', values: '1x5 0x23 1x30'}
    alert_rule_test:
      - {eval_time: 5s, alertname: BackendDown}
      - {eval_time: 15s, alertname: BackendDown}
      - eval_time: 20s
        alertname: BackendDown
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', backend: redis}
            exp_annotations:
              summary: 'redis is down'
              description: 'redis has failed health checks from a:8080 for 10 seconds. It is unreachable, or rejects commands. Purchases that need it get a 503, and /readyz shows the reason.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#backenddown'
              dashboard: 'http://127.0.0.1:3000/d/locklab-backends'
      - {eval_time: 35s, alertname: BackendDown}

  - name: a minority of the nodes of redlock goes away, and then a majority
    interval: 1s
    input_series:
      - {series: 'locklab_backend_up{job="locklab", instance="a:8080", backend="redis"}', values: '1x60'}
      - {series: 'locklab_backend_up{job="locklab", instance="a:8080", backend="redlock-1"}', values: '1x5 0x55'}
      - {series: 'locklab_backend_up{job="locklab", instance="a:8080", backend="redlock-2"}', values: '1x29 0x31'}
      - {series: 'locklab_backend_up{job="locklab", instance="a:8080", backend="redlock-3"}', values: '1x60'}
      - {series: 'locklab_redlock_voters{job="locklab", instance="a:8080"}', values: '3x5 2x23 1x31'}
    alert_rule_test:
      - {eval_time: 15s, alertname: BackendDown}
      - eval_time: 25s
        alertname: BackendDown
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', backend: redlock-1}
            exp_annotations:
              summary: 'redlock-1 is down'
              description: 'redlock-1 has failed health checks from a:8080 for 10 seconds. Redlock can now tolerate one fewer node failure.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#backenddown'
              dashboard: 'http://127.0.0.1:3000/d/locklab-backends'
      - {eval_time: 25s, alertname: RedlockNoMajority}
      - {eval_time: 35s, alertname: RedlockNoMajority}
      - eval_time: 45s
        alertname: RedlockNoMajority
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080'}
            exp_annotations:
              summary: 'Redlock has no quorum'
              description: 'a:8080 has had no Redlock quorum for 10 seconds (voting nodes: 1). Purchases with lock=redlock get a 503.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#redlocknomajority'
              dashboard: 'http://127.0.0.1:3000/d/locklab-strategies?var-lock=redlock'

  - name: two of four nodes are no majority, and a server without redlock has none to miss
    interval: 1s
    input_series:
      - {series: 'locklab_backend_up{job="locklab", instance="a:8080", backend="redis"}', values: '1x60'}
      - {series: 'locklab_redlock_voters{job="locklab", instance="a:8080"}', values: '0x60'}
      - {series: 'locklab_backend_up{job="locklab", instance="b:8080", backend="redlock-1"}', values: '1x60'}
      - {series: 'locklab_backend_up{job="locklab", instance="b:8080", backend="redlock-2"}', values: '1x60'}
      - {series: 'locklab_backend_up{job="locklab", instance="b:8080", backend="redlock-3"}', values: '1x60'}
      - {series: 'locklab_backend_up{job="locklab", instance="b:8080", backend="redlock-4"}', values: '1x60'}
      - {series: 'locklab_redlock_voters{job="locklab", instance="b:8080"}', values: '2x60'}
    alert_rule_test:
      - eval_time: 30s
        alertname: RedlockNoMajority
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'b:8080'}
            exp_annotations:
              summary: 'Redlock has no quorum'
              description: 'b:8080 has had no Redlock quorum for 10 seconds (voting nodes: 2). Purchases with lock=redlock get a 503.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#redlocknomajority'
              dashboard: 'http://127.0.0.1:3000/d/locklab-strategies?var-lock=redlock'

  - name: a backend is away for a moment
    interval: 1s
    input_series:
      - {series: 'locklab_backend_up{job="locklab", instance="a:8080", backend="redis"}', values: '1x5 0x8 1x30'}
    alert_rule_test:
      - {eval_time: 15s, alertname: BackendDown}
      - {eval_time: 20s, alertname: BackendDown}
      - {eval_time: 30s, alertname: BackendDown}

  - name: 2 % of the exchanges take more than 50 ms
    interval: 1s
    input_series:
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="redis", op="read", outcome="ok", le="0.025"}', values: '0+90x30 2700x200'}
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="redis", op="read", outcome="ok", le="0.05"}', values: '0+98x30 2940x200'}
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="redis", op="read", outcome="ok", le="0.1"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="redis", op="read", outcome="ok", le="+Inf"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_backend_request_duration_seconds_count{job="locklab", instance="a:8080", backend="redis", op="read", outcome="ok"}', values: '0 100x300'}
    alert_rule_test:
      - {eval_time: 15s, alertname: BackendSlow}
      - eval_time: 20s
        alertname: BackendSlow
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, backend: redis}
            exp_annotations:
              summary: 'Requests to redis are slow'
              description: 'The p99 latency of redis was above 50ms and at most 100ms in the last minute, as Locklab measured it. Each purchase waits for several backend requests.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#backendslow'
              dashboard: 'http://127.0.0.1:3000/d/locklab-backends'
      - eval_time: 110s
        alertname: BackendSlow
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, backend: redis}
            exp_annotations:
              summary: 'Requests to redis are slow'
              description: 'The p99 latency of redis was above 50ms and at most 100ms in the last minute, as Locklab measured it. Each purchase waits for several backend requests.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#backendslow'
              dashboard: 'http://127.0.0.1:3000/d/locklab-backends'
      - {eval_time: 200s, alertname: BackendSlow}

  - name: none of them does, or too few to tell
    interval: 1s
    input_series:
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="redis", op="read", outcome="ok", le="0.025"}', values: '0+10x30 300x200'}
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="redis", op="read", outcome="ok", le="0.05"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="redis", op="read", outcome="ok", le="0.1"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="redis", op="read", outcome="ok", le="+Inf"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_backend_request_duration_seconds_count{job="locklab", instance="a:8080", backend="redis", op="read", outcome="ok"}', values: '0 150x300'}
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="other", op="read", outcome="ok", le="0.025"}', values: '0+90x150 13500x200'}
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="other", op="read", outcome="ok", le="0.05"}', values: '0+98x150 14700x200'}
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="other", op="read", outcome="ok", le="0.1"}', values: '0+100x150 15000x200'}
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="other", op="read", outcome="ok", le="+Inf"}', values: '0+100x150 15000x200'}
      - {series: 'locklab_backend_request_duration_seconds_count{job="locklab", instance="a:8080", backend="other", op="read", outcome="ok"}', values: '0 95x60 190x300'}
    alert_rule_test:
      - {eval_time: 20s, alertname: BackendSlow}
      - {eval_time: 60s, alertname: BackendSlow}
      - {eval_time: 100s, alertname: BackendSlow}
    promql_expr_test:
      - {eval_time: 100s, expr: 'job_backend:locklab_backend_request_duration_seconds:p99_rate1m{backend="redis"}'}

  - name: buyers wait for one another in one database, and the other is slow
    interval: 1s
    input_series:
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="postgres", op="lock_row", outcome="ok", le="0.025"}', values: '0x200'}
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="postgres", op="lock_row", outcome="ok", le="0.05"}', values: '0x200'}
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="postgres", op="lock_row", outcome="ok", le="0.1"}', values: '0+100x200'}
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="postgres", op="lock_row", outcome="ok", le="+Inf"}', values: '0+100x200'}
      - {series: 'locklab_backend_request_duration_seconds_count{job="locklab", instance="a:8080", backend="postgres", op="lock_row", outcome="ok"}', values: '0+100x200'}
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="postgres", op="commit", outcome="ok", le="0.025"}', values: '0+100x200'}
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="postgres", op="commit", outcome="ok", le="0.05"}', values: '0+100x200'}
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="postgres", op="commit", outcome="ok", le="0.1"}', values: '0+100x200'}
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="postgres", op="commit", outcome="ok", le="+Inf"}', values: '0+100x200'}
      - {series: 'locklab_backend_request_duration_seconds_count{job="locklab", instance="a:8080", backend="postgres", op="commit", outcome="ok"}', values: '0+100x200'}
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="mysql-locks", op="enqueue", outcome="ok", le="0.025"}', values: '0x200'}
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="mysql-locks", op="enqueue", outcome="ok", le="0.05"}', values: '0x200'}
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="mysql-locks", op="enqueue", outcome="ok", le="0.1"}', values: '0+100x200'}
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="mysql-locks", op="enqueue", outcome="ok", le="+Inf"}', values: '0+100x200'}
      - {series: 'locklab_backend_request_duration_seconds_count{job="locklab", instance="a:8080", backend="mysql-locks", op="enqueue", outcome="ok"}', values: '0+100x200'}
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="mysql", op="commit", outcome="ok", le="0.025"}', values: '0x200'}
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="mysql", op="commit", outcome="ok", le="0.05"}', values: '0x200'}
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="mysql", op="commit", outcome="ok", le="0.1"}', values: '0+100x200'}
      - {series: 'locklab_backend_request_duration_seconds_bucket{job="locklab", instance="a:8080", backend="mysql", op="commit", outcome="ok", le="+Inf"}', values: '0+100x200'}
      - {series: 'locklab_backend_request_duration_seconds_count{job="locklab", instance="a:8080", backend="mysql", op="commit", outcome="ok"}', values: '0+100x200'}
    alert_rule_test:
      - eval_time: 60s
        alertname: BackendSlow
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, backend: mysql}
            exp_annotations:
              summary: 'Requests to mysql are slow'
              description: 'The p99 latency of mysql was above 50ms and at most 100ms in the last minute, as Locklab measured it. Each purchase waits for several backend requests.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#backendslow'
              dashboard: 'http://127.0.0.1:3000/d/locklab-backends'

  - name: 2 % of the commands wait for more than 100 ms for a connection
    interval: 1s
    input_series:
      - {series: 'locklab_pool_wait_seconds_bucket{job="locklab", instance="a:8080", backend="redis", le="0.05"}', values: '0+90x30 2700x200'}
      - {series: 'locklab_pool_wait_seconds_bucket{job="locklab", instance="a:8080", backend="redis", le="0.1"}', values: '0+98x30 2940x200'}
      - {series: 'locklab_pool_wait_seconds_bucket{job="locklab", instance="a:8080", backend="redis", le="0.25"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_pool_wait_seconds_bucket{job="locklab", instance="a:8080", backend="redis", le="+Inf"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_pool_wait_seconds_count{job="locklab", instance="a:8080", backend="redis"}', values: '0 10x300'}
    alert_rule_test:
      - {eval_time: 15s, alertname: PoolSaturated}
      - eval_time: 20s
        alertname: PoolSaturated
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, backend: redis}
            exp_annotations:
              summary: 'Requests wait long for a redis connection'
              description: 'The p99 wait for a redis connection was above 100ms and at most 250ms in the last minute.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#poolsaturated'
              dashboard: 'http://127.0.0.1:3000/d/locklab-backends'
      - eval_time: 110s
        alertname: PoolSaturated
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, backend: redis}
            exp_annotations:
              summary: 'Requests wait long for a redis connection'
              description: 'The p99 wait for a redis connection was above 100ms and at most 250ms in the last minute.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#poolsaturated'
              dashboard: 'http://127.0.0.1:3000/d/locklab-backends'
      - {eval_time: 200s, alertname: PoolSaturated}

  - name: connections run out
    interval: 1s
    input_series:
      - {series: 'locklab_pool_timeouts_total{job="locklab", instance="a:8080", backend="postgres"}', values: '0x9 3x200'}
      - {series: 'locklab_pool_timeouts_total{job="locklab", instance="a:8080", backend="mysql"}', values: '7x200'}
    alert_rule_test:
      - {eval_time: 5s, alertname: PoolTimeouts}
      - eval_time: 10s
        alertname: PoolTimeouts
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, backend: postgres}
            exp_annotations:
              summary: 'Requests time out at the postgres connection pool'
              description: 'Requests timed out waiting for a postgres connection (about 3 in the last minute).'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#pooltimeouts'
              dashboard: 'http://127.0.0.1:3000/d/locklab-backends'
      - {eval_time: 90s, alertname: PoolTimeouts}

  - name: none of them does, or too few to tell
    interval: 1s
    input_series:
      - {series: 'locklab_pool_wait_seconds_bucket{job="locklab", instance="a:8080", backend="redis", le="0.05"}', values: '0+10x30 300x200'}
      - {series: 'locklab_pool_wait_seconds_bucket{job="locklab", instance="a:8080", backend="redis", le="0.1"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_pool_wait_seconds_bucket{job="locklab", instance="a:8080", backend="redis", le="0.25"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_pool_wait_seconds_bucket{job="locklab", instance="a:8080", backend="redis", le="+Inf"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_pool_wait_seconds_count{job="locklab", instance="a:8080", backend="redis"}', values: '0 15x300'}
      - {series: 'locklab_pool_wait_seconds_bucket{job="locklab", instance="a:8080", backend="other", le="0.05"}', values: '0+90x150 13500x200'}
      - {series: 'locklab_pool_wait_seconds_bucket{job="locklab", instance="a:8080", backend="other", le="0.1"}', values: '0+98x150 14700x200'}
      - {series: 'locklab_pool_wait_seconds_bucket{job="locklab", instance="a:8080", backend="other", le="0.25"}', values: '0+100x150 15000x200'}
      - {series: 'locklab_pool_wait_seconds_bucket{job="locklab", instance="a:8080", backend="other", le="+Inf"}', values: '0+100x150 15000x200'}
      - {series: 'locklab_pool_wait_seconds_count{job="locklab", instance="a:8080", backend="other"}', values: '0 9x60 18x300'}
    alert_rule_test:
      - {eval_time: 20s, alertname: PoolSaturated}
      - {eval_time: 60s, alertname: PoolSaturated}
      - {eval_time: 100s, alertname: PoolSaturated}
    promql_expr_test:
      - {eval_time: 100s, expr: 'job_backend:locklab_pool_wait_seconds:p99_rate1m{backend="redis"}'}

  - name: a circuit opens between two scrapes
    interval: 1s
    input_series:
      - {series: 'locklab_circuit_transitions_total{job="locklab", instance="a:8080", backend="redis", to="open"}', values: '0x9 1x200'}
      - {series: 'locklab_circuit_transitions_total{job="locklab", instance="a:8080", backend="redis", to="closed"}', values: '0x9 1x200'}
      - {series: 'locklab_circuit_state{job="locklab", instance="a:8080", backend="redis", state="open"}', values: '0x200'}
    alert_rule_test:
      - {eval_time: 5s, alertname: CircuitOpen}
      - eval_time: 10s
        alertname: CircuitOpen
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', backend: redis}
            exp_annotations:
              summary: 'The circuit breaker for redis is open'
              description: 'a:8080 opened its circuit breaker for redis after several commands in a row got no reply. It is still open, or was in the last minute.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#circuitopen'
              dashboard: 'http://127.0.0.1:3000/d/locklab-backends'
      - eval_time: 60s
        alertname: CircuitOpen
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', backend: redis}
            exp_annotations:
              summary: 'The circuit breaker for redis is open'
              description: 'a:8080 opened its circuit breaker for redis after several commands in a row got no reply. It is still open, or was in the last minute.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#circuitopen'
              dashboard: 'http://127.0.0.1:3000/d/locklab-backends'
      - {eval_time: 80s, alertname: CircuitOpen}

  - name: a circuit stays open, and another is half open
    interval: 1s
    input_series:
      - {series: 'locklab_circuit_transitions_total{job="locklab", instance="a:8080", backend="redis", to="open"}', values: '3x200'}
      - {series: 'locklab_circuit_state{job="locklab", instance="a:8080", backend="redis", state="open"}', values: '1x200'}
      - {series: 'locklab_circuit_state{job="locklab", instance="a:8080", backend="redis", state="half_open"}', values: '0x200'}
      - {series: 'locklab_circuit_state{job="locklab", instance="a:8080", backend="redis", state="closed"}', values: '0x200'}
      - {series: 'locklab_circuit_transitions_total{job="locklab", instance="a:8080", backend="other", to="open"}', values: '3x200'}
      - {series: 'locklab_circuit_transitions_total{job="locklab", instance="a:8080", backend="other", to="half_open"}', values: '0x9 1x200'}
      - {series: 'locklab_circuit_state{job="locklab", instance="a:8080", backend="other", state="open"}', values: '0x200'}
      - {series: 'locklab_circuit_state{job="locklab", instance="a:8080", backend="other", state="half_open"}', values: '1x200'}
    alert_rule_test:
      - eval_time: 100s
        alertname: CircuitOpen
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', backend: redis}
            exp_annotations:
              summary: 'The circuit breaker for redis is open'
              description: 'a:8080 opened its circuit breaker for redis after several commands in a row got no reply. It is still open, or was in the last minute.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#circuitopen'
              dashboard: 'http://127.0.0.1:3000/d/locklab-backends'

  - name: a closed circuit
    interval: 1s
    input_series:
      - {series: 'locklab_circuit_transitions_total{job="locklab", instance="a:8080", backend="redis", to="open"}', values: '0x200'}
      - {series: 'locklab_circuit_transitions_total{job="locklab", instance="a:8080", backend="redis", to="closed"}', values: '0x20 1x200'}
      - {series: 'locklab_circuit_state{job="locklab", instance="a:8080", backend="redis", state="open"}', values: '0x200'}
      - {series: 'locklab_circuit_state{job="locklab", instance="a:8080", backend="redis", state="closed"}', values: '1x200'}
    alert_rule_test:
      - {eval_time: 30s, alertname: CircuitOpen}
      - {eval_time: 100s, alertname: CircuitOpen}

  - name: one backend fills up, another stays as full as it may be, and one was full for a moment
    interval: 1s
    input_series:
      - {series: 'locklab_backend_fullness_ratio{job="locklab", instance="a:8080", backend="redis"}', values: '0.5x9 0.81x30 0.8x30'}
      - {series: 'locklab_backend_fullness_ratio{job="locklab", instance="a:8080", backend="redlock-1"}', values: '0.8x70'}
      - {series: 'locklab_backend_fullness_ratio{job="locklab", instance="a:8080", backend="redlock-2"}', values: '0.5x9 1x5 0.5x55'}
    alert_rule_test:
      - {eval_time: 15s, alertname: BackendAlmostFull}
      - eval_time: 30s
        alertname: BackendAlmostFull
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', backend: redis}
            exp_annotations:
              summary: 'redis is almost full'
              description: 'redis has used 81% of its memory limit or storage quota. When it is full, purchases that need it fail.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#backendalmostfull'
              dashboard: 'http://127.0.0.1:3000/d/locklab-backends'
      - {eval_time: 50s, alertname: BackendAlmostFull}

  - name: keys are evicted, and some were long ago
    interval: 1s
    input_series:
      - {series: 'locklab_backend_evicted_keys_total{job="locklab", instance="a:8080", backend="redis"}', values: '0x9 1x700'}
      - {series: 'locklab_backend_evicted_keys_total{job="locklab", instance="a:8080", backend="other"}', values: '1x700'}
    alert_rule_test:
      - {eval_time: 5s, alertname: BackendEvictions}
      - eval_time: 10s
        alertname: BackendEvictions
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', backend: redis}
            exp_annotations:
              summary: 'redis evicted keys'
              description: 'redis evicted keys to free memory (about 1 in the last 5 minutes). They may include a held lock, or part of the ledger.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#backendevictions'
              dashboard: 'http://127.0.0.1:3000/d/locklab-backends'
      - eval_time: 500s
        alertname: BackendEvictions
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', backend: redis}
            exp_annotations:
              summary: 'redis evicted keys'
              description: 'redis evicted keys to free memory (about 1 in the last 5 minutes). They may include a held lock, or part of the ledger.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#backendevictions'
              dashboard: 'http://127.0.0.1:3000/d/locklab-backends'
      - {eval_time: 620s, alertname: BackendEvictions}

  - name: a replica takes over, and one did long ago
    interval: 1s
    input_series:
      - {series: 'locklab_redis_failovers_total{job="locklab", instance="a:8080"}', values: '0x9 1x700'}
      - {series: 'locklab_redis_failovers_total{job="locklab", instance="b:8080"}', values: '1x700'}
    alert_rule_test:
      - {eval_time: 5s, alertname: RedisFailedOver}
      - eval_time: 10s
        alertname: RedisFailedOver
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080'}
            exp_annotations:
              summary: 'Redis failed over to a replica'
              description: 'a:8080 detected a new primary in the last 5 minutes. Locks and sales that were not replicated are lost, so a lock may have had two holders.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#redisfailedover'
              dashboard: 'http://127.0.0.1:3000/d/locklab-backends'
      - {eval_time: 620s, alertname: RedisFailedOver}

  - name: replicas confirm nothing for a time, or not 6 % of it; one write is not confirmed, or 4 % all the time
    interval: 1s
    input_series:
      - {series: 'locklab_redis_ack_shortfalls_total{job="locklab", instance="a:8080"}', values: '0x9 1+1x49 50x200'}
      - {series: 'locklab_backend_request_duration_seconds_count{job="locklab", instance="a:8080", backend="redis", op="replicate", outcome="ok"}', values: '0x9 1+1x49 50x200'}
      - {series: 'locklab_redis_ack_shortfalls_total{job="locklab", instance="b:8080"}', values: '0x9 3+3x49 150x200'}
      - {series: 'locklab_backend_request_duration_seconds_count{job="locklab", instance="b:8080", backend="redis", op="replicate", outcome="ok"}', values: '0x9 50+50x49 2500x200'}
      - {series: 'locklab_redis_ack_shortfalls_total{job="locklab", instance="c:8080"}', values: '0x9 1x200'}
      - {series: 'locklab_backend_request_duration_seconds_count{job="locklab", instance="c:8080", backend="redis", op="replicate", outcome="ok"}', values: '0x9 1x200'}
      - {series: 'locklab_redis_ack_shortfalls_total{job="locklab", instance="d:8080"}', values: '0+1x200'}
      - {series: 'locklab_backend_request_duration_seconds_count{job="locklab", instance="d:8080", backend="redis", op="replicate", outcome="ok"}', values: '0+25x200'}
    alert_rule_test:
      - {eval_time: 35s, alertname: ReplicasDoNotConfirm}
      - eval_time: 40s
        alertname: ReplicasDoNotConfirm
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080'}
            exp_annotations:
              summary: 'Too few Redis replicas acknowledge writes'
              description: 'For 30 seconds, too few replicas have acknowledged writes from a:8080 in time (100% of recent writes). Those purchases get a 503.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#replicasdonotconfirm'
              dashboard: 'http://127.0.0.1:3000/d/locklab-backends'
          - exp_labels: {severity: critical, job: locklab, instance: 'b:8080'}
            exp_annotations:
              summary: 'Too few Redis replicas acknowledge writes'
              description: 'For 30 seconds, too few replicas have acknowledged writes from b:8080 in time (6% of recent writes). Those purchases get a 503.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#replicasdonotconfirm'
              dashboard: 'http://127.0.0.1:3000/d/locklab-backends'
      - {eval_time: 150s, alertname: ReplicasDoNotConfirm}

  - name: a replica is far behind, and another only a little
    interval: 1s
    input_series:
      - {series: 'locklab_redis_replicas_behind_bytes{job="locklab", instance="a:8080"}', values: '0x9 2097152x20 0x20'}
      - {series: 'locklab_redis_replicas_behind_bytes{job="locklab", instance="b:8080"}', values: '1000000x60'}
    alert_rule_test:
      - {eval_time: 15s, alertname: ReplicaFallsBehind}
      - eval_time: 20s
        alertname: ReplicaFallsBehind
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080'}
            exp_annotations:
              summary: 'A Redis replica is lagging'
              description: 'A replica of the Redis that a:8080 uses has lagged for 10 seconds, currently by 2MiB. Those writes are lost if it is promoted.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#replicafallsbehind'
              dashboard: 'http://127.0.0.1:3000/d/locklab-backends'
      - {eval_time: 40s, alertname: ReplicaFallsBehind}

  - name: a young process has counted before its first scrape, and an older one may have counted long ago
    interval: 1s
    input_series:
      - {series: 'process_start_time_seconds{job="locklab", instance="a:8080"}', values: '0x15'}
      - {series: 'locklab_backend_evicted_keys_total{job="locklab", instance="a:8080", backend="redis"}', values: '_x5 1x10'}
      - {series: 'locklab_redis_failovers_total{job="locklab", instance="a:8080"}', values: '_x5 1x10'}
      - {series: 'process_start_time_seconds{job="locklab", instance="b:8080"}', values: '-1000x15'}
      - {series: 'locklab_backend_evicted_keys_total{job="locklab", instance="b:8080", backend="redis"}', values: '_x5 1x10'}
      - {series: 'locklab_redis_failovers_total{job="locklab", instance="b:8080"}', values: '_x5 1x10'}
    alert_rule_test: []
    promql_expr_test:
      - eval_time: 10s
        expr: 'count by (alertname, instance) (ALERTS{alertstate="firing"})'
        exp_samples:
          - {labels: '{alertname="BackendEvictions", instance="a:8080"}', value: 1}
          - {labels: '{alertname="RedisFailedOver", instance="a:8080"}', value: 1}

  - name: a target label changes, so that old and new series overlap
    interval: 1s
    input_series:
      - {series: 'locklab_redlock_voters{job="locklab", instance="a:8080", zone="old"}', values: '0x5'}
      - {series: 'locklab_redlock_voters{job="locklab", instance="a:8080", zone="new"}', values: '_x5 0x45'}
      - {series: 'locklab_backend_up{job="locklab", instance="a:8080", zone="old", backend="redlock-1"}', values: '1x5'}
      - {series: 'locklab_backend_up{job="locklab", instance="a:8080", zone="new", backend="redlock-1"}', values: '_x5 1x45'}
      - {series: 'locklab_redis_ack_shortfalls_total{job="locklab", instance="a:8080", zone="old"}', values: '0+1x5'}
      - {series: 'locklab_redis_ack_shortfalls_total{job="locklab", instance="a:8080", zone="new"}', values: '_x5 5+1x45'}
      - {series: 'locklab_backend_request_duration_seconds_count{job="locklab", instance="a:8080", zone="old", backend="redis", op="replicate", outcome="ok"}', values: '0+2x5'}
      - {series: 'locklab_backend_request_duration_seconds_count{job="locklab", instance="a:8080", zone="new", backend="redis", op="replicate", outcome="ok"}', values: '_x5 10+2x45'}
    alert_rule_test: []
    promql_expr_test:
      - eval_time: 45s
        expr: 'count by (alertname) (ALERTS{alertstate="firing", zone="new"})'
        exp_samples:
          - {labels: '{alertname="RedlockNoMajority"}', value: 1}
          - {labels: '{alertname="ReplicasDoNotConfirm"}', value: 1}
