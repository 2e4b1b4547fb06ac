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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#oversold
          dashboard: http://127.0.0.1:3000/d/locklab-overview?var-lock={{ $labels.lock }}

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#unsafestrategyoversold
          dashboard: http://127.0.0.1:3000/d/locklab-overview?var-lock={{ $labels.lock }}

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#mutualexclusionbroken
          dashboard: http://127.0.0.1:3000/d/locklab-overview?var-lock={{ $labels.lock }}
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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#mutualexclusionbroken
          dashboard: http://127.0.0.1:3000/d/locklab-overview?var-lock={{ $labels.lock }}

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#lostupdates
          dashboard: http://127.0.0.1:3000/d/locklab-overview?var-lock={{ $labels.lock }}

      - alert: TtlViolations
        expr: instance_lock:locklab_lock_ttl_violations:increase5m > 0
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.lock }} leases expired before their release'
          description: >-
            Leases of lock={{ $labels.lock }} on {{ $labels.instance }} expired before their release (about
            {{ printf "%.0f" $value }} in the last 5 minutes).
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#ttlviolations
          dashboard: http://127.0.0.1:3000/d/locklab-overview?var-lock={{ $labels.lock }}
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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#ttlviolations
          dashboard: http://127.0.0.1:3000/d/locklab-overview?var-lock={{ $labels.lock }}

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#lockmisused
          dashboard: http://127.0.0.1:3000/d/locklab-overview?var-lock={{ $labels.lock }}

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#fencingrejections
          dashboard: http://127.0.0.1:3000/d/locklab-overview?var-lock={{ $labels.lock }}
