Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [accounts, counters, orders, releases, seats, totals, turns]
    indirect: [one_seat]
    routines: [one_seat]
    committing: []
    compound: []
    notifying: []
    triggered: [seats]
    deferred: {seats: [public."One seat"]}
    unique: {accounts: ["1:id"], counters: ["1:id"], orders: ["1:id"], releases: ["1:id"], turns: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &13 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &14
        - &23 {slot: A, statement: &1 {Sql: [[SELECT stock FROM releases WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &4 {Sql: [[UPDATE releases SET stock = stock - 1 WHERE id = 1 AND stock > 0, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &6 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &16 [&26 [&20 {id: &8 {actor: A, label: 16658961, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &18 {actor: A, label: 955975735, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &7 {actor: B, label: 16658961, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: &17 {A: &10 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &9 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798744853.647048, length: 1.4458987712860107}
          changes: &11 [{table: &2 {name: releases, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}], quoted: public.releases, is_view: false}, row: ["1", "0"], count: 1}, {table: *2, row: ["1", "1"], count: -1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &12 [23271, 25957, 28703, 29843, 33407, 33759, 33885, 34029, 35447, 36003, 36429, 36439, 37795, 38867, 39237, 39751, 39791, 41855, 42229, 42783, 45463, 46781]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &19 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [[&36 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &21 {actor: B, label: 955975735, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: {A: *9, B: *10}
        logs: {}
        state:
          clock: {start: 1798744855.1227252, length: 0.8072538375854492}
          changes: *11
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: *13
        fault: null
        steps: *14
        events: *15
        trace: *16
        reached: 0
        exchanges: []
        endings: *17
        logs: {}
        state:
          clock: {start: 1798744851.8286762, length: 1.7881624698638916}
          changes: *11
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *13
          fault: null
          steps: *14
          events: *15
          trace: *16
          reached: 0
          exchanges: []
          endings: *17
          logs: {}
          state:
            clock: {start: 1798744857.648492, length: 1.8855280876159668}
            changes: *11
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &22 {order: [A, B], pauses: [*18], swaps_workers: false}
            fault: null
            steps:
            - *19
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &24 {slot: A, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &35 {Written: {matched: 0, changed: 0}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &25 {slot: B, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [[*20, 1], [&27 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 0], &28 [{id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 3], &29 [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: &30 {A: *10, B: *10}
            logs: {}
            state:
              clock: {start: 1798744855.9620728, length: 1.2607181072235107}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *22
            fault: null
            steps: &31
            - *23
            - &34 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            - *25
            events: &32 [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &33 [*26, [*27, 1], *28, *29]
            reached: 1
            exchanges: []
            endings: *30
            logs: {}
            state:
              clock: {start: 1798744859.599556, length: 2.1734073162078857}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          - plan: *22
            fault: null
            steps: *31
            events: *32
            trace: *33
            reached: 1
            exchanges: []
            endings: *30
            logs: {}
            state:
              clock: {start: 1798744861.8129523, length: 1.7833411693572998}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *8, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*21], swaps_workers: false}
            fault: null
            steps:
            - *23
            - *34
            - {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *35, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace: [[*36, 1], [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 0], [{id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: *30
            logs: {}
            state:
              clock: {start: 1798744863.6743417, length: 1.5188794136047363}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: UPDATE releases SET stock = stock - 1 WHERE id = 1 AND stock > 0, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
