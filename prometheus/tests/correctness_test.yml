# Scraped and evaluated every second, as in prometheus.yml. `0x9 7x20`: ten times 0, then 7: the event
# is scraped at 10 s.

rule_files: [../rules/correctness.yml]
evaluation_interval: 1s

tests:
  - name: an exact strategy oversells
    interval: 1s
    input_series:
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="safe", expected="exact_within_ttl"}', values: '1x700'}
      - {series: 'process_start_time_seconds{job="locklab", instance="a:8080"}', values: '-100000x400'}
      - {series: 'up{job="locklab", instance="a:8080"}', values: '1x400'}
      - {series: 'locklab_units_oversold_total{job="locklab", instance="a:8080", lock="safe"}', values: '0x9 7x700'}
      - {series: 'locklab_units_oversold_total{job="locklab", instance="a:8080", lock="fenced"}', values: '0x700'}
    alert_rule_test:
      - {eval_time: 9s, alertname: Oversold}
      - eval_time: 10s
        alertname: Oversold
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: safe}
            exp_annotations:
              summary: 'safe oversold'
              description: 'lock=safe oversold by about 7 on a:8080 in the last 5 minutes. The product''s audit, on /products, shows the cause.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#oversold'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - {eval_time: 10s, alertname: UnsafeStrategyOversold}
      - eval_time: 500s
        alertname: Oversold
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: safe}
            exp_annotations:
              summary: 'safe oversold'
              description: 'lock=safe oversold by about 7 on a:8080 in the last 5 minutes. The product''s audit, on /products, shows the cause.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#oversold'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - {eval_time: 615s, alertname: Oversold}

  - name: every kind of promise but two is one of exactness
    interval: 1s
    input_series:
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="watchdog", expected="exact_while_renewed"}', values: '1x400'}
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="atomic", expected="exact"}', values: '1x400'}
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="fenced", expected="exact_always"}', values: '1x400'}
      - {series: 'process_start_time_seconds{job="locklab", instance="a:8080"}', values: '-100000x400'}
      - {series: 'up{job="locklab", instance="a:8080"}', values: '1x400'}
      - {series: 'locklab_units_oversold_total{job="locklab", instance="a:8080", lock="watchdog"}', values: '0x9 1x20'}
      - {series: 'locklab_units_oversold_total{job="locklab", instance="a:8080", lock="atomic"}', values: '0x9 1x20'}
      - {series: 'locklab_units_oversold_total{job="locklab", instance="a:8080", lock="fenced"}', values: '0x9 1x20'}
      - {series: 'locklab_lost_updates_total{job="locklab", instance="a:8080", lock="watchdog"}', values: '0x9 1x20'}
      - {series: 'locklab_lost_updates_total{job="locklab", instance="a:8080", lock="atomic"}', values: '0x9 1x20'}
      - {series: 'locklab_lost_updates_total{job="locklab", instance="a:8080", lock="fenced"}', values: '0x9 1x20'}
    alert_rule_test:
      - eval_time: 10s
        alertname: Oversold
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: atomic}
            exp_annotations:
              summary: 'atomic oversold'
              description: 'lock=atomic oversold by about 1 on a:8080 in the last 5 minutes. The product''s audit, on /products, shows the cause.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#oversold'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=atomic'
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: fenced}
            exp_annotations:
              summary: 'fenced oversold'
              description: 'lock=fenced oversold by about 1 on a:8080 in the last 5 minutes. The product''s audit, on /products, shows the cause.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#oversold'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=fenced'
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: watchdog}
            exp_annotations:
              summary: 'watchdog oversold'
              description: 'lock=watchdog oversold by about 1 on a:8080 in the last 5 minutes. The product''s audit, on /products, shows the cause.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#oversold'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=watchdog'
      - {eval_time: 10s, alertname: UnsafeStrategyOversold}
      - eval_time: 10s
        alertname: LostUpdates
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: atomic}
            exp_annotations:
              summary: 'atomic lost updates'
              description: 'Writes under lock=atomic on a:8080 overwrote other sales, and returned sold units to stock (about 1 in the last 5 minutes).'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#lostupdates'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=atomic'
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: fenced}
            exp_annotations:
              summary: 'fenced lost updates'
              description: 'Writes under lock=fenced on a:8080 overwrote other sales, and returned sold units to stock (about 1 in the last 5 minutes).'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#lostupdates'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=fenced'
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: watchdog}
            exp_annotations:
              summary: 'watchdog lost updates'
              description: 'Writes under lock=watchdog on a:8080 overwrote other sales, and returned sold units to stock (about 1 in the last 5 minutes).'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#lostupdates'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=watchdog'

  - name: strategies that are there to oversell do
    interval: 1s
    input_series:
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="none", expected="oversells"}', values: '1x400'}
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="naive", expected="oversells_or_sticks"}', values: '1x400'}
      - {series: 'process_start_time_seconds{job="locklab", instance="a:8080"}', values: '-100000x400'}
      - {series: 'up{job="locklab", instance="a:8080"}', values: '1x400'}
      - {series: 'locklab_units_oversold_total{job="locklab", instance="a:8080", lock="none"}', values: '0x9 7x310'}
      - {series: 'locklab_units_oversold_total{job="locklab", instance="a:8080", lock="naive"}', values: '0x9 2x310'}
    alert_rule_test:
      - {eval_time: 9s, alertname: UnsafeStrategyOversold}
      - eval_time: 10s
        alertname: UnsafeStrategyOversold
        exp_alerts:
          - exp_labels: {severity: info, job: locklab, instance: 'a:8080', lock: none}
            exp_annotations:
              summary: 'none oversold, as expected'
              description: 'lock=none oversold by about 7 on a:8080 in the last 5 minutes. This strategy is deliberately unsafe.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#unsafestrategyoversold'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=none'
          - exp_labels: {severity: info, job: locklab, instance: 'a:8080', lock: naive}
            exp_annotations:
              summary: 'naive oversold, as expected'
              description: 'lock=naive oversold by about 2 on a:8080 in the last 5 minutes. This strategy is deliberately unsafe.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#unsafestrategyoversold'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=naive'
      - {eval_time: 10s, alertname: Oversold}
      - {eval_time: 315s, alertname: UnsafeStrategyOversold}

  - name: a strategy of which nothing is known counts as exact
    interval: 1s
    input_series:
      - {series: 'process_start_time_seconds{job="locklab", instance="a:8080"}', values: '-100000x400'}
      - {series: 'up{job="locklab", instance="a:8080"}', values: '1x400'}
      - {series: 'locklab_units_oversold_total{job="locklab", instance="a:8080", lock="new"}', values: '0x9 1x20'}
    alert_rule_test:
      - eval_time: 10s
        alertname: Oversold
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: new}
            exp_annotations:
              summary: 'new oversold'
              description: 'lock=new oversold by about 1 on a:8080 in the last 5 minutes. The product''s audit, on /products, shows the cause.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#oversold'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=new'
      - {eval_time: 10s, alertname: UnsafeStrategyOversold}

  - name: 'mutex on one server: another job and a server that never answered do not count'
    interval: 1s
    input_series:
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="mutex", expected="exact_on_one_server"}', values: '1x400'}
      - {series: 'process_start_time_seconds{job="locklab", instance="a:8080"}', values: '-100000x400'}
      - {series: 'up{job="locklab", instance="a:8080"}', values: '1x400'}
      - {series: 'up{job="prometheus", instance="localhost:9090"}', values: '1x400'}
      - {series: 'up{job="locklab", instance="b:8080"}', values: '0x400'}
      - {series: 'locklab_units_oversold_total{job="locklab", instance="a:8080", lock="mutex"}', values: '0x9 1x20'}
      - {series: 'locklab_lost_updates_total{job="locklab", instance="a:8080", lock="mutex"}', values: '0x9 1x20'}
      - {series: 'locklab_critical_section_overlaps_total{job="locklab", instance="a:8080", lock="mutex"}', values: '0x9 1x20'}
    alert_rule_test:
      - eval_time: 10s
        alertname: Oversold
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: mutex}
            exp_annotations:
              summary: 'mutex oversold'
              description: 'lock=mutex oversold by about 1 on a:8080 in the last 5 minutes. The product''s audit, on /products, shows the cause.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#oversold'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=mutex'
      - {eval_time: 10s, alertname: UnsafeStrategyOversold}
      - eval_time: 10s
        alertname: LostUpdates
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: mutex}
            exp_annotations:
              summary: 'mutex lost updates'
              description: 'Writes under lock=mutex on a:8080 overwrote other sales, and returned sold units to stock (about 1 in the last 5 minutes).'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#lostupdates'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=mutex'
      - eval_time: 10s
        alertname: MutualExclusionBroken
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: mutex}
            exp_annotations:
              summary: 'Critical sections overlapped under mutex'
              description: 'Critical sections overlapped under lock=mutex on a:8080 (about 1 in the last 5 minutes). Only the lock protects the stock, so two requests can sell the same unit.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#mutualexclusionbroken'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=mutex'

  - name: 'mutex on two servers: also when one of them has ended since'
    interval: 1s
    input_series:
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="mutex", expected="exact_on_one_server"}', values: '1x400'}
      - {series: 'process_start_time_seconds{job="locklab", instance="a:8080"}', values: '-100000x400'}
      - {series: 'up{job="locklab", instance="a:8080"}', values: '1x400'}
      - {series: 'up{job="locklab", instance="b:8080"}', values: '1x5 0x400'}
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="safe", expected="exact_within_ttl"}', values: '1x400'}
      - {series: 'locklab_units_oversold_total{job="locklab", instance="a:8080", lock="safe"}', values: '0x9 1x20'}
      - {series: 'locklab_units_oversold_total{job="locklab", instance="a:8080", lock="mutex"}', values: '0x9 1x400'}
      - {series: 'locklab_lost_updates_total{job="locklab", instance="a:8080", lock="mutex"}', values: '0x9 1x400'}
      - {series: 'locklab_critical_section_overlaps_total{job="locklab", instance="a:8080", lock="mutex"}', values: '0x9 1x400'}
    alert_rule_test:
      - eval_time: 10s
        alertname: UnsafeStrategyOversold
        exp_alerts:
          - exp_labels: {severity: info, job: locklab, instance: 'a:8080', lock: mutex}
            exp_annotations:
              summary: 'mutex oversold, as expected'
              description: 'lock=mutex oversold by about 1 on a:8080 in the last 5 minutes. This strategy is deliberately unsafe.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#unsafestrategyoversold'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=mutex'
      - eval_time: 10s
        alertname: Oversold
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: safe}
            exp_annotations:
              summary: 'safe oversold'
              description: 'lock=safe oversold by about 1 on a:8080 in the last 5 minutes. The product''s audit, on /products, shows the cause.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#oversold'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - eval_time: 200s
        alertname: UnsafeStrategyOversold
        exp_alerts:
          - exp_labels: {severity: info, job: locklab, instance: 'a:8080', lock: mutex}
            exp_annotations:
              summary: 'mutex oversold, as expected'
              description: 'lock=mutex oversold by about 1 on a:8080 in the last 5 minutes. This strategy is deliberately unsafe.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#unsafestrategyoversold'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=mutex'
      - {eval_time: 200s, alertname: LostUpdates}
      - {eval_time: 200s, alertname: MutualExclusionBroken}

  - name: 'mutex on one server again: what happens later is a defect'
    interval: 1s
    input_series:
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="mutex", expected="exact_on_one_server"}', values: '1x400'}
      - {series: 'process_start_time_seconds{job="locklab", instance="a:8080"}', values: '-100000x400'}
      - {series: 'up{job="locklab", instance="a:8080"}', values: '1x400'}
      - {series: 'up{job="locklab", instance="b:8080"}', values: '1x5 0x400'}
      - {series: 'locklab_units_oversold_total{job="locklab", instance="a:8080", lock="mutex"}', values: '0x349 1x20'}
      - {series: 'locklab_lost_updates_total{job="locklab", instance="a:8080", lock="mutex"}', values: '0x349 1x20'}
      - {series: 'locklab_critical_section_overlaps_total{job="locklab", instance="a:8080", lock="mutex"}', values: '0x349 1x20'}
    alert_rule_test:
      - {eval_time: 350s, alertname: UnsafeStrategyOversold}
      - eval_time: 350s
        alertname: Oversold
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: mutex}
            exp_annotations:
              summary: 'mutex oversold'
              description: 'lock=mutex oversold by about 1 on a:8080 in the last 5 minutes. The product''s audit, on /products, shows the cause.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#oversold'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=mutex'
      - eval_time: 350s
        alertname: LostUpdates
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: mutex}
            exp_annotations:
              summary: 'mutex lost updates'
              description: 'Writes under lock=mutex on a:8080 overwrote other sales, and returned sold units to stock (about 1 in the last 5 minutes).'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#lostupdates'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=mutex'
      - eval_time: 350s
        alertname: MutualExclusionBroken
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: mutex}
            exp_annotations:
              summary: 'Critical sections overlapped under mutex'
              description: 'Critical sections overlapped under lock=mutex on a:8080 (about 1 in the last 5 minutes). Only the lock protects the stock, so two requests can sell the same unit.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#mutualexclusionbroken'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=mutex'

  - name: what a strategy promised long ago does not count
    interval: 1s
    input_series:
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="none", expected="oversells"}', values: '1x5 stale'}
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="fenced", expected="exact_always"}', values: '1x5 stale'}
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="mutex", expected="exact_on_one_server"}', values: '1x5 stale'}
      - {series: 'process_start_time_seconds{job="locklab", instance="a:8080"}', values: '-100000x400'}
      - {series: 'up{job="locklab", instance="a:8080"}', values: '1x400'}
      - {series: 'up{job="locklab", instance="b:8080"}', values: '1x400'}
      - {series: 'locklab_units_oversold_total{job="locklab", instance="a:8080", lock="none"}', values: '0x349 1x20'}
      - {series: 'locklab_units_oversold_total{job="locklab", instance="a:8080", lock="mutex"}', values: '0x349 1x20'}
      - {series: 'locklab_critical_section_overlaps_total{job="locklab", instance="a:8080", lock="fenced"}', values: '0x349 1x20'}
    alert_rule_test:
      - {eval_time: 350s, alertname: UnsafeStrategyOversold}
      - eval_time: 350s
        alertname: Oversold
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: mutex}
            exp_annotations:
              summary: 'mutex oversold'
              description: 'lock=mutex oversold by about 1 on a:8080 in the last 5 minutes. The product''s audit, on /products, shows the cause.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#oversold'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=mutex'
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: none}
            exp_annotations:
              summary: 'none oversold'
              description: 'lock=none oversold by about 1 on a:8080 in the last 5 minutes. The product''s audit, on /products, shows the cause.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#oversold'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=none'
      - eval_time: 350s
        alertname: MutualExclusionBroken
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: fenced}
            exp_annotations:
              summary: 'Critical sections overlapped under fenced'
              description: 'Critical sections overlapped under lock=fenced on a:8080 (about 1 in the last 5 minutes). Only the lock protects the stock, so two requests can sell the same unit.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#mutualexclusionbroken'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=fenced'

  - name: a server that ends does not change what its strategies promised
    interval: 1s
    input_series:
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="none", expected="oversells"}', values: '1x14 stale'}
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="mutex", expected="exact_on_one_server"}', values: '1x14 stale'}
      - {series: 'up{job="locklab", instance="b:8080"}', values: '1x5 0x200'}
      - {series: 'locklab_units_oversold_total{job="locklab", instance="a:8080", lock="mutex"}', values: '0x9 1x4 stale'}
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="fenced", expected="exact_always"}', values: '1x14 stale'}
      - {series: 'process_start_time_seconds{job="locklab", instance="a:8080"}', values: '-100000x14 stale'}
      - {series: 'up{job="locklab", instance="a:8080"}', values: '1x14 0x20'}
      - {series: 'locklab_units_oversold_total{job="locklab", instance="a:8080", lock="none"}', values: '0x9 7x4 stale'}
      - {series: 'locklab_lost_updates_total{job="locklab", instance="a:8080", lock="none"}', values: '0x9 7x4 stale'}
      - {series: 'locklab_critical_section_overlaps_total{job="locklab", instance="a:8080", lock="fenced"}', values: '0x9 1x4 stale'}
    alert_rule_test:
      - eval_time: 200s
        alertname: UnsafeStrategyOversold
        exp_alerts:
          - exp_labels: {severity: info, job: locklab, instance: 'a:8080', lock: none}
            exp_annotations:
              summary: 'none oversold, as expected'
              description: 'lock=none oversold by about 7 on a:8080 in the last 5 minutes. This strategy is deliberately unsafe.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#unsafestrategyoversold'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=none'
          - exp_labels: {severity: info, job: locklab, instance: 'a:8080', lock: mutex}
            exp_annotations:
              summary: 'mutex oversold, as expected'
              description: 'lock=mutex oversold by about 1 on a:8080 in the last 5 minutes. This strategy is deliberately unsafe.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#unsafestrategyoversold'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=mutex'
      - {eval_time: 200s, alertname: Oversold}
      - {eval_time: 200s, alertname: LostUpdates}
      - eval_time: 200s
        alertname: MutualExclusionBroken
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', lock: fenced}
            exp_annotations:
              summary: 'Critical sections overlapped under fenced, whose data store checks writes'
              description: 'Critical sections overlapped under lock=fenced on a:8080 (about 1 in the last 5 minutes). The stock is correct unless Oversold or LostUpdates fires too.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#mutualexclusionbroken'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=fenced'
      - eval_time: 30s
        alertname: UnsafeStrategyOversold
        exp_alerts:
          - exp_labels: {severity: info, job: locklab, instance: 'a:8080', lock: none}
            exp_annotations:
              summary: 'none oversold, as expected'
              description: 'lock=none oversold by about 7 on a:8080 in the last 5 minutes. This strategy is deliberately unsafe.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#unsafestrategyoversold'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=none'
          - exp_labels: {severity: info, job: locklab, instance: 'a:8080', lock: mutex}
            exp_annotations:
              summary: 'mutex oversold, as expected'
              description: 'lock=mutex oversold by about 1 on a:8080 in the last 5 minutes. This strategy is deliberately unsafe.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#unsafestrategyoversold'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=mutex'
      - {eval_time: 30s, alertname: Oversold}
      - {eval_time: 30s, alertname: LostUpdates}
      - eval_time: 30s
        alertname: MutualExclusionBroken
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', lock: fenced}
            exp_annotations:
              summary: 'Critical sections overlapped under fenced, whose data store checks writes'
              description: 'Critical sections overlapped under lock=fenced on a:8080 (about 1 in the last 5 minutes). The stock is correct unless Oversold or LostUpdates fires too.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#mutualexclusionbroken'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=fenced'

  - name: a young process has counted before its first scrape
    interval: 1s
    input_series:
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="safe", expected="exact_within_ttl"}', values: '1x400'}
      - {series: 'process_start_time_seconds{job="locklab", instance="a:8080"}', values: '-290x20'}
      - {series: 'up{job="locklab", instance="a:8080"}', values: '1x400'}
      - {series: 'locklab_units_oversold_total{job="locklab", instance="a:8080", lock="safe"}', values: '_x5 1x20'}
      - {series: 'locklab_lost_updates_total{job="locklab", instance="a:8080", lock="safe"}', values: '_x5 1x20'}
      - {series: 'locklab_critical_section_overlaps_total{job="locklab", instance="a:8080", lock="safe"}', values: '_x5 1x20'}
      - {series: 'locklab_lock_ttl_violations_total{job="locklab", instance="a:8080", lock="safe", stage="work"}', values: '_x5 10x20'}
      - {series: 'locklab_lock_hold_seconds_count{job="locklab", instance="a:8080", lock="safe"}', values: '_x5 100x20'}
      - {series: 'locklab_fencing_rejections_total{job="locklab", instance="a:8080", lock="safe"}', values: '_x5 1x20'}
    alert_rule_test:
      - {eval_time: 4s, alertname: Oversold}
      - eval_time: 5s
        alertname: Oversold
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: safe}
            exp_annotations:
              summary: 'safe oversold'
              description: 'lock=safe oversold by about 1 on a:8080 in the last 5 minutes. The product''s audit, on /products, shows the cause.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#oversold'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - eval_time: 5s
        alertname: LostUpdates
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: safe}
            exp_annotations:
              summary: 'safe lost updates'
              description: 'Writes under lock=safe on a:8080 overwrote other sales, and returned sold units to stock (about 1 in the last 5 minutes).'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#lostupdates'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - eval_time: 5s
        alertname: MutualExclusionBroken
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: safe}
            exp_annotations:
              summary: 'Critical sections overlapped under safe'
              description: 'Critical sections overlapped under lock=safe on a:8080 (about 1 in the last 5 minutes). Only the lock protects the stock, so two requests can sell the same unit.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#mutualexclusionbroken'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
    promql_expr_test:
      - eval_time: 9s
        expr: 'count by (alertname, severity) (ALERTS{alertstate="firing"})'
        exp_samples:
          - {labels: '{alertname="FencingRejections", severity="warning"}', value: 1}
          - {labels: '{alertname="LostUpdates", severity="critical"}', value: 1}
          - {labels: '{alertname="MutualExclusionBroken", severity="critical"}', value: 1}
          - {labels: '{alertname="Oversold", severity="critical"}', value: 1}
          - {labels: '{alertname="TtlViolations", severity="critical"}', value: 1}
          - {labels: '{alertname="TtlViolations", severity="warning"}', value: 1}

  - name: an older process may have counted long ago
    interval: 1s
    input_series:
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="safe", expected="exact_within_ttl"}', values: '1x400'}
      - {series: 'process_start_time_seconds{job="locklab", instance="a:8080"}', values: '-290x20'}
      - {series: 'up{job="locklab", instance="a:8080"}', values: '1x400'}
      - {series: 'locklab_units_oversold_total{job="locklab", instance="a:8080", lock="safe"}', values: '_x10 1x20'}
      - {series: 'locklab_lost_updates_total{job="locklab", instance="a:8080", lock="safe"}', values: '_x10 1x20'}
      - {series: 'locklab_critical_section_overlaps_total{job="locklab", instance="a:8080", lock="safe"}', values: '_x10 1x20'}
      - {series: 'locklab_lock_ttl_violations_total{job="locklab", instance="a:8080", lock="safe", stage="work"}', values: '_x10 10x20'}
      - {series: 'locklab_lock_hold_seconds_count{job="locklab", instance="a:8080", lock="safe"}', values: '_x10 100x20'}
      - {series: 'locklab_fencing_rejections_total{job="locklab", instance="a:8080", lock="safe"}', values: '_x10 1x20'}
    alert_rule_test:
      - {eval_time: 15s, alertname: Oversold}
      - {eval_time: 15s, alertname: LostUpdates}
      - {eval_time: 15s, alertname: MutualExclusionBroken}
      - {eval_time: 15s, alertname: TtlViolations}
      - {eval_time: 15s, alertname: FencingRejections}

  - name: a young process that has nothing to report
    interval: 1s
    input_series:
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="safe", expected="exact_within_ttl"}', values: '1x400'}
      - {series: 'process_start_time_seconds{job="locklab", instance="a:8080"}', values: '0x20'}
      - {series: 'up{job="locklab", instance="a:8080"}', values: '1x400'}
      - {series: 'locklab_units_oversold_total{job="locklab", instance="a:8080", lock="safe"}', values: '0x20'}
      - {series: 'locklab_lost_updates_total{job="locklab", instance="a:8080", lock="safe"}', values: '0x20'}
      - {series: 'locklab_critical_section_overlaps_total{job="locklab", instance="a:8080", lock="safe"}', values: '0x20'}
      - {series: 'locklab_lock_ttl_violations_total{job="locklab", instance="a:8080", lock="safe", stage="work"}', values: '0x20'}
      - {series: 'locklab_lock_hold_seconds_count{job="locklab", instance="a:8080", lock="safe"}', values: '0x20'}
      - {series: 'locklab_fencing_rejections_total{job="locklab", instance="a:8080", lock="safe"}', values: '0x20'}
    alert_rule_test:
      - {eval_time: 15s, alertname: Oversold}
      - {eval_time: 15s, alertname: LostUpdates}
      - {eval_time: 15s, alertname: MutualExclusionBroken}
      - {eval_time: 15s, alertname: TtlViolations}
      - {eval_time: 15s, alertname: FencingRejections}

  - name: a process is started again after the event
    interval: 1s
    input_series:
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="none", expected="oversells"}', values: '1x400'}
      - {series: 'process_start_time_seconds{job="locklab", instance="a:8080"}', values: '-100000x6 7x20'}
      - {series: 'up{job="locklab", instance="a:8080"}', values: '1x400'}
      - {series: 'locklab_units_oversold_total{job="locklab", instance="a:8080", lock="none"}', values: '0x4 7x1 0x20'}
      - {series: 'locklab_lost_updates_total{job="locklab", instance="a:8080", lock="none"}', values: '0x4 7x1 0x20'}
      - {series: 'locklab_critical_section_overlaps_total{job="locklab", instance="a:8080", lock="none"}', values: '0x4 7x1 0x20'}
    alert_rule_test:
      - eval_time: 15s
        alertname: UnsafeStrategyOversold
        exp_alerts:
          - exp_labels: {severity: info, job: locklab, instance: 'a:8080', lock: none}
            exp_annotations:
              summary: 'none oversold, as expected'
              description: 'lock=none oversold by about 7 on a:8080 in the last 5 minutes. This strategy is deliberately unsafe.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#unsafestrategyoversold'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=none'
      - {eval_time: 15s, alertname: Oversold}
    promql_expr_test:
      - eval_time: 15s
        expr: 'instance_lock:locklab_units_oversold:increase5m'
        exp_samples:
          - {labels: 'instance_lock:locklab_units_oversold:increase5m{job="locklab", instance="a:8080", lock="none"}', value: 7}
      - eval_time: 15s
        expr: 'instance_lock:locklab_lost_updates:increase5m'
        exp_samples:
          - {labels: 'instance_lock:locklab_lost_updates:increase5m{job="locklab", instance="a:8080", lock="none"}', value: 7}
      - eval_time: 15s
        expr: 'instance_lock:locklab_critical_section_overlaps:increase5m'
        exp_samples:
          - {labels: 'instance_lock:locklab_critical_section_overlaps:increase5m{job="locklab", instance="a:8080", lock="none"}', value: 7}

  - name: two are let in at once
    interval: 1s
    input_series:
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="safe", expected="exact_within_ttl"}', values: '1x700'}
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="fenced", expected="exact_always"}', values: '1x700'}
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="layered", expected="exact_in_layers"}', values: '1x700'}
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="mysql-lock", expected="exact_while_connected"}', values: '1x700'}
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="none", expected="oversells"}', values: '1x700'}
      - {series: 'process_start_time_seconds{job="locklab", instance="a:8080"}', values: '-100000x400'}
      - {series: 'up{job="locklab", instance="a:8080"}', values: '1x400'}
      - {series: 'locklab_critical_section_overlaps_total{job="locklab", instance="a:8080", lock="safe"}', values: '0x9 3x700'}
      - {series: 'locklab_critical_section_overlaps_total{job="locklab", instance="a:8080", lock="fenced"}', values: '0x9 1x700'}
      - {series: 'locklab_critical_section_overlaps_total{job="locklab", instance="a:8080", lock="none"}', values: '0x9 9x700'}
      - {series: 'locklab_critical_section_overlaps_total{job="locklab", instance="a:8080", lock="layered"}', values: '0x9 1x700'}
      - {series: 'locklab_critical_section_overlaps_total{job="locklab", instance="a:8080", lock="mysql-lock"}', values: '0x9 3x700'}
      - {series: 'locklab_critical_section_overlaps_total{job="locklab", instance="a:8080", lock="watchdog"}', values: '0x700'}
    alert_rule_test:
      - {eval_time: 9s, alertname: MutualExclusionBroken}
      - eval_time: 10s
        alertname: MutualExclusionBroken
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: safe}
            exp_annotations:
              summary: 'Critical sections overlapped under safe'
              description: 'Critical sections overlapped under lock=safe on a:8080 (about 3 in the last 5 minutes). Only the lock protects the stock, so two requests can sell the same unit.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#mutualexclusionbroken'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: mysql-lock}
            exp_annotations:
              summary: 'Critical sections overlapped under mysql-lock'
              description: 'Critical sections overlapped under lock=mysql-lock on a:8080 (about 3 in the last 5 minutes). Only the lock protects the stock, so two requests can sell the same unit.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#mutualexclusionbroken'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=mysql-lock'
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', lock: fenced}
            exp_annotations:
              summary: 'Critical sections overlapped under fenced, whose data store checks writes'
              description: 'Critical sections overlapped under lock=fenced on a:8080 (about 1 in the last 5 minutes). The stock is correct unless Oversold or LostUpdates fires too.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#mutualexclusionbroken'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=fenced'
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', lock: layered}
            exp_annotations:
              summary: 'Critical sections overlapped under layered, whose data store checks writes'
              description: 'Critical sections overlapped under lock=layered on a:8080 (about 1 in the last 5 minutes). The stock is correct unless Oversold or LostUpdates fires too.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#mutualexclusionbroken'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=layered'
      - eval_time: 500s
        alertname: MutualExclusionBroken
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: safe}
            exp_annotations:
              summary: 'Critical sections overlapped under safe'
              description: 'Critical sections overlapped under lock=safe on a:8080 (about 3 in the last 5 minutes). Only the lock protects the stock, so two requests can sell the same unit.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#mutualexclusionbroken'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: mysql-lock}
            exp_annotations:
              summary: 'Critical sections overlapped under mysql-lock'
              description: 'Critical sections overlapped under lock=mysql-lock on a:8080 (about 3 in the last 5 minutes). Only the lock protects the stock, so two requests can sell the same unit.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#mutualexclusionbroken'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=mysql-lock'
      - {eval_time: 615s, alertname: MutualExclusionBroken}

  - name: updates are lost
    interval: 1s
    input_series:
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="safe", expected="exact_within_ttl"}', values: '1x700'}
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="none", expected="oversells"}', values: '1x700'}
      - {series: 'process_start_time_seconds{job="locklab", instance="a:8080"}', values: '-100000x400'}
      - {series: 'up{job="locklab", instance="a:8080"}', values: '1x400'}
      - {series: 'locklab_lost_updates_total{job="locklab", instance="a:8080", lock="safe"}', values: '0x9 4x700'}
      - {series: 'locklab_lost_updates_total{job="locklab", instance="a:8080", lock="none"}', values: '0x9 9x700'}
      - {series: 'locklab_lost_updates_total{job="locklab", instance="a:8080", lock="fenced"}', values: '0x700'}
    alert_rule_test:
      - {eval_time: 9s, alertname: LostUpdates}
      - eval_time: 10s
        alertname: LostUpdates
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: safe}
            exp_annotations:
              summary: 'safe lost updates'
              description: 'Writes under lock=safe on a:8080 overwrote other sales, and returned sold units to stock (about 4 in the last 5 minutes).'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#lostupdates'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - eval_time: 500s
        alertname: LostUpdates
        exp_alerts:
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: safe}
            exp_annotations:
              summary: 'safe lost updates'
              description: 'Writes under lock=safe on a:8080 overwrote other sales, and returned sold units to stock (about 4 in the last 5 minutes).'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#lostupdates'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - {eval_time: 615s, alertname: LostUpdates}

  - name: 'leases outlive their ttl: one'
    interval: 1s
    input_series:
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="safe", expected="exact_within_ttl"}', values: '1x400'}
      - {series: 'locklab_lock_ttl_violations_total{job="locklab", instance="a:8080", lock="safe", stage="work"}', values: '0x9 1x400'}
      - {series: 'locklab_lock_ttl_violations_total{job="locklab", instance="a:8080", lock="safe", stage="write"}', values: '0x400'}
      - {series: 'locklab_lock_ttl_violations_total{job="locklab", instance="a:8080", lock="fenced", stage="work"}', values: '0x400'}
      - {series: 'locklab_lock_hold_seconds_count{job="locklab", instance="a:8080", lock="safe"}', values: '0x9 2x400'}
      - {series: 'locklab_lock_hold_seconds_count{job="locklab", instance="a:8080", lock="fenced"}', values: '0x9 2x400'}
    alert_rule_test:
      - {eval_time: 9s, alertname: TtlViolations}
      - eval_time: 10s
        alertname: TtlViolations
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', lock: safe}
            exp_annotations:
              summary: 'safe leases expired before their release'
              description: 'Leases of lock=safe on a:8080 expired before their release (about 1 in the last 5 minutes).'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#ttlviolations'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - eval_time: 200s
        alertname: TtlViolations
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', lock: safe}
            exp_annotations:
              summary: 'safe leases expired before their release'
              description: 'Leases of lock=safe on a:8080 expired before their release (about 1 in the last 5 minutes).'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#ttlviolations'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - {eval_time: 320s, alertname: TtlViolations}

  - name: 'leases outlive their ttl: eleven in a thousand, at two stages'
    interval: 1s
    input_series:
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="safe", expected="exact_within_ttl"}', values: '1x400'}
      - {series: 'locklab_lock_ttl_violations_total{job="locklab", instance="a:8080", lock="safe", stage="work"}', values: '0x9 6x200'}
      - {series: 'locklab_lock_ttl_violations_total{job="locklab", instance="a:8080", lock="safe", stage="release"}', values: '0x9 5x200'}
      - {series: 'locklab_lock_hold_seconds_count{job="locklab", instance="a:8080", lock="safe"}', values: '0x9 1000x200'}
    alert_rule_test:
      - eval_time: 10s
        alertname: TtlViolations
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', lock: safe}
            exp_annotations:
              summary: 'safe leases expired before their release'
              description: 'Leases of lock=safe on a:8080 expired before their release (about 11 in the last 5 minutes).'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#ttlviolations'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: safe}
            exp_annotations:
              summary: 'Many safe leases expire before their release'
              description: '1.1% of lock=safe leases on a:8080 expired before their release in the last 5 minutes.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#ttlviolations'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
      - eval_time: 200s
        alertname: TtlViolations
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', lock: safe}
            exp_annotations:
              summary: 'safe leases expired before their release'
              description: 'Leases of lock=safe on a:8080 expired before their release (about 11 in the last 5 minutes).'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#ttlviolations'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: safe}
            exp_annotations:
              summary: 'Many safe leases expire before their release'
              description: '1.1% of lock=safe leases on a:8080 expired before their release in the last 5 minutes.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#ttlviolations'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'

  - name: 'leases outlive their ttl: ten of a hundred, after many in time long ago'
    interval: 1s
    input_series:
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="safe", expected="exact_within_ttl"}', values: '1x410'}
      - {series: 'locklab_lock_ttl_violations_total{job="locklab", instance="a:8080", lock="safe", stage="work"}', values: '0x9 5x389 15x10'}
      - {series: 'locklab_lock_hold_seconds_count{job="locklab", instance="a:8080", lock="safe"}', values: '0x9 99999x389 100099x10'}
    alert_rule_test:
      - eval_time: 400s
        alertname: TtlViolations
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', lock: safe}
            exp_annotations:
              summary: 'safe leases expired before their release'
              description: 'Leases of lock=safe on a:8080 expired before their release (about 10 in the last 5 minutes).'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#ttlviolations'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: safe}
            exp_annotations:
              summary: 'Many safe leases expire before their release'
              description: '10% of lock=safe leases on a:8080 expired before their release in the last 5 minutes.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#ttlviolations'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'

  - name: 'leases outlive their ttl: nine of ten, nine in a thousand, or under a strategy that promises little'
    interval: 1s
    input_series:
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="safe", expected="exact_within_ttl"}', values: '1x400'}
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="watchdog", expected="exact_while_renewed"}', values: '1x400'}
      - {series: 'locklab_strategy_info{job="locklab", instance="a:8080", lock="naive", expected="oversells_or_sticks"}', values: '1x400'}
      - {series: 'locklab_lock_ttl_violations_total{job="locklab", instance="a:8080", lock="safe", stage="work"}', values: '0x9 9x20'}
      - {series: 'locklab_lock_hold_seconds_count{job="locklab", instance="a:8080", lock="safe"}', values: '0x9 10x20'}
      - {series: 'locklab_lock_ttl_violations_total{job="locklab", instance="a:8080", lock="watchdog", stage="work"}', values: '0x9 18x20'}
      - {series: 'locklab_lock_hold_seconds_count{job="locklab", instance="a:8080", lock="watchdog"}', values: '0x9 2000x20'}
      - {series: 'locklab_lock_ttl_violations_total{job="locklab", instance="a:8080", lock="naive", stage="work"}', values: '0x9 50x20'}
      - {series: 'locklab_lock_hold_seconds_count{job="locklab", instance="a:8080", lock="naive"}', values: '0x9 100x20'}
      - {series: 'locklab_lock_ttl_violations_total{job="locklab", instance="a:8080", lock="fenced", stage="write"}', values: '0x9 12x20'}
      - {series: 'locklab_lock_hold_seconds_count{job="locklab", instance="a:8080", lock="fenced"}', values: '0x30'}
    alert_rule_test:
      - eval_time: 10s
        alertname: TtlViolations
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', lock: safe}
            exp_annotations:
              summary: 'safe leases expired before their release'
              description: 'Leases of lock=safe on a:8080 expired before their release (about 9 in the last 5 minutes).'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#ttlviolations'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=safe'
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', lock: watchdog}
            exp_annotations:
              summary: 'watchdog leases expired before their release'
              description: 'Leases of lock=watchdog on a:8080 expired before their release (about 18 in the last 5 minutes).'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#ttlviolations'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=watchdog'
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', lock: naive}
            exp_annotations:
              summary: 'naive leases expired before their release'
              description: 'Leases of lock=naive on a:8080 expired before their release (about 50 in the last 5 minutes).'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#ttlviolations'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=naive'
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', lock: fenced}
            exp_annotations:
              summary: 'fenced leases expired before their release'
              description: 'Leases of lock=fenced on a:8080 expired before their release (about 12 in the last 5 minutes).'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#ttlviolations'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=fenced'

  - name: late holders are refused
    interval: 1s
    input_series:
      - {series: 'locklab_fencing_rejections_total{job="locklab", instance="a:8080", lock="fenced"}', values: '0x9 1x400'}
      - {series: 'locklab_fencing_rejections_total{job="locklab", instance="a:8080", lock="queue"}', values: '1x400'}
    alert_rule_test:
      - {eval_time: 9s, alertname: FencingRejections}
      - eval_time: 10s
        alertname: FencingRejections
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', lock: fenced}
            exp_annotations:
              summary: 'The data store rejected stale fenced writes'
              description: 'The data store rejected stale writes under lock=fenced on a:8080 (about 1 in the last 5 minutes). Those writes changed nothing.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#fencingrejections'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=fenced'
      - eval_time: 200s
        alertname: FencingRejections
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', lock: fenced}
            exp_annotations:
              summary: 'The data store rejected stale fenced writes'
              description: 'The data store rejected stale writes under lock=fenced on a:8080 (about 1 in the last 5 minutes). Those writes changed nothing.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#fencingrejections'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=fenced'
      - {eval_time: 320s, alertname: FencingRejections}

  - name: a target label changes, so that old and new series overlap
    interval: 1s
    input_series:
      - {series: 'locklab_lock_ttl_violations_total{job="locklab", instance="a:8080", zone="old", lock="safe", stage="write"}', values: '0x5'}
      - {series: 'locklab_lock_ttl_violations_total{job="locklab", instance="a:8080", zone="new", lock="safe", stage="write"}', values: '_x5 0+5x10'}
      - {series: 'locklab_lock_hold_seconds_count{job="locklab", instance="a:8080", zone="old", lock="safe"}', values: '0+10x5'}
      - {series: 'locklab_lock_hold_seconds_count{job="locklab", instance="a:8080", zone="new", lock="safe"}', values: '_x5 50+10x10'}
    alert_rule_test: []
    promql_expr_test:
      - eval_time: 15s
        expr: 'count by (alertname, zone) (ALERTS{alertstate="firing", severity="critical"})'
        exp_samples:
          - {labels: '{alertname="TtlViolations", zone="new"}', value: 1}

  - name: a mistake is named for as long as its oversell, also if it came before the first scrape
    interval: 1s
    input_series:
      - {series: 'process_start_time_seconds{job="locklab", instance="a:8080"}', values: '-100000x700'}
      - {series: 'process_start_time_seconds{job="locklab", instance="b:8080"}', values: '_x10 9x700'}
      - {series: 'locklab_mistakes_total{job="locklab", instance="a:8080", lock="fenced", mistake="wrong-key"}', values: '0x9 7x700'}
      - {series: 'locklab_mistakes_total{job="locklab", instance="a:8080", lock="fenced", mistake="fail-open"}', values: '3x700'}
      - {series: 'locklab_mistakes_total{job="locklab", instance="b:8080", lock="fenced", mistake="fail-open"}', values: '_x10 3x700'}
    alert_rule_test:
      - {eval_time: 9s, alertname: LockMisused}
      - eval_time: 500s
        alertname: LockMisused
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', lock: fenced, mistake: wrong-key}
            exp_annotations:
              summary: 'Purchases ran under fenced with mistake=wrong-key'
              description: 'Purchases ran with lock=fenced and mistake=wrong-key on a:8080. Such purchases can misuse a working lock. The stock is correct unless an alert reports an oversell or a lost update.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#lockmisused'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=fenced'
          - exp_labels: {severity: warning, job: locklab, instance: 'b:8080', lock: fenced, mistake: fail-open}
            exp_annotations:
              summary: 'Purchases ran under fenced with mistake=fail-open'
              description: 'Purchases ran with lock=fenced and mistake=fail-open on b:8080. Such purchases can misuse a working lock. The stock is correct unless an alert reports an oversell or a lost update.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#lockmisused'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=fenced'
      - {eval_time: 615s, alertname: LockMisused}

  - name: no more than all leases expire, although some are still held
    interval: 1s
    input_series:
      - {series: 'process_start_time_seconds{job="locklab", instance="a:8080"}', values: '0x30'}
      - {series: 'locklab_lock_ttl_violations_total{job="locklab", instance="a:8080", lock="fenced", stage="work"}', values: '0x9 27x20'}
      - {series: 'locklab_lock_hold_seconds_count{job="locklab", instance="a:8080", lock="fenced"}', values: '0x9 26x20'}
    alert_rule_test:
      - eval_time: 20s
        alertname: TtlViolations
        exp_alerts:
          - exp_labels: {severity: warning, job: locklab, instance: 'a:8080', lock: fenced}
            exp_annotations:
              summary: 'fenced leases expired before their release'
              description: 'Leases of lock=fenced on a:8080 expired before their release (about 27 in the last 5 minutes).'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#ttlviolations'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=fenced'
          - exp_labels: {severity: critical, job: locklab, instance: 'a:8080', lock: fenced}
            exp_annotations:
              summary: 'Many fenced leases expire before their release'
              description: '100% of lock=fenced leases on a:8080 expired before their release in the last 5 minutes.'
              runbook_url: 'http://127.0.0.1:8080/docs/alerts.md#ttlviolations'
              dashboard: 'http://127.0.0.1:3000/d/locklab-overview?var-lock=fenced'
