# Scraped every second and evaluated every five, as in prometheus.yml. `0+98x30 2940x200`: 98 more each
# second for 30 s, then no more. Both sides of every threshold are within twice its value.

rule_files: [../rules/locks.yml]
evaluation_interval: 5s

tests:
  - name: 2 % of the leases are held for more than 75 % of their ttl
    interval: 1s
    input_series:
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="a:8080", lock="safe", le="0.5"}', values: '0+50x30 1500x200'}
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="a:8080", lock="safe", le="0.75"}', values: '0+98x30 2940x200'}
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="a:8080", lock="safe", le="0.9"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="a:8080", lock="safe", le="+Inf"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_hold_ttl_ratio_count{job="locklab", instance="a:8080", lock="safe"}', values: '0 10x300'}
    alert_rule_test:
      - {eval_time: 15s, alertname: HoldNearTtl}
      - eval_time: 20s
        alertname: HoldNearTtl
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, lock: safe}
            exp_annotations:
              summary: 'safe hold times are close to the TTL'
              description: 'The p99 hold time of lock=safe was above 75% and at most 90% of the TTL in the last minute. At 100%, another request can acquire the lock during the work.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#holdnearttl'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - eval_time: 110s
        alertname: HoldNearTtl
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, lock: safe}
            exp_annotations:
              summary: 'safe hold times are close to the TTL'
              description: 'The p99 hold time of lock=safe was above 75% and at most 90% of the TTL in the last minute. At 100%, another request can acquire the lock during the work.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#holdnearttl'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - {eval_time: 200s, alertname: HoldNearTtl}

  - name: half a percent of them, and too few to tell, though buyers handed them over
    interval: 1s
    input_series:
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="a:8080", lock="safe", le="0.5"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="a:8080", lock="safe", le="0.75"}', values: '0+199x30 5970x200'}
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="a:8080", lock="safe", le="0.9"}', values: '0+200x30 6000x200'}
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="a:8080", lock="safe", le="+Inf"}', values: '0+200x30 6000x200'}
      - {series: 'locklab_lock_hold_ttl_ratio_count{job="locklab", instance="a:8080", lock="safe"}', values: '0 15x300'}
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="a:8080", lock="fenced", le="0.5"}', values: '0+50x30 1500x200'}
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="a:8080", lock="fenced", le="0.75"}', values: '0+98x30 2940x200'}
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="a:8080", lock="fenced", le="0.9"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="a:8080", lock="fenced", le="+Inf"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_hold_ttl_ratio_count{job="locklab", instance="a:8080", lock="fenced"}', values: '0 9x300'}
      - {series: 'locklab_lock_hold_seconds_count{job="locklab", instance="a:8080", lock="fenced"}', values: '0 18x300'}
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="a:8080", lock="watchdog", le="0.5"}', values: '0+0x30 0x200'}
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="a:8080", lock="watchdog", le="0.75"}', values: '0+0x30 0x200'}
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="a:8080", lock="watchdog", le="0.9"}', values: '0+0x30 0x200'}
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="a:8080", lock="watchdog", le="+Inf"}', values: '0+0x30 0x200'}
      - {series: 'locklab_lock_hold_ttl_ratio_count{job="locklab", instance="a:8080", lock="watchdog"}', values: '0 15x300'}
    alert_rule_test:
      - {eval_time: 20s, alertname: HoldNearTtl}
      - {eval_time: 60s, alertname: HoldNearTtl}

  - name: some holders take twelve times as long as half of them, or more
    interval: 1s
    input_series:
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="a:8080", lock="safe", le="0.01"}', values: '0+0x30 0x200'}
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="a:8080", lock="safe", le="0.1"}', values: '0+66x30 1980x200'}
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="a:8080", lock="safe", le="0.5"}', values: '0+95x30 2850x200'}
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="a:8080", lock="safe", le="1"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="a:8080", lock="safe", le="+Inf"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_hold_seconds_count{job="locklab", instance="a:8080", lock="safe"}', values: '0 100x300'}
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="a:8080", lock="fenced", le="0.01"}', values: '0+66x30 1980x200'}
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="a:8080", lock="fenced", le="0.1"}', values: '0+98x30 2940x200'}
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="a:8080", lock="fenced", le="0.25"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="a:8080", lock="fenced", le="+Inf"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_hold_seconds_count{job="locklab", instance="a:8080", lock="fenced"}', values: '0 100x300'}
    alert_rule_test:
      - {eval_time: 15s, alertname: HoldTimesUnusual}
      - eval_time: 20s
        alertname: HoldTimesUnusual
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, lock: fenced}
            exp_annotations:
              summary: 'fenced hold times have a long tail'
              description: 'The p99 hold time of lock=fenced was at most 250ms in the last minute, and an estimated ten times the median or more.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#holdtimesunusual'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=fenced'
          - exp_labels: {severity: warning, job: locklab, lock: safe}
            exp_annotations:
              summary: 'safe hold times have a long tail'
              description: 'The p99 hold time of lock=safe was at most 1s in the last minute, and an estimated ten times the median or more.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#holdtimesunusual'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - eval_time: 110s
        alertname: HoldTimesUnusual
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, lock: fenced}
            exp_annotations:
              summary: 'fenced hold times have a long tail'
              description: 'The p99 hold time of lock=fenced was at most 250ms in the last minute, and an estimated ten times the median or more.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#holdtimesunusual'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=fenced'
          - exp_labels: {severity: warning, job: locklab, lock: safe}
            exp_annotations:
              summary: 'safe hold times have a long tail'
              description: 'The p99 hold time of lock=safe was at most 1s in the last minute, and an estimated ten times the median or more.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#holdtimesunusual'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - {eval_time: 200s, alertname: HoldTimesUnusual}

  - name: nine times as long, all of them fast, or too few to tell
    interval: 1s
    input_series:
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="a:8080", lock="safe", le="0.01"}', values: '0+0x30 0x200'}
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="a:8080", lock="safe", le="0.1"}', values: '0+50x30 1500x200'}
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="a:8080", lock="safe", le="0.5"}', values: '0+95x30 2850x200'}
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="a:8080", lock="safe", le="1"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="a:8080", lock="safe", le="+Inf"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_hold_seconds_count{job="locklab", instance="a:8080", lock="safe"}', values: '0 150x300'}
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="a:8080", lock="fenced", le="0.01"}', values: '0+90x30 2700x200'}
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="a:8080", lock="fenced", le="0.05"}', values: '0+90x30 2700x200'}
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="a:8080", lock="fenced", le="0.1"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="a:8080", lock="fenced", le="+Inf"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_hold_seconds_count{job="locklab", instance="a:8080", lock="fenced"}', values: '0 150x300'}
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="a:8080", lock="watchdog", le="0.01"}', values: '0+0x30 0x200'}
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="a:8080", lock="watchdog", le="0.1"}', values: '0+66x30 1980x200'}
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="a:8080", lock="watchdog", le="0.5"}', values: '0+95x30 2850x200'}
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="a:8080", lock="watchdog", le="1"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="a:8080", lock="watchdog", le="+Inf"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_hold_seconds_count{job="locklab", instance="a:8080", lock="watchdog"}', values: '0 99x300'}
    alert_rule_test:
      - {eval_time: 20s, alertname: HoldTimesUnusual}
      - {eval_time: 60s, alertname: HoldTimesUnusual}

  - name: nine purchases in ten and more find the lock taken, at the two servers together
    interval: 1s
    input_series:
      - {series: 'locklab_lock_purchases_total{job="locklab", instance="a:8080", lock="safe", contended="true"}', values: '0 54x300'}
      - {series: 'locklab_lock_purchases_total{job="locklab", instance="a:8080", lock="safe", contended="false"}', values: '0 6x300'}
      - {series: 'locklab_lock_purchases_total{job="locklab", instance="b:8080", lock="safe", contended="true"}', values: '0 54x300'}
      - {series: 'locklab_lock_purchases_total{job="locklab", instance="b:8080", lock="safe", contended="false"}', values: '0x300'}
    alert_rule_test:
      - {eval_time: 15s, alertname: HighContention}
      - eval_time: 20s
        alertname: HighContention
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, lock: safe}
            exp_annotations:
              summary: 'High contention on safe'
              description: '94.74% of purchases with lock=safe found the lock held, or waited behind another purchase, in the last minute.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#highcontention'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - eval_time: 115s
        alertname: HighContention
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, lock: safe}
            exp_annotations:
              summary: 'High contention on safe'
              description: '94.74% of purchases with lock=safe found the lock held, or waited behind another purchase, in the last minute.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#highcontention'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - {eval_time: 130s, alertname: HighContention}

  - name: a stuck lock fires LockStuck and not HighContention, and a brief one fires nothing
    interval: 1s
    input_series:
      - {series: 'locklab_locks_stuck{job="locklab", instance="a:8080", lock="safe", cause="no_ttl"}', values: '0x4 1x34 0x60'}
      - {series: 'locklab_locks_stuck{job="locklab", instance="b:8080", lock="safe", cause="no_ttl"}', values: '0x4 1x34 0x60'}
      - {series: 'locklab_locks_stuck{job="locklab", instance="a:8080", lock="etcd", cause="long_hold"}', values: '0x4 1x7 0x90'}
      - {series: 'locklab_locks_stuck{job="locklab", instance="a:8080", lock="fenced", cause="no_ttl"}', values: '0x100'}
      - {series: 'locklab_lock_purchases_total{job="locklab", instance="a:8080", lock="safe", contended="true"}', values: '0+50x39 1950x60'}
      - {series: 'locklab_lock_purchases_total{job="locklab", instance="a:8080", lock="fenced", contended="true"}', values: '0+50x39 1950x60'}
    alert_rule_test:
      - {eval_time: 10s, alertname: LockStuck}
      - eval_time: 15s
        alertname: LockStuck
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, lock: safe, cause: no_ttl}
            exp_annotations:
              summary: 'A stuck lock blocks safe'
              description: 'Purchases with lock=safe fail because a lock is not released (blocked products: 1, cause: no_ttl). /locks shows the holders.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#lockstuck'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - {eval_time: 40s, alertname: LockStuck}
    promql_expr_test:
      - eval_time: 100s
        expr: 'count by (lock) (max_over_time(ALERTS{alertname="HighContention", alertstate="firing"}[100s]))'
        exp_samples:
          - {labels: '{lock="fenced"}', value: 1}

  - name: 88 % do, too few try, or only one of two servers sees it
    interval: 1s
    input_series:
      - {series: 'locklab_lock_purchases_total{job="locklab", instance="a:8080", lock="safe", contended="true"}', values: '0 880x300'}
      - {series: 'locklab_lock_purchases_total{job="locklab", instance="a:8080", lock="safe", contended="false"}', values: '0 120x300'}
      - {series: 'locklab_lock_purchases_total{job="locklab", instance="a:8080", lock="fenced", contended="true"}', values: '0 51x300'}
      - {series: 'locklab_lock_purchases_total{job="locklab", instance="a:8080", lock="fenced", contended="false"}', values: '0 3x300'}
      - {series: 'locklab_lock_purchases_total{job="locklab", instance="a:8080", lock="watchdog", contended="true"}', values: '0 500x300'}
      - {series: 'locklab_lock_purchases_total{job="locklab", instance="a:8080", lock="watchdog", contended="false"}', values: '0x300'}
      - {series: 'locklab_lock_purchases_total{job="locklab", instance="b:8080", lock="watchdog", contended="true"}', values: '0x300'}
      - {series: 'locklab_lock_purchases_total{job="locklab", instance="b:8080", lock="watchdog", contended="false"}', values: '0 100x300'}
      - {series: 'locklab_lock_purchases_total{job="locklab", instance="a:8080", lock="naive", contended="true"}', values: '0x300'}
      - {series: 'locklab_lock_purchases_total{job="locklab", instance="a:8080", lock="naive", contended="false"}', values: '0x300'}
    alert_rule_test:
      - {eval_time: 20s, alertname: HighContention}
      - {eval_time: 60s, alertname: HighContention}
    promql_expr_test:
      - eval_time: 20s
        expr: 'round(job_lock:locklab_lock_contended_purchases_per_purchases:ratio_rate1m, 0.001)'
        exp_samples:
          - {labels: '{job="locklab", lock="fenced"}', value: 0.944}
          - {labels: '{job="locklab", lock="safe"}', value: 0.88}
          - {labels: '{job="locklab", lock="watchdog"}', value: 0.833}

  - name: the retries of a few waiters raise the share of failed attempts, and not contention
    interval: 1s
    input_series:
      - {series: 'locklab_lock_purchases_total{job="locklab", instance="a:8080", lock="safe", contended="true"}', values: '0+5x60'}
      - {series: 'locklab_lock_purchases_total{job="locklab", instance="a:8080", lock="safe", contended="false"}', values: '0+5x60'}
      - {series: 'locklab_lock_attempts_total{job="locklab", instance="a:8080", lock="safe", outcome="contended"}', values: '0+190x60'}
      - {series: 'locklab_lock_attempts_total{job="locklab", instance="a:8080", lock="safe", outcome="acquired"}', values: '0+10x60'}
    alert_rule_test:
      - {eval_time: 60s, alertname: HighContention}
    promql_expr_test:
      - eval_time: 60s
        expr: 'round(100 * job_lock:locklab_lock_contended_attempts_per_attempts:ratio_rate1m)'
        exp_samples:
          - {labels: '{job="locklab", lock="safe"}', value: 95}

  - name: a burst of ten seconds is seen
    interval: 1s
    input_series:
      - {series: 'locklab_lock_purchases_total{job="locklab", instance="a:8080", lock="safe", contended="true"}', values: '0+95x10 950x300'}
      - {series: 'locklab_lock_purchases_total{job="locklab", instance="a:8080", lock="safe", contended="false"}', values: '0+5x10 50x300'}
    alert_rule_test:
      - eval_time: 20s
        alertname: HighContention
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, lock: safe}
            exp_annotations:
              summary: 'High contention on safe'
              description: '95% of purchases with lock=safe found the lock held, or waited behind another purchase, in the last minute.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#highcontention'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - eval_time: 60s
        alertname: HighContention
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, lock: safe}
            exp_annotations:
              summary: 'High contention on safe'
              description: '95% of purchases with lock=safe found the lock held, or waited behind another purchase, in the last minute.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#highcontention'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'

  - name: buyers retry six times each
    interval: 1s
    input_series:
      - {series: 'locklab_lock_acquisition_retries_sum{job="locklab", instance="a:8080", lock="safe", retry="jitter"}', values: '0 684x300'}
      - {series: 'locklab_lock_acquisition_retries_count{job="locklab", instance="a:8080", lock="safe", retry="jitter"}', values: '0 114x300'}
    alert_rule_test:
      - {eval_time: 15s, alertname: RetryStorm}
      - eval_time: 20s
        alertname: RetryStorm
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, lock: safe, retry: jitter}
            exp_annotations:
              summary: 'Retry storm on safe'
              description: 'Requests with lock=safe and retry=jitter averaged 6.0 retries in the last minute.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#retrystorm'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - eval_time: 115s
        alertname: RetryStorm
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, lock: safe, retry: jitter}
            exp_annotations:
              summary: 'Retry storm on safe'
              description: 'Requests with lock=safe and retry=jitter averaged 6.0 retries in the last minute.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#retrystorm'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - {eval_time: 130s, alertname: RetryStorm}

  - name: 4.9 times, ten times by too few, or never with one policy and by nobody with the other
    interval: 1s
    input_series:
      - {series: 'locklab_lock_acquisition_retries_sum{job="locklab", instance="a:8080", lock="safe", retry="jitter"}', values: '0 588x300'}
      - {series: 'locklab_lock_acquisition_retries_count{job="locklab", instance="a:8080", lock="safe", retry="jitter"}', values: '0 120x300'}
      - {series: 'locklab_lock_acquisition_retries_sum{job="locklab", instance="a:8080", lock="fenced", retry="jitter"}', values: '0 540x300'}
      - {series: 'locklab_lock_acquisition_retries_count{job="locklab", instance="a:8080", lock="fenced", retry="jitter"}', values: '0 54x300'}
      - {series: 'locklab_lock_acquisition_retries_sum{job="locklab", instance="a:8080", lock="watchdog", retry="fixed"}', values: '0x300'}
      - {series: 'locklab_lock_acquisition_retries_count{job="locklab", instance="a:8080", lock="watchdog", retry="fixed"}', values: '0 300x300'}
      - {series: 'locklab_lock_acquisition_retries_sum{job="locklab", instance="a:8080", lock="watchdog", retry="notify"}', values: '0x300'}
      - {series: 'locklab_lock_acquisition_retries_count{job="locklab", instance="a:8080", lock="watchdog", retry="notify"}', values: '0x300'}
    alert_rule_test:
      - {eval_time: 20s, alertname: RetryStorm}
      - {eval_time: 60s, alertname: RetryStorm}
    promql_expr_test:
      - eval_time: 20s
        expr: 'round(job_lock_retry:locklab_lock_acquisition_retries:mean_rate1m, 0.001)'
        exp_samples:
          - {labels: '{job="locklab", lock="fenced", retry="jitter"}', value: 10}
          - {labels: '{job="locklab", lock="safe", retry="jitter"}', value: 4.9}
          - {labels: '{job="locklab", lock="watchdog", retry="fixed"}', value: 0}

  - name: under a steady load, buyers begin to retry 2.5 times each instead of 0.5
    interval: 5s
    input_series:
      - {series: 'locklab_lock_acquisition_retries_sum{job="locklab", instance="a:8080", lock="safe", retry="jitter"}', values: '0+5x168 865+25x60'}
      - {series: 'locklab_lock_acquisition_retries_count{job="locklab", instance="a:8080", lock="safe", retry="jitter"}', values: '0+10x300'}
    alert_rule_test:
      - {eval_time: 840s, alertname: RetryPatternChanged}
      - {eval_time: 900s, alertname: RetryPatternChanged}
      - eval_time: 930s
        alertname: RetryPatternChanged
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, lock: safe, retry: jitter}
            exp_annotations:
              summary: 'Retries on safe doubled'
              description: 'Requests with lock=safe and retry=jitter averaged 2.5 retries in the last minute. That is more than twice the average of the previous ten minutes, while the request rate less than doubled.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#retrypatternchanged'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - eval_time: 1000s
        alertname: RetryPatternChanged
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, lock: safe, retry: jitter}
            exp_annotations:
              summary: 'Retries on safe doubled'
              description: 'Requests with lock=safe and retry=jitter averaged 2.5 retries in the last minute. That is more than twice the average of the previous ten minutes, while the request rate less than doubled.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#retrypatternchanged'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'

  - name: under a steady load, more for a minute only
    interval: 5s
    input_series:
      - {series: 'locklab_lock_acquisition_retries_sum{job="locklab", instance="a:8080", lock="safe", retry="jitter"}', values: '0+5x168 865+25x18 1320+5x100'}
      - {series: 'locklab_lock_acquisition_retries_count{job="locklab", instance="a:8080", lock="safe", retry="jitter"}', values: '0+10x300'}
    alert_rule_test:
      - eval_time: 930s
        alertname: RetryPatternChanged
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, lock: safe, retry: jitter}
            exp_annotations:
              summary: 'Retries on safe doubled'
              description: 'Requests with lock=safe and retry=jitter averaged 2.5 retries in the last minute. That is more than twice the average of the previous ten minutes, while the request rate less than doubled.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#retrypatternchanged'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - {eval_time: 1080s, alertname: RetryPatternChanged}
    # It keeps firing. Its last value depends on the oldest sample of a range, which Prometheus 3 excludes.
    promql_expr_test:
      - eval_time: 1000s
        expr: 'count(ALERTS{alertname="RetryPatternChanged", alertstate="firing"})'
        exp_samples:
          - {labels: '{}', value: 1}

  - name: 1.9 times instead of 0.5
    interval: 5s
    input_series:
      - {series: 'locklab_lock_acquisition_retries_sum{job="locklab", instance="a:8080", lock="safe", retry="jitter"}', values: '0+5x168 859+19x60'}
      - {series: 'locklab_lock_acquisition_retries_count{job="locklab", instance="a:8080", lock="safe", retry="jitter"}', values: '0+10x300'}
    alert_rule_test:
      - {eval_time: 930s, alertname: RetryPatternChanged}
      - {eval_time: 1000s, alertname: RetryPatternChanged}

  - name: more buyers than before retry more
    interval: 5s
    input_series:
      - {series: 'locklab_lock_acquisition_retries_sum{job="locklab", instance="a:8080", lock="safe", retry="jitter"}', values: '0+1.75x168 319+25x60'}
      - {series: 'locklab_lock_acquisition_retries_count{job="locklab", instance="a:8080", lock="safe", retry="jitter"}', values: '0+3.5x168 598+10x60'}
    alert_rule_test:
      - {eval_time: 930s, alertname: RetryPatternChanged}
      - {eval_time: 960s, alertname: RetryPatternChanged}

  - name: few buyers retry more
    interval: 5s
    input_series:
      - {series: 'locklab_lock_acquisition_retries_sum{job="locklab", instance="a:8080", lock="safe", retry="jitter"}', values: '0+2x168 346+10x60'}
      - {series: 'locklab_lock_acquisition_retries_count{job="locklab", instance="a:8080", lock="safe", retry="jitter"}', values: '0+4x300'}
    alert_rule_test:
      - {eval_time: 930s, alertname: RetryPatternChanged}
      - {eval_time: 1000s, alertname: RetryPatternChanged}

  - name: 2.5 times as long ago, but not in the ten minutes before
    interval: 5s
    input_series:
      - {series: 'locklab_lock_acquisition_retries_sum{job="locklab", instance="a:8080", lock="safe", retry="jitter"}', values: '0+25x120 3005+5x168 3865+25x60'}
      - {series: 'locklab_lock_acquisition_retries_count{job="locklab", instance="a:8080", lock="safe", retry="jitter"}', values: '0+10x400'}
    alert_rule_test:
      - eval_time: 1530s
        alertname: RetryPatternChanged
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, lock: safe, retry: jitter}
            exp_annotations:
              summary: 'Retries on safe doubled'
              description: 'Requests with lock=safe and retry=jitter averaged 2.5 retries in the last minute. That is more than twice the average of the previous ten minutes, while the request rate less than doubled.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#retrypatternchanged'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'

  - name: 2.5 times until some minutes ago
    interval: 5s
    input_series:
      - {series: 'locklab_lock_acquisition_retries_sum{job="locklab", instance="a:8080", lock="safe", retry="jitter"}', values: '0+25x132 3305+5x65 3655+25x60'}
      - {series: 'locklab_lock_acquisition_retries_count{job="locklab", instance="a:8080", lock="safe", retry="jitter"}', values: '0+10x300'}
    alert_rule_test:
      - {eval_time: 1075s, alertname: RetryPatternChanged}
      - {eval_time: 1100s, alertname: RetryPatternChanged}

  - name: as many buyers for some minutes only
    interval: 5s
    input_series:
      - {series: 'locklab_lock_acquisition_retries_sum{job="locklab", instance="a:8080", lock="safe", retry="jitter"}', values: '0+2x120 245+5x48 510+25x60'}
      - {series: 'locklab_lock_acquisition_retries_count{job="locklab", instance="a:8080", lock="safe", retry="jitter"}', values: '0+4x120 490+10x200'}
    alert_rule_test:
      - {eval_time: 915s, alertname: RetryPatternChanged}
      - {eval_time: 940s, alertname: RetryPatternChanged}

  - name: without ten minutes to compare with
    interval: 5s
    input_series:
      - {series: 'locklab_lock_acquisition_retries_sum{job="locklab", instance="a:8080", lock="safe", retry="jitter"}', values: '0+5x84 445+25x60'}
      - {series: 'locklab_lock_acquisition_retries_count{job="locklab", instance="a:8080", lock="safe", retry="jitter"}', values: '0+10x300'}
    alert_rule_test:
      - {eval_time: 510s, alertname: RetryPatternChanged}
      - {eval_time: 600s, alertname: RetryPatternChanged}

  - name: 3 % of the buyers wait for more than a second, to no end
    interval: 1s
    input_series:
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="safe", outcome="acquired", le="0.5"}', values: '0+97x30 2910x200'}
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="safe", outcome="acquired", le="1"}', values: '0+97x30 2910x200'}
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="safe", outcome="acquired", le="2.5"}', values: '0+97x30 2910x200'}
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="safe", outcome="acquired", le="+Inf"}', values: '0+97x30 2910x200'}
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="safe", outcome="contended", le="0.5"}', values: '0+0x30 0x200'}
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="safe", outcome="contended", le="1"}', values: '0+0x30 0x200'}
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="safe", outcome="contended", le="2.5"}', values: '0+3x30 90x200'}
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="safe", outcome="contended", le="+Inf"}', values: '0+3x30 90x200'}
      - {series: 'locklab_lock_wait_seconds_count{job="locklab", instance="a:8080", lock="safe", outcome="acquired"}', values: '0 8x300'}
      - {series: 'locklab_lock_wait_seconds_count{job="locklab", instance="a:8080", lock="safe", outcome="contended"}', values: '0 2x300'}
    alert_rule_test:
      - {eval_time: 15s, alertname: LockWaitHigh}
      - eval_time: 20s
        alertname: LockWaitHigh
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, lock: safe}
            exp_annotations:
              summary: 'Long lock waits on safe'
              description: 'The p99 wait for lock=safe, granted or not, was above 1s and at most 2.5s in the last minute.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#lockwaithigh'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - eval_time: 110s
        alertname: LockWaitHigh
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, lock: safe}
            exp_annotations:
              summary: 'Long lock waits on safe'
              description: 'The p99 wait for lock=safe, granted or not, was above 1s and at most 2.5s in the last minute.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#lockwaithigh'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - {eval_time: 200s, alertname: LockWaitHigh}

  - name: 10 % of them for half a second or more, and too few to tell
    interval: 1s
    input_series:
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="safe", outcome="acquired", le="0.5"}', values: '0+10x30 300x200'}
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="safe", outcome="acquired", le="1"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="safe", outcome="acquired", le="2.5"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="safe", outcome="acquired", le="+Inf"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_wait_seconds_count{job="locklab", instance="a:8080", lock="safe", outcome="acquired"}', values: '0 15x300'}
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="fenced", outcome="acquired", le="0.5"}', values: '0+97x150 14550x200'}
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="fenced", outcome="acquired", le="1"}', values: '0+97x150 14550x200'}
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="fenced", outcome="acquired", le="2.5"}', values: '0+100x150 15000x200'}
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="fenced", outcome="acquired", le="+Inf"}', values: '0+100x150 15000x200'}
      - {series: 'locklab_lock_wait_seconds_count{job="locklab", instance="a:8080", lock="fenced", outcome="acquired"}', values: '0 9x60 18x300'}
    alert_rule_test:
      - {eval_time: 20s, alertname: LockWaitHigh}
      - {eval_time: 60s, alertname: LockWaitHigh}
      - {eval_time: 100s, alertname: LockWaitHigh}

  - name: a wait for a connection is no wait for the lock
    interval: 1s
    input_series:
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="postgres-row", outcome="acquired", le="1"}', values: '0+0x60'}
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="postgres-row", outcome="acquired", le="2.5"}', values: '0+10x60'}
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="postgres-row", outcome="acquired", le="+Inf"}', values: '0+10x60'}
      - {series: 'locklab_lock_wait_seconds_count{job="locklab", instance="a:8080", lock="postgres-row", outcome="acquired"}', values: '0+10x60'}
      - {series: 'locklab_purchase_time_seconds_total{job="locklab", instance="a:8080", lock="postgres-row", part="pool"}', values: '0+19x60'}
      - {series: 'locklab_purchase_time_seconds_total{job="locklab", instance="a:8080", lock="postgres-row", part="lock"}', values: '0+1x60'}
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="mysql-row", outcome="acquired", le="1"}', values: '0+0x60'}
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="mysql-row", outcome="acquired", le="2.5"}', values: '0+10x60'}
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="mysql-row", outcome="acquired", le="+Inf"}', values: '0+10x60'}
      - {series: 'locklab_lock_wait_seconds_count{job="locklab", instance="a:8080", lock="mysql-row", outcome="acquired"}', values: '0+10x60'}
      - {series: 'locklab_purchase_time_seconds_total{job="locklab", instance="a:8080", lock="mysql-row", part="pool"}', values: '0+1x60'}
      - {series: 'locklab_purchase_time_seconds_total{job="locklab", instance="a:8080", lock="mysql-row", part="lock"}', values: '0+19x60'}
    alert_rule_test:
      - eval_time: 40s
        alertname: LockWaitHigh
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, lock: mysql-row}
            exp_annotations:
              summary: 'Long lock waits on mysql-row'
              description: 'The p99 wait for lock=mysql-row, granted or not, was above 1s and at most 2.5s in the last minute.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#lockwaithigh'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=mysql-row'

  - name: what is recorded of waits, and nothing once nobody waits
    interval: 1s
    input_series:
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="safe", outcome="acquired", le="0.5"}', values: '0+90x30 2700x200'}
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="safe", outcome="acquired", le="1"}', values: '0+90x30 2700x200'}
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="safe", outcome="acquired", le="+Inf"}', values: '0+90x30 2700x200'}
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="safe", outcome="contended", le="0.5"}', values: '0+10x30 300x200'}
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="safe", outcome="contended", le="1"}', values: '0+10x30 300x200'}
      - {series: 'locklab_lock_wait_seconds_bucket{job="locklab", instance="a:8080", lock="safe", outcome="contended", le="+Inf"}', values: '0+10x30 300x200'}
      - {series: 'locklab_lock_wait_seconds_count{job="locklab", instance="a:8080", lock="safe", outcome="acquired"}', values: '0+90x30 2700x200'}
      - {series: 'locklab_lock_wait_seconds_count{job="locklab", instance="a:8080", lock="safe", outcome="contended"}', values: '0+10x30 300x200'}
    alert_rule_test:
      - {eval_time: 20s, alertname: LockWaitHigh}
    promql_expr_test:
      - eval_time: 80s
        expr: 'round(job_lock:locklab_lock_wait_seconds:p50_rate1m, 0.001)'
        exp_samples:
          - {labels: '{job="locklab", lock="safe"}', value: 0.25}
      - eval_time: 80s
        expr: 'round(job_lock:locklab_lock_wait_seconds:p99_rate1m, 0.001)'
        exp_samples:
          - {labels: '{job="locklab", lock="safe"}', value: 0.495}
      - {eval_time: 100s, expr: 'job_lock:locklab_lock_wait_seconds:p50_rate1m'}
      - {eval_time: 100s, expr: 'job_lock:locklab_lock_wait_seconds:p99_rate1m'}

  - name: what is recorded of holds, at two servers, and nothing once nobody holds
    interval: 1s
    input_series:
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="a:8080", lock="safe", le="0.5"}', values: '0+90x30 2700x200'}
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="a:8080", lock="safe", le="1"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="a:8080", lock="safe", le="+Inf"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="b:8080", lock="safe", le="0.5"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="b:8080", lock="safe", le="1"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_hold_seconds_bucket{job="locklab", instance="b:8080", lock="safe", le="+Inf"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="a:8080", lock="safe", le="0.5"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="a:8080", lock="safe", le="1"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="a:8080", lock="safe", le="+Inf"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="b:8080", lock="safe", le="0.5"}', values: '0+90x30 2700x200'}
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="b:8080", lock="safe", le="1"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="b:8080", lock="safe", le="+Inf"}', values: '0+100x30 3000x200'}
      - {series: 'locklab_lock_hold_seconds_count{job="locklab", instance="a:8080", lock="safe"}', values: '0 150x300'}
    alert_rule_test:
      - {eval_time: 20s, alertname: HoldTimesUnusual}
    promql_expr_test:
      - eval_time: 40s
        expr: 'round(job_lock:locklab_lock_hold_seconds:p50_rate1m, 0.001)'
        exp_samples:
          - {labels: '{job="locklab", lock="safe"}', value: 0.263}
      - eval_time: 40s
        expr: 'round(job_lock:locklab_lock_hold_seconds:p99_rate1m, 0.001)'
        exp_samples:
          - {labels: '{job="locklab", lock="safe"}', value: 0.9}
      - eval_time: 40s
        expr: 'round(job_lock:locklab_lock_hold_ttl_ratio:p99_rate1m, 0.001)'
        exp_samples:
          - {labels: '{job="locklab", lock="safe"}', value: 0.9}
      - eval_time: 40s
        expr: 'round(job_lock:locklab_lock_hold_seconds_count:increase1m, 0.001)'
        exp_samples:
          - {labels: '{job="locklab", lock="safe"}', value: 150}
      - {eval_time: 100s, expr: 'job_lock:locklab_lock_hold_seconds:p50_rate1m'}
      - {eval_time: 100s, expr: 'job_lock:locklab_lock_hold_seconds:p99_rate1m'}
      - {eval_time: 100s, expr: 'job_lock:locklab_lock_hold_ttl_ratio:p99_rate1m'}
      - eval_time: 100s
        expr: 'round(job_lock:locklab_lock_hold_seconds_count:increase1m, 0.001)'
        exp_samples:
          - {labels: '{job="locklab", lock="safe"}', value: 0}

  - name: a lock is left behind, and one was long ago
    interval: 1s
    input_series:
      - {series: 'locklab_lock_orphans_total{job="locklab", instance="a:8080", lock="safe", cause="unknown"}', values: '0x9 1x400'}
      - {series: 'locklab_lock_orphans_total{job="locklab", instance="a:8080", lock="safe", cause="crash"}', values: '1x400'}
    alert_rule_test:
      - {eval_time: 5s, alertname: OrphanedLocks}
      - eval_time: 10s
        alertname: OrphanedLocks
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', lock: safe, cause: unknown}
            exp_annotations:
              summary: 'Orphaned safe locks'
              description: 'Purchases under lock=safe on a:8080 did not release a lock that they held, or may have held (about 1 in the last 5 minutes, cause: unknown).'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#orphanedlocks'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - eval_time: 200s
        alertname: OrphanedLocks
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', lock: safe, cause: unknown}
            exp_annotations:
              summary: 'Orphaned safe locks'
              description: 'Purchases under lock=safe on a:8080 did not release a lock that they held, or may have held (about 1 in the last 5 minutes, cause: unknown).'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#orphanedlocks'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - {eval_time: 320s, alertname: OrphanedLocks}

  - name: the reply to an acquire is lost, and one was long ago
    interval: 1s
    input_series:
      - {series: 'locklab_lock_ambiguous_acquires_total{job="locklab", instance="a:8080", lock="safe"}', values: '0x9 1x400'}
      - {series: 'locklab_lock_ambiguous_acquires_total{job="locklab", instance="a:8080", lock="fenced"}', values: '1x400'}
    alert_rule_test:
      - {eval_time: 5s, alertname: AmbiguousAcquires}
      - eval_time: 10s
        alertname: AmbiguousAcquires
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', lock: safe}
            exp_annotations:
              summary: 'safe acquires have an unknown result'
              description: 'Replies to acquires of lock=safe on a:8080 were lost (about 1 in the last 5 minutes). The lock may have been granted without the client knowing.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#ambiguousacquires'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - eval_time: 200s
        alertname: AmbiguousAcquires
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', lock: safe}
            exp_annotations:
              summary: 'safe acquires have an unknown result'
              description: 'Replies to acquires of lock=safe on a:8080 were lost (about 1 in the last 5 minutes). The lock may have been granted without the client knowing.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#ambiguousacquires'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - {eval_time: 320s, alertname: AmbiguousAcquires}

  - name: a young process has counted before its first scrape, and an older one may have counted long ago
    interval: 1s
    input_series:
      - {series: 'process_start_time_seconds{job="locklab", instance="a:8080"}', values: '0x15'}
      - {series: 'locklab_lock_orphans_total{job="locklab", instance="a:8080", lock="safe", cause="unknown"}', values: '_x5 1x10'}
      - {series: 'locklab_lock_ambiguous_acquires_total{job="locklab", instance="a:8080", lock="safe"}', values: '_x5 1x10'}
      - {series: 'process_start_time_seconds{job="locklab", instance="b:8080"}', values: '-1000x15'}
      - {series: 'locklab_lock_orphans_total{job="locklab", instance="b:8080", lock="safe", cause="unknown"}', values: '_x5 1x10'}
      - {series: 'locklab_lock_ambiguous_acquires_total{job="locklab", instance="b:8080", lock="safe"}', values: '_x5 1x10'}
    alert_rule_test: []
    promql_expr_test:
      - eval_time: 10s
        expr: 'count by (alertname, instance) (ALERTS{alertstate="firing"})'
        exp_samples:
          - {labels: '{alertname="AmbiguousAcquires", instance="a:8080"}', value: 1}
          - {labels: '{alertname="OrphanedLocks", instance="a:8080"}', value: 1}

  - name: every lease is held for 3.4 times its TTL
    interval: 1s
    input_series:
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="a:8080", lock="fenced", le="1"}', values: '0+0x60'}
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="a:8080", lock="fenced", le="3"}', values: '0+0x60'}
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="a:8080", lock="fenced", le="3.5"}', values: '0+8x60'}
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="a:8080", lock="fenced", le="4"}', values: '0+8x60'}
      - {series: 'locklab_lock_hold_ttl_ratio_bucket{job="locklab", instance="a:8080", lock="fenced", le="+Inf"}', values: '0+8x60'}
      - {series: 'locklab_lock_hold_ttl_ratio_count{job="locklab", instance="a:8080", lock="fenced"}', values: '0+8x60'}
    alert_rule_test:
      - eval_time: 30s
        alertname: HoldNearTtl
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, lock: fenced}
            exp_annotations:
              summary: 'fenced hold times exceed the TTL'
              description: 'The p99 hold time of lock=fenced was above 100% and at most 350% of the TTL in the last minute. Leases already expire before their release.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#holdnearttl'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=fenced'
