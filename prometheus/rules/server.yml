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
      # To reproduce: wrk -c5000 -d30s "http://127.0.0.1:8080/purchase?lock=atomic"
      #
      # Event loop lag lengthens the holds long before that, and then the alert has a `lock` label. The minimum of
      # 1 ms excludes the wake-up of an idle thread, which is a large share of a hold without work.
      # To reproduce: wrk -c50 -d30s "http://127.0.0.1:8080/purchase?lock=safe"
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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#locklabsaturated
          dashboard: http://127.0.0.1:3000/d/locklab-overview

      # To reproduce: curl "http://127.0.0.1:8080/{reset?,purchase?fault=crash@after-acquire&}product=p[1-20]"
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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#httperrors
          dashboard: http://127.0.0.1:3000/d/locklab-overview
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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#httperrors
          dashboard: http://127.0.0.1:3000/d/locklab-overview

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#requestsshed
          dashboard: http://127.0.0.1:3000/d/locklab-overview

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#historydropped
          dashboard: http://127.0.0.1:3000/d/locklab-overview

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#queueelectionsflapping
          dashboard: http://127.0.0.1:3000/d/locklab-overview?var-lock=queue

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#filesnearlimit
          dashboard: http://127.0.0.1:3000/d/locklab-overview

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#targetdown
          dashboard: http://127.0.0.1:3000/d/locklab-overview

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
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#notargets
          dashboard: http://127.0.0.1:3000/d/locklab-overview

      - alert: Watchdog
        expr: vector(1)
        labels:
          severity: none
        annotations:
          summary: 'Alerting works'
          description: >-
            This alert always fires. If it is missing, alerts are not being delivered.
          runbook_url: http://127.0.0.1:8080/docs/alerts.md#watchdog
          dashboard: http://127.0.0.1:3000/d/locklab-overview
