# Scraped every second and evaluated every five, as in prometheus.yml.

rule_files: [../rules/server.yml]
evaluation_interval: 5s

tests:
  - name: one request in 22 fails
    interval: 1s
    input_series:
      - {series: 'http_server_request_duration_seconds_count{job="locklab", instance="a:8080", http_request_method="POST", http_route="/purchase", http_response_status_code="200"}', values: '0 21x300'}
      - {series: 'http_server_request_duration_seconds_count{job="locklab", instance="a:8080", http_request_method="POST", http_route="/purchase", http_response_status_code="503"}', values: '0 1x300'}
      - {series: 'http_server_request_duration_seconds_count{job="locklab", instance="a:8080", http_request_method="POST", http_route="/livez", http_response_status_code="200"}', values: '0+1x300'}
      - {series: 'http_server_request_duration_seconds_count{job="locklab", instance="a:8080", http_request_method="POST", http_route="/metrics", http_response_status_code="200"}', values: '0+1x300'}
    alert_rule_test:
      - {eval_time: 30s, alertname: HttpErrors}
      - eval_time: 35s
        alertname: HttpErrors
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab}
            exp_annotations:
              summary: 'HTTP error rate above 1%'
              description: '4.545% of requests to locklab got a 5xx in the last minute. Losing a race returns 200, so these requests failed or were shed.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#httperrors'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview'
      - eval_time: 115s
        alertname: HttpErrors
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab}
            exp_annotations:
              summary: 'HTTP error rate above 1%'
              description: '4.545% of requests to locklab got a 5xx in the last minute. Losing a race returns 200, so these requests failed or were shed.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#httperrors'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview'
      - {eval_time: 130s, alertname: HttpErrors}

  - name: three requests in 200 fail, one of which at the other server
    interval: 1s
    input_series:
      - {series: 'http_server_request_duration_seconds_count{job="locklab", instance="a:8080", http_request_method="POST", http_route="/purchase", http_response_status_code="200"}', values: '0 197x300'}
      - {series: 'http_server_request_duration_seconds_count{job="locklab", instance="a:8080", http_request_method="POST", http_route="/purchase", http_response_status_code="503"}', values: '0 2x300'}
      - {series: 'http_server_request_duration_seconds_count{job="locklab", instance="b:8080", http_request_method="POST", http_route="/purchase", http_response_status_code="503"}', values: '0 1x300'}
    alert_rule_test:
      - eval_time: 35s
        alertname: HttpErrors
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab}
            exp_annotations:
              summary: 'HTTP error rate above 1%'
              description: '1.5% of requests to locklab got a 5xx in the last minute. Losing a race returns 200, so these requests failed or were shed.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#httperrors'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview'

  - name: one request in twelve fails
    interval: 1s
    input_series:
      - {series: 'http_server_request_duration_seconds_count{job="locklab", instance="a:8080", http_request_method="POST", http_route="/purchase", http_response_status_code="200"}', values: '0 22x300'}
      - {series: 'http_server_request_duration_seconds_count{job="locklab", instance="a:8080", http_request_method="POST", http_route="/purchase", http_response_status_code="500"}', values: '0 2x300'}
    alert_rule_test:
      - {eval_time: 15s, alertname: HttpErrors}
      - eval_time: 20s
        alertname: HttpErrors
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab}
            exp_annotations:
              summary: 'HTTP error rate above 5%'
              description: '8.333% of requests to locklab got a 5xx in the last minute. Losing a race returns 200, so these requests failed or were shed.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#httperrors'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview'
      - eval_time: 35s
        alertname: HttpErrors
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab}
            exp_annotations:
              summary: 'HTTP error rate above 1%'
              description: '8.333% of requests to locklab got a 5xx in the last minute. Losing a race returns 200, so these requests failed or were shed.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#httperrors'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview'
          - exp_labels: {severity: critical, job: locklab}
            exp_annotations:
              summary: 'HTTP error rate above 5%'
              description: '8.333% of requests to locklab got a 5xx in the last minute. Losing a race returns 200, so these requests failed or were shed.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#httperrors'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview'
      - eval_time: 115s
        alertname: HttpErrors
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab}
            exp_annotations:
              summary: 'HTTP error rate above 1%'
              description: '8.333% of requests to locklab got a 5xx in the last minute. Losing a race returns 200, so these requests failed or were shed.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#httperrors'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview'
          - exp_labels: {severity: critical, job: locklab}
            exp_annotations:
              summary: 'HTTP error rate above 5%'
              description: '8.333% of requests to locklab got a 5xx in the last minute. Losing a race returns 200, so these requests failed or were shed.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#httperrors'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview'
      - {eval_time: 130s, alertname: HttpErrors}

  - name: one request in 125 fails
    interval: 1s
    input_series:
      - {series: 'http_server_request_duration_seconds_count{job="locklab", instance="a:8080", http_request_method="POST", http_route="/purchase", http_response_status_code="200"}', values: '0 992x300'}
      - {series: 'http_server_request_duration_seconds_count{job="locklab", instance="a:8080", http_request_method="POST", http_route="/purchase", http_response_status_code="503"}', values: '0 8x300'}
    alert_rule_test:
      - {eval_time: 35s, alertname: HttpErrors}
      - {eval_time: 60s, alertname: HttpErrors}

  - name: too few requests to tell
    interval: 1s
    input_series:
      - {series: 'http_server_request_duration_seconds_count{job="locklab", instance="a:8080", http_request_method="POST", http_route="/purchase", http_response_status_code="200"}', values: '0 9x300'}
      - {series: 'http_server_request_duration_seconds_count{job="locklab", instance="a:8080", http_request_method="POST", http_route="/purchase", http_response_status_code="503"}', values: '0 2x300'}
    alert_rule_test:
      - {eval_time: 35s, alertname: HttpErrors}
      - {eval_time: 60s, alertname: HttpErrors}

  - name: nobody asks
    interval: 1s
    input_series:
      - {series: 'http_server_request_duration_seconds_count{job="locklab", instance="a:8080", http_request_method="POST", http_route="/purchase", http_response_status_code="200"}', values: '0x60'}
      - {series: 'http_server_request_duration_seconds_count{job="locklab", instance="a:8080", http_request_method="POST", http_route="/purchase", http_response_status_code="503"}', values: '0x60'}
      - {series: 'http_server_request_duration_seconds_count{job="locklab", instance="a:8080", http_request_method="POST", http_route="/livez", http_response_status_code="200"}', values: '0+1x60'}
    alert_rule_test:
      - {eval_time: 35s, alertname: HttpErrors}
    promql_expr_test:
      - {eval_time: 35s, expr: 'job:http_server_errors_per_requests:ratio_rate1m'}

  - name: requests that lose, or make no sense, do not fail
    interval: 1s
    input_series:
      - {series: 'http_server_request_duration_seconds_count{job="locklab", instance="a:8080", http_request_method="POST", http_route="/purchase", http_response_status_code="200"}', values: '0 300x60'}
      - {series: 'http_server_request_duration_seconds_count{job="locklab", instance="a:8080", http_request_method="POST", http_route="/purchase", http_response_status_code="409"}', values: '0 300x60'}
      - {series: 'http_server_request_duration_seconds_count{job="locklab", instance="a:8080", http_request_method="POST", http_route="/purchase", http_response_status_code="400"}', values: '0 300x60'}
    alert_rule_test:
      - {eval_time: 35s, alertname: HttpErrors}
      - {eval_time: 60s, alertname: HttpErrors}

  - name: health checks that fail are not requests
    interval: 1s
    input_series:
      - {series: 'http_server_request_duration_seconds_count{job="locklab", instance="a:8080", http_request_method="POST", http_route="/purchase", http_response_status_code="200"}', values: '0 300x60'}
      - {series: 'http_server_request_duration_seconds_count{job="locklab", instance="a:8080", http_request_method="POST", http_route="/readyz", http_response_status_code="503"}', values: '0 60x60'}
    alert_rule_test:
      - {eval_time: 35s, alertname: HttpErrors}
      - {eval_time: 60s, alertname: HttpErrors}

  - name: purchases are turned away
    interval: 1s
    input_series:
      - {series: 'locklab_requests_shed_total{job="locklab", instance="a:8080", reason="overload"}', values: '0x9 1x200'}
      - {series: 'locklab_requests_shed_total{job="locklab", instance="a:8080", reason="queue_full"}', values: '7x200'}
      - {series: 'locklab_requests_shed_total{job="locklab", instance="a:8080", reason="draining"}', values: '0x9 40x200'}
    alert_rule_test:
      - {eval_time: 5s, alertname: RequestsShed}
      - eval_time: 10s
        alertname: RequestsShed
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', reason: overload}
            exp_annotations:
              summary: 'a:8080 is shedding load'
              description: 'a:8080 rejected requests (about 1 in the last minute, reason: overload). Latencies cover only admitted requests.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#requestsshed'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview'
      - eval_time: 60s
        alertname: RequestsShed
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', reason: overload}
            exp_annotations:
              summary: 'a:8080 is shedding load'
              description: 'a:8080 rejected requests (about 1 in the last minute, reason: overload). Latencies cover only admitted requests.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#requestsshed'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview'
      - {eval_time: 80s, alertname: RequestsShed}

  - name: records are dropped
    interval: 1s
    input_series:
      - {series: 'locklab_history_dropped_records_total{job="locklab", instance="a:8080"}', values: '0x9 1x400'}
      - {series: 'locklab_history_dropped_records_total{job="locklab", instance="b:8080"}', values: '6x400'}
    alert_rule_test:
      - {eval_time: 5s, alertname: HistoryDropped}
      - eval_time: 10s
        alertname: HistoryDropped
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080'}
            exp_annotations:
              summary: 'History records were dropped'
              description: 'a:8080 may have lost history records (about 1 in the last 5 minutes). An affected audit lists them under gaps.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#historydropped'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview'
      - eval_time: 200s
        alertname: HistoryDropped
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080'}
            exp_annotations:
              summary: 'History records were dropped'
              description: 'a:8080 may have lost history records (about 1 in the last 5 minutes). An affected audit lists them under gaps.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#historydropped'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview'
      - {eval_time: 320s, alertname: HistoryDropped}

  - name: 90 elections for 42 purchases under queue
    interval: 1s
    input_series:
      - {series: 'locklab_queue_elections_total{job="locklab", instance="a:8080"}', values: '0 90x300'}
      - {series: 'locklab_purchases_total{job="locklab", instance="a:8080", lock="queue", outcome="sold"}', values: '0 30x300'}
      - {series: 'locklab_purchases_total{job="locklab", instance="a:8080", lock="queue", outcome="sold_out"}', values: '0 12x300'}
      - {series: 'locklab_purchases_total{job="locklab", instance="a:8080", lock="safe", outcome="sold"}', values: '0 900x300'}
    alert_rule_test:
      - {eval_time: 15s, alertname: QueueElectionsFlapping}
      - eval_time: 20s
        alertname: QueueElectionsFlapping
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab}
            exp_annotations:
              summary: 'Queue consumer elections are flapping'
              description: 'locklab elected 1.5 queue consumers per second in the last minute, more than two per purchase. So most consumers serve no request.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#queueelectionsflapping'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=queue'
      - eval_time: 115s
        alertname: QueueElectionsFlapping
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab}
            exp_annotations:
              summary: 'Queue consumer elections are flapping'
              description: 'locklab elected 1.5 queue consumers per second in the last minute, more than two per purchase. So most consumers serve no request.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#queueelectionsflapping'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=queue'
      - {eval_time: 130s, alertname: QueueElectionsFlapping}

  - name: 90 elections for 60 purchases
    interval: 1s
    input_series:
      - {series: 'locklab_queue_elections_total{job="locklab", instance="a:8080"}', values: '0 90x300'}
      - {series: 'locklab_purchases_total{job="locklab", instance="a:8080", lock="queue", outcome="sold"}', values: '0 60x300'}
    alert_rule_test:
      - {eval_time: 20s, alertname: QueueElectionsFlapping}
      - {eval_time: 60s, alertname: QueueElectionsFlapping}

  - name: fewer elections than one in a second
    interval: 1s
    input_series:
      - {series: 'locklab_queue_elections_total{job="locklab", instance="a:8080"}', values: '0 54x300'}
      - {series: 'locklab_purchases_total{job="locklab", instance="a:8080", lock="queue", outcome="sold"}', values: '0 6x300'}
    alert_rule_test:
      - {eval_time: 20s, alertname: QueueElectionsFlapping}
      - {eval_time: 60s, alertname: QueueElectionsFlapping}

  - name: nine files in ten are open, then fewer
    interval: 1s
    input_series:
      - {series: 'process_open_fds{job="locklab", instance="a:8080"}', values: '79x4 90x20 10x200'}
      - {series: 'process_max_fds{job="locklab", instance="a:8080"}', values: '100x300'}
      - {series: 'process_open_fds{job="another", instance="b:9090"}', values: '99x300'}
      - {series: 'process_max_fds{job="another", instance="b:9090"}', values: '100x300'}
    alert_rule_test:
      - {eval_time: 0s, alertname: FilesNearLimit}
      - eval_time: 5s
        alertname: FilesNearLimit
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080'}
            exp_annotations:
              summary: 'a:8080 is running out of file descriptors'
              description: 'a:8080 (locklab) uses 90% of its file descriptor limit. Each connection takes one, so at 100% it stops accepting connections.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#filesnearlimit'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview'
      - eval_time: 70s
        alertname: FilesNearLimit
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080'}
            exp_annotations:
              summary: 'a:8080 is running out of file descriptors'
              description: 'a:8080 (locklab) uses 90% of its file descriptor limit. Each connection takes one, so at 100% it stops accepting connections.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#filesnearlimit'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview'
      - {eval_time: 100s, alertname: FilesNearLimit}

  - name: a target goes away and comes back
    interval: 1s
    input_series:
      - {series: 'up{job="locklab", instance="a:8080"}', values: '1x5 0x23 1x30'}
      - {series: 'up{job="another", instance="b:9090"}', values: '0x100'}
    alert_rule_test:
      - {eval_time: 5s, alertname: TargetDown}
      - {eval_time: 15s, alertname: TargetDown}
      - eval_time: 20s
        alertname: TargetDown
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080'}
            exp_annotations:
              summary: 'a:8080 cannot be scraped'
              description: 'Scrapes of a:8080 (locklab) have failed for 10 seconds. All other alerts about it are silent or stale.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#targetdown'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview'
      - {eval_time: 35s, alertname: TargetDown}

  - name: a target misses scrapes for a moment
    interval: 1s
    input_series:
      - {series: 'up{job="locklab", instance="a:8080"}', values: '1x5 0x8 1x30'}
    alert_rule_test:
      - {eval_time: 15s, alertname: TargetDown}
      - {eval_time: 20s, alertname: TargetDown}
      - {eval_time: 30s, alertname: TargetDown}

  - name: the last pod is gone for more than a minute, and then there is another
    interval: 1s
    input_series:
      - {series: 'up{job="locklab", instance="a"}', values: '1x20 stale'}
      - {series: 'up{job="locklab", instance="b"}', values: '_x100 1x30'}
      - {series: 'up{job="another", instance="b:9090"}', values: '1x130'}
    alert_rule_test:
      - {eval_time: 20s, alertname: NoTargets}
      - {eval_time: 80s, alertname: NoTargets}
      - eval_time: 85s
        alertname: NoTargets
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab}
            exp_annotations:
              summary: 'Prometheus has no locklab target'
              description: 'Prometheus has had no locklab target for a minute. If no instance is running, nothing can be sold, and the runbook link does not open. Read docs/alerts.md in the Locklab repository instead.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#notargets'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview'
      - {eval_time: 85s, alertname: TargetDown}
      - {eval_time: 105s, alertname: NoTargets}

  - name: one pod ends before the next one starts
    interval: 1s
    input_series:
      - {series: 'up{job="locklab", instance="a"}', values: '1x20 stale'}
      - {series: 'up{job="locklab", instance="b"}', values: '_x70 1x60'}
    alert_rule_test:
      - {eval_time: 65s, alertname: NoTargets}
      - {eval_time: 85s, alertname: NoTargets}
      - {eval_time: 130s, alertname: NoTargets}

  - name: a target that stays away is still a target, and one alert is enough
    interval: 1s
    input_series:
      - {series: 'up{job="locklab", instance="a:8080"}', values: '1x5 0x120'}
    alert_rule_test: []
    promql_expr_test:
      - eval_time: 2m
        expr: 'count by (alertname) (ALERTS{alertname!="Watchdog"})'
        exp_samples:
          - {labels: '{alertname="TargetDown"}', value: 1}

  - name: the watchdog fires without any series
    interval: 1s
    input_series:
      - {series: 'up{job="locklab", instance="a:8080"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 0s
        alertname: Watchdog
        exp_alerts:
          - exp_labels: {severity: none}
            exp_annotations:
              summary: 'Alerting works'
              description: 'This alert always fires. If it is missing, alerts are not being delivered.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#watchdog'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview'
      - eval_time: 5s
        alertname: Watchdog
        exp_alerts:
          - exp_labels: {severity: none}
            exp_annotations:
              summary: 'Alerting works'
              description: 'This alert always fires. If it is missing, alerts are not being delivered.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#watchdog'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview'

  - name: a young process has counted before its first scrape, and an older one may have counted long ago
    interval: 1s
    input_series:
      - {series: 'process_start_time_seconds{job="locklab", instance="a:8080"}', values: '0x15'}
      - {series: 'locklab_history_dropped_records_total{job="locklab", instance="a:8080"}', values: '_x5 1x10'}
      - {series: 'process_start_time_seconds{job="locklab", instance="b:8080"}', values: '-1000x15'}
      - {series: 'locklab_history_dropped_records_total{job="locklab", instance="b:8080"}', values: '_x5 1x10'}
    alert_rule_test: []
    promql_expr_test:
      - eval_time: 10s
        expr: 'count by (alertname, instance) (ALERTS{alertname!="Watchdog", alertstate="firing"})'
        exp_samples:
          - {labels: '{alertname="HistoryDropped", instance="a:8080"}', value: 1}

  - name: one of two instances is saturated for 30 s, at both gates together
    interval: 1s
    input_series:
      - {series: 'locklab_scheduler_wait_seconds_sum{job="locklab", instance="a:8080", gate="request"}', values: '0+10x30 300x200'}
      - {series: 'locklab_scheduler_wait_seconds_count{job="locklab", instance="a:8080", gate="request"}', values: '0+1000x30 30000x200'}
      - {series: 'locklab_scheduler_wait_seconds_sum{job="locklab", instance="a:8080", gate="retry"}', values: '0+40x30 1200x200'}
      - {series: 'locklab_scheduler_wait_seconds_count{job="locklab", instance="a:8080", gate="retry"}', values: '0+1000x30 30000x200'}
      - {series: 'locklab_scheduler_wait_seconds_sum{job="locklab", instance="b:8080", gate="request"}', values: '0+9x30 270x200'}
      - {series: 'locklab_scheduler_wait_seconds_count{job="locklab", instance="b:8080", gate="request"}', values: '0+9000x30 270000x200'}
    alert_rule_test:
      - {eval_time: 15s, alertname: LocklabSaturated}
      - eval_time: 20s
        alertname: LocklabSaturated
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080'}
            exp_annotations:
              summary: 'a:8080 has more work than CPU'
              description: "New purchases and retries waited 25ms on average for their turn on a:8080 in the last minute. That delay is Locklab's, and not the lock's."
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#locklabsaturated'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview'
      - eval_time: 120s
        alertname: LocklabSaturated
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080'}
            exp_annotations:
              summary: 'a:8080 has more work than CPU'
              description: "New purchases and retries waited 25ms on average for their turn on a:8080 in the last minute. That delay is Locklab's, and not the lock's."
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#locklabsaturated'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview'
      - {eval_time: 200s, alertname: LocklabSaturated}

  - name: the scheduler wait is a limit beside 3.9 times as much lock time, and not beside 4.1 times
    interval: 1s
    input_series:
      - {series: 'locklab_scheduler_wait_seconds_sum{job="locklab", instance="a:8080", gate="request"}', values: '0+10x60'}
      - {series: 'locklab_scheduler_wait_seconds_count{job="locklab", instance="a:8080", gate="request"}', values: '0+100x60'}
      - {series: 'locklab_lock_wait_seconds_sum{job="locklab", instance="a:8080", lock="safe", outcome="acquired"}', values: '0+29x60'}
      - {series: 'locklab_lock_hold_seconds_sum{job="locklab", instance="a:8080", lock="safe"}', values: '0+10x60'}
      - {series: 'locklab_scheduler_wait_seconds_sum{job="locklab", instance="b:8080", gate="request"}', values: '0+10x60'}
      - {series: 'locklab_scheduler_wait_seconds_count{job="locklab", instance="b:8080", gate="request"}', values: '0+100x60'}
      - {series: 'locklab_lock_wait_seconds_sum{job="locklab", instance="b:8080", lock="safe", outcome="acquired"}', values: '0+31x60'}
      - {series: 'locklab_lock_hold_seconds_sum{job="locklab", instance="b:8080", lock="safe"}', values: '0+10x60'}
    alert_rule_test:
      - eval_time: 40s
        alertname: LocklabSaturated
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080'}
            exp_annotations:
              summary: 'a:8080 has more work than CPU'
              description: "New purchases and retries waited 100ms on average for their turn on a:8080 in the last minute. That delay is Locklab's, and not the lock's."
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#locklabsaturated'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview'

  - name: a busy instance, a small burst with long waits, and an idle instance are not saturated
    interval: 1s
    input_series:
      - {series: 'locklab_scheduler_wait_seconds_sum{job="locklab", instance="a:8080", gate="request"}', values: '0+19x30 570x200'}
      - {series: 'locklab_scheduler_wait_seconds_count{job="locklab", instance="a:8080", gate="request"}', values: '0+1000x30 30000x200'}
      - {series: 'locklab_scheduler_wait_seconds_sum{job="locklab", instance="b:8080", gate="request"}', values: '0+7.5x30 225x200'}
      - {series: 'locklab_scheduler_wait_seconds_count{job="locklab", instance="b:8080", gate="request"}', values: '0+15x30 450x200'}
      - {series: 'locklab_scheduler_wait_seconds_sum{job="locklab", instance="c:8080", gate="request"}', values: '0+0x30 0x200'}
      - {series: 'locklab_scheduler_wait_seconds_count{job="locklab", instance="c:8080", gate="request"}', values: '0+0x30 0x200'}
    alert_rule_test:
      - {eval_time: 30s, alertname: LocklabSaturated}
      - {eval_time: 60s, alertname: LocklabSaturated}

  - name: lag is blamed if it lengthens many holds, and not if it is a small share, short, rare or little in all
    interval: 1s
    input_series:
      - {series: 'locklab_lock_hold_seconds_sum{job="locklab", instance="a:8080", lock="safe"}', values: '0+0.5x60'}
      - {series: 'locklab_lock_hold_lag_seconds_sum{job="locklab", instance="a:8080", lock="safe"}', values: '0+0.3x60'}
      - {series: 'locklab_lock_hold_lag_seconds_count{job="locklab", instance="a:8080", lock="safe"}', values: '0+100x60'}
      - {series: 'locklab_lock_hold_seconds_sum{job="locklab", instance="a:8080", lock="fenced"}', values: '0+1.3x60'}
      - {series: 'locklab_lock_hold_lag_seconds_sum{job="locklab", instance="a:8080", lock="fenced"}', values: '0+0.3x60'}
      - {series: 'locklab_lock_hold_lag_seconds_count{job="locklab", instance="a:8080", lock="fenced"}', values: '0+100x60'}
      - {series: 'locklab_lock_hold_seconds_sum{job="locklab", instance="a:8080", lock="mutex"}', values: '0+0.1x60'}
      - {series: 'locklab_lock_hold_lag_seconds_sum{job="locklab", instance="a:8080", lock="mutex"}', values: '0+0.09x60'}
      - {series: 'locklab_lock_hold_lag_seconds_count{job="locklab", instance="a:8080", lock="mutex"}', values: '0+100x60'}
      - {series: 'locklab_lock_hold_seconds_sum{job="locklab", instance="a:8080", lock="etcd"}', values: '0+0.5x60'}
      - {series: 'locklab_lock_hold_lag_seconds_sum{job="locklab", instance="a:8080", lock="etcd"}', values: '0+0.3x60'}
      - {series: 'locklab_lock_hold_lag_seconds_count{job="locklab", instance="a:8080", lock="etcd"}', values: '0+0.1x60'}
      - {series: 'locklab_lock_hold_seconds_sum{job="locklab", instance="a:8080", lock="naive"}', values: '0+0.005x60'}
      - {series: 'locklab_lock_hold_lag_seconds_sum{job="locklab", instance="a:8080", lock="naive"}', values: '0+0.003x60'}
      - {series: 'locklab_lock_hold_lag_seconds_count{job="locklab", instance="a:8080", lock="naive"}', values: '0+1x60'}
    alert_rule_test:
      - eval_time: 60s
        alertname: LocklabSaturated
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', lock: safe}
            exp_annotations:
              summary: 'a:8080 has more work than CPU'
              description: "Holders of lock=safe spent 60% of their hold time waiting for the CPU on a:8080 in the last minute. That delay is Locklab's, and not the lock's."
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#locklabsaturated'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview'
