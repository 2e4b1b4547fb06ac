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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#holdnearttl
          dashboard: http://127.0.0.1:3000/d/locklab-overview?var-lock={{ $labels.lock }}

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#holdtimesunusual
          dashboard: http://127.0.0.1:3000/d/locklab-overview?var-lock={{ $labels.lock }}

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#lockstuck
          dashboard: http://127.0.0.1:3000/d/locklab-overview?var-lock={{ $labels.lock }}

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#highcontention
          dashboard: http://127.0.0.1:3000/d/locklab-overview?var-lock={{ $labels.lock }}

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#retrystorm
          dashboard: http://127.0.0.1:3000/d/locklab-overview?var-lock={{ $labels.lock }}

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#retrypatternchanged
          dashboard: http://127.0.0.1:3000/d/locklab-overview?var-lock={{ $labels.lock }}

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#lockwaithigh
          dashboard: http://127.0.0.1:3000/d/locklab-overview?var-lock={{ $labels.lock }}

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#orphanedlocks
          dashboard: http://127.0.0.1:3000/d/locklab-overview?var-lock={{ $labels.lock }}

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#ambiguousacquires
          dashboard: http://127.0.0.1:3000/d/locklab-overview?var-lock={{ $labels.lock }}
