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
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - &15 {slot: A, statement: &1 {Sql: [[SELECT data FROM plans WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &6 {Rows: {columns: [data], first: ["'{\"credits\": 0}'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &2 ["'{\"credits\": 1, \"updated\": 1798582695.43\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *2, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798582696.37\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &18 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &19 [[&30 {id: &10 {actor: A, label: 3083918921, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &11 {actor: A, label: 2644749436, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &8 {actor: B, label: 3083918921, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &9 {actor: B, label: 2644749436, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &12 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798582694.69985, length: 1.861670732498169}
          changes:
          - &13
            table: &5 {name: plans, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: ends, is_key: false, data_type: "", is_generated: false}, {name: data, is_key: false, data_type: "", is_generated: false}], quoted: public.plans, is_view: false}
            row: ["1", "2026-12-29 22:18:12.367193+00", "{\"credits\": 0}"]
            count: -1
          - table: *5
            row: ["1", "2026-12-29 22:18:12.367193+00", "{\"credits\": 2, \"updated\": 1798582696.3737152}"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &14 [12463, 21532, 26471, 28908, 32875, 34519, 34627, 34823, 36383, 36559, 37189, 39077, 39375, 40639, 42923, 43567, 45053, 45637, 45671, 46173, 46443, 46747]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &16 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &7 ["'{\"credits\": 1, \"updated\": 1798582697.46\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *7, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798582698.24\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &22 [[{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *12
        logs: {}
        state:
          clock: {start: 1798582696.5757773, length: 1.8554661273956299}
          changes:
          - *13
          - table: *5
            row: ["1", "2026-12-29 22:18:12.367193+00", "{\"credits\": 2, \"updated\": 1798582698.2424107}"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *15
        - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 1, \"updated\": 1798582699.10\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}]
        trace: [[{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: {A: *4}
        logs: {}
        state:
          clock: {start: 1798582698.4449298, length: 0.9357953071594238}
          changes:
          - *13
          - table: *5
            row: ["1", "2026-12-29 22:18:12.367193+00", "{\"credits\": 1, \"updated\": 1798582699.1046796}"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *16
        - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 1, \"updated\": 1798582699.96\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}]
        trace: [[{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: {B: *4}
        logs: {}
        state:
          clock: {start: 1798582699.3965209, length: 0.778578519821167}
          changes:
          - *13
          - table: *5
            row: ["1", "2026-12-29 22:18:12.367193+00", "{\"credits\": 1, \"updated\": 1798582699.9626086}"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - *15
        - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &17 ["'{\"credits\": 1, \"updated\": 1798582700.59\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *17, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798582701.15\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *18
        trace: *19
        reached: 0
        exchanges: []
        endings: *12
        logs: {}
        state:
          clock: {start: 1798582700.18714, length: 1.112630844116211}
          changes:
          - *13
          - table: *5
            row: ["1", "2026-12-29 22:18:12.367193+00", "{\"credits\": 2, \"updated\": 1798582701.1559312}"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *16
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &20 ["'{\"credits\": 1, \"updated\": 1798582704.02\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *20, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798582704.97\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *21
          trace: *22
          reached: 0
          exchanges: []
          endings: *12
          logs: {}
          state:
            clock: {start: 1798582703.270177, length: 1.7699427604675293}
            changes:
            - *13
            - table: *5
              row: ["1", "2026-12-29 22:18:12.367193+00", "{\"credits\": 2, \"updated\": 1798582704.9724145}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *15
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &23 ["'{\"credits\": 1, \"updated\": 1798582705.79\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *23, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798582707.06\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *18
          trace: *19
          reached: 0
          exchanges: []
          endings: *12
          logs: {}
          state:
            clock: {start: 1798582705.0470164, length: 2.2066688537597656}
            changes:
            - *13
            - table: *5
              row: ["1", "2026-12-29 22:18:12.367193+00", "{\"credits\": 2, \"updated\": 1798582707.0617635}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *16
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &24 ["'{\"credits\": 1, \"updated\": 1798582707.99\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *24, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798582708.60\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *21
          trace: *22
          reached: 0
          exchanges: []
          endings: *12
          logs: {}
          state:
            clock: {start: 1798582707.2733605, length: 1.6240708827972412}
            changes:
            - *13
            - table: *5
              row: ["1", "2026-12-29 22:18:12.367193+00", "{\"credits\": 2, \"updated\": 1798582708.6078796}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *15
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &25 ["'{\"credits\": 1, \"updated\": 1798582709.85\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *25, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798582709.99\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *18
          trace: *19
          reached: 0
          exchanges: []
          endings: *12
          logs: {}
          state:
            clock: {start: 1798582708.9152198, length: 1.1688430309295654}
            changes:
            - *13
            - table: *5
              row: ["1", "2026-12-29 22:18:12.367193+00", "{\"credits\": 2, \"updated\": 1798582709.9995508}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *15
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &26 ["'{\"credits\": 1, \"updated\": 1798582710.51\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *26, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798582712.34\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *18
          trace: *19
          reached: 0
          exchanges: []
          endings: *12
          logs: {}
          state:
            clock: {start: 1798582710.0907295, length: 2.31380033493042}
            changes:
            - *13
            - table: *5
              row: ["1", "2026-12-29 22:18:12.367193+00", "{\"credits\": 2, \"updated\": 1798582712.3447025}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *15
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &27 ["'{\"credits\": 1, \"updated\": 1798582713.01\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *27, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798582713.49\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *18
          trace: *19
          reached: 0
          exchanges: []
          endings: *12
          logs: {}
          state:
            clock: {start: 1798582712.417828, length: 1.163520097732544}
            changes:
            - *13
            - table: *5
              row: ["1", "2026-12-29 22:18:12.367193+00", "{\"credits\": 2, \"updated\": 1798582713.4924784}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *16
          - {slot: B, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, &28 ["'{\"credits\": 1, \"updated\": 1798582714.10\u2026'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [data], first: *28, count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 2, \"updated\": 1798582714.44\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *21
          trace: *22
          reached: 0
          exchanges: []
          endings: *12
          logs: {}
          state:
            clock: {start: 1798582713.5886471, length: 1.094614028930664}
            changes:
            - *13
            - table: *5
              row: ["1", "2026-12-29 22:18:12.367193+00", "{\"credits\": 2, \"updated\": 1798582714.4481754}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &31 {order: [A, B], pauses: [*11]}
            fault: null
            steps:
            - *16
            - &32 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: &29 {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 1, \"updated\": 1798582702.76\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *29, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &34 [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &35 [[*30, 1], [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 0], [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: *12
            logs: {}
            state:
              clock: {start: 1798582701.8103263, length: 1.4462995529174805}
              changes:
              - *13
              - table: *5
                row: ["1", "2026-12-29 22:18:12.367193+00", "{\"credits\": 1, \"updated\": 1798582702.7613697}"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *31
            fault: null
            steps:
            - *16
            - *32
            - {slot: A, statement: &33 {Sql: [[UPDATE plans SET data = $1 WHERE id = 1, ["'{\"credits\": 1, \"updated\": 1798582715.35\u2026'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *33, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *34
            trace: *35
            reached: 1
            exchanges: []
            endings: *12
            logs: {}
            state:
              clock: {start: 1798582714.6907394, length: 0.9284927845001221}
              changes:
              - *13
              - table: *5
                row: ["1", "2026-12-29 22:18:12.367193+00", "{\"credits\": 1, \"updated\": 1798582715.3560536}"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: "UPDATE plans SET data = '{\"credits\": 1, \"updated\": 1798582695.43\u2026' WHERE id = 1"
        sources:
          was_tried: true
          traces: [[{actor: A, label: 2644749436, occurrence: 0}, [&38 {file: kinds.py, line: 58, function: inside_json, is_package: false}, &36 {file: kinds.py, line: 252, function: null, is_package: false}]], [{actor: A, label: 3083918921, occurrence: 0}, [{file: kinds.py, line: 41, function: one, is_package: false}, &37 {file: kinds.py, line: 56, function: inside_json, is_package: false}, *36]]]
          naming_table: [[3083918921, *37], [2644749436, *38]]
        fix: Untried
  unchecked: []
  aborted: null
