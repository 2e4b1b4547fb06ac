Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog:
    tables: [counters, events, jobs, lines, meta, orders, plans, seats, tags, users]
    indirect: [bump, one_seat]
    routines: [bump, one_seat]
    committing: [bump]
    compound: []
    triggered: [seats]
    deferred: {}
    cascading: []
    neighbours: {}
    is_mutable: false
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [1, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &28
        - &21 {slot: A, statement: &2 {Sql: [[UPDATE meta SET value = clock_timestamp() WHERE name = 'seen', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: &3 {Sql: [[SELECT value FROM meta WHERE name = 'views', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &6 {Rows: {columns: [value], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: &7 {Sql: [[UPDATE meta SET value = $1 WHERE name = 'views', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &8 {Rows: {columns: [value], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &9 {Sql: [[UPDATE meta SET value = $1 WHERE name = 'views', ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &29 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &30
        - &47 [&35 {id: &13 {actor: A, label: 3566248279, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &48 [&36 {id: &14 {actor: A, label: 1203889119, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&37 {id: &15 {actor: A, label: 3541808462, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&38 {id: &10 {actor: B, label: 3566248279, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &39 [{id: &11 {actor: B, label: 1203889119, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &40 [{id: &12 {actor: B, label: 3541808462, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &16 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798582699.811195, length: 1.1881308555603027}
          changes:
          - {table: &5 {name: meta, columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: value, is_key: false, data_type: "", is_generated: false}], quoted: public.meta, is_view: false}, row: [seen, "2026-12-29 22:18:20.932325+00"], count: 1}
          - &17 {table: *5, row: [seen, "0"], count: -1}
          - &18 {table: *5, row: [views, "0"], count: -1}
          - &19 {table: *5, row: [views, "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [18051, 20912, 25238, 28296, 33555, 34755, 34853, 35157, 35949, 36767, 37073, 37597, 38823, 39645, 39669, 41383, 42415, 42951, 43059, 43137, 44549, 46421]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &31
        - &24 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &32 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &33
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *16
        logs: {}
        state:
          clock: {start: 1798582701.0056388, length: 1.2648487091064453}
          changes:
          - {table: *5, row: [seen, "2026-12-29 22:18:22.031018+00"], count: 1}
          - *17
          - *18
          - *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *21
        - *22
        - *23
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
        trace: [[{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: {A: *4}
        logs: {}
        state:
          clock: {start: 1798582702.2793808, length: 1.1159653663635254}
          changes:
          - {table: *5, row: [seen, "2026-12-29 22:18:23.253112+00"], count: 1}
          - *17
          - *18
          - &27 {table: *5, row: [views, "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *24
        - *25
        - *26
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
        trace: [[{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: {B: *4}
        logs: {}
        state:
          clock: {start: 1798582703.4058506, length: 0.5849571228027344}
          changes:
          - {table: *5, row: [seen, "2026-12-29 22:18:23.875577+00"], count: 1}
          - *17
          - *18
          - *27
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *28
        events: *29
        trace: *30
        reached: 0
        exchanges: []
        endings: *16
        logs: {}
        state:
          clock: {start: 1798582704.0066118, length: 2.0036890506744385}
          changes:
          - {table: *5, row: [seen, "2026-12-29 22:18:25.869266+00"], count: 1}
          - *17
          - *18
          - *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *31
          events: *32
          trace: *33
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798582708.116697, length: 1.9947702884674072}
            changes:
            - {table: *5, row: [seen, "2026-12-29 22:18:29.934101+00"], count: 1}
            - *17
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *28
          events: *29
          trace: *30
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798582710.123838, length: 1.3051338195800781}
            changes:
            - {table: *5, row: [seen, "2026-12-29 22:18:31.36257+00"], count: 1}
            - *17
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *31
          events: *32
          trace: *33
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798582711.440084, length: 1.4425945281982422}
            changes:
            - {table: *5, row: [seen, "2026-12-29 22:18:32.696129+00"], count: 1}
            - *17
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *28
          events: *29
          trace: *30
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798582712.9194913, length: 1.1736233234405518}
            changes:
            - {table: *5, row: [seen, "2026-12-29 22:18:33.841818+00"], count: 1}
            - *17
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *28
          events: *29
          trace: *30
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798582714.1116383, length: 2.338108539581299}
            changes:
            - {table: *5, row: [seen, "2026-12-29 22:18:36.352577+00"], count: 1}
            - *17
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *24
          - *34
          - &41 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &42 {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace:
          - &43 [*35, 1]
          - &44 [*36, 2]
          - [*37, 3]
          - [*38, 0]
          - *39
          - *40
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798582716.4568243, length: 1.2217729091644287}
            changes:
            - {table: *5, row: [seen, "2026-12-29 22:18:37.432486+00"], count: 1}
            - *17
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *31
          events: *32
          trace: *33
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798582717.70376, length: 1.0799949169158936}
            changes:
            - {table: *5, row: [seen, "2026-12-29 22:18:38.719046+00"], count: 1}
            - *17
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &45 {order: [A, B], pauses: [*15]}
            fault: null
            steps:
            - *24
            - *34
            - *41
            - *42
            - *25
            - *26
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *43
            - *44
            - [&49 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - &50 [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &51 [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&52 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798582706.6434534, length: 1.4586312770843506}
              changes:
              - {table: *5, row: [seen, "2026-12-29 22:18:27.680503+00"], count: 1}
              - *17
              - *18
              - *27
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *45
            fault: null
            steps:
            - *21
            - *22
            - *23
            - *46
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *47
            - *48
            - [*49, 3]
            - *50
            - *51
            - [*52, 2]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798582718.7912126, length: 1.3039557933807373}
              changes:
              - {table: *5, row: [seen, "2026-12-29 22:18:39.651978+00"], count: 1}
              - *17
              - *18
              - *27
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: UPDATE meta SET value = 1 WHERE name = 'views'
        sources:
          was_tried: true
          traces: [[{actor: A, label: 1203889119, occurrence: 0}, [{file: kinds.py, line: 41, function: one, is_package: false}, &54 {file: kinds.py, line: 51, function: beside_a_time, is_package: false}, &53 {file: kinds.py, line: 252, function: null, is_package: false}]], [{actor: A, label: 3541808462, occurrence: 0}, [&55 {file: kinds.py, line: 52, function: beside_a_time, is_package: false}, *53]]]
          naming_table: [[1203889119, *54], [3541808462, *55]]
        fix: Untried
  unchecked: []
  aborted: null
