Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [counters, items, orders, quotas, tags]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {counters: ["1:id"], items: ["1:id"], orders: ["1:id"], quotas: ["1:id"], tags: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &24 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &25
        - &39 {slot: A, statement: &2 {Sql: [[INSERT INTO orders (n) VALUES (1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &3 {Sql: [[SELECT count(*) FROM orders, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: [count], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &9 {Sql: [[UPDATE items SET stock = 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &10 {Rows: {columns: [count], first: ["2"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: &11 {Sql: [[UPDATE items SET stock = 2 WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &26 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &27
        - &34 [{id: &15 {actor: A, label: 1768049474, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &35 [{id: &16 {actor: A, label: 501851298, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &17 {actor: A, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &12 {actor: B, label: 1768049474, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &13 {actor: B, label: 501851298, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &14 {actor: B, label: 3930722962, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &28 [&19 {slot: A, request: POST /total, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}, &18 {slot: B, request: POST /total, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}]
        endings: &20 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: 'null', stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798793442.4935238, length: 0.2750856876373291}
          changes:
          - &21
            table: &5
              name: items
              columns: [&6 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.items
              is_view: false
            row: ["1", "1", null]
            count: -1
          - &22
            table: *5
            row: ["1", "2", null]
            count: 1
          - {table: &7 {name: orders, columns: [*6, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["3", "1"], count: 1}
          - {table: *7, row: ["4", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &23 [15807, 21614, 21757, 28106, 32921, 33083, 33809, 36045, 38597, 39955, 40099, 41935, 42071, 43335, 43695, 45331, 45399, 45601, 46297, 46431, 46685, 46833]
          delay_queues: []
          has_unread_keys: false
      - plan: &29 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &30
        - &49 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &31 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &32
        - &47 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &48 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &33 [*18, *19]
        endings: *20
        logs: {}
        state:
          clock: {start: 1798793442.8751454, length: 0.3273918628692627}
          changes:
          - *21
          - *22
          - {table: *7, row: ["5", "1"], count: 1}
          - {table: *7, row: ["6", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      - plan: *24
        fault: null
        steps: *25
        events: *26
        trace: *27
        reached: 0
        exchanges: *28
        endings: *20
        logs: {}
        state:
          clock: {start: 1798793443.250559, length: 0.33132123947143555}
          changes:
          - *21
          - *22
          - {table: *7, row: ["7", "1"], count: 1}
          - {table: *7, row: ["8", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *29
          fault: null
          steps: *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *20
          logs: {}
          state:
            clock: {start: 1798793444.5378609, length: 0.5229136943817139}
            changes:
            - *21
            - *22
            - {table: *7, row: ["11", "1"], count: 1}
            - {table: *7, row: ["12", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: *28
          endings: *20
          logs: {}
          state:
            clock: {start: 1798793445.2486846, length: 0.3539316654205322}
            changes:
            - *21
            - *22
            - {table: *7, row: ["13", "1"], count: 1}
            - {table: *7, row: ["14", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &36 {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps: *25
            events: &37 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &38
            - *34
            - *35
            - [&43 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&44 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&45 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&46 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: *28
            endings: *20
            logs: {}
            state:
              clock: {start: 1798793443.8883452, length: 0.5514125823974609}
              changes: [{table: *7, row: ["10", "1"], count: 1}, {table: *7, row: ["9", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *36
            fault: null
            steps: *25
            events: *37
            trace: *38
            reached: 1
            exchanges: *28
            endings: *20
            logs: {}
            state:
              clock: {start: 1798793445.6574738, length: 0.4241509437561035}
              changes: [{table: *7, row: ["15", "1"], count: 1}, {table: *7, row: ["16", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *16, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - *39
            - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *40
            - *41
            - *42
            - {slot: A, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace:
            - *34
            - [*43, 2]
            - [*44, 3]
            - [*45, 4]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*46, 5]
            reached: 1
            exchanges: *28
            endings: *20
            logs: {}
            state:
              clock: {start: 1798793446.7036781, length: 0.3643670082092285}
              changes:
              - *21
              - *22
              - {table: *7, row: ["19", "1"], count: 1}
              - {table: *7, row: ["20", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*14], swaps_workers: false}
            fault: null
            steps: *30
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *47
            - *48
            - [&53 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&54 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&55 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&56 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: *33
            endings: *20
            logs: {}
            state:
              clock: {start: 1798793447.1607792, length: 0.3801381587982178}
              changes: [{table: *7, row: ["21", "1"], count: 1}, {table: *7, row: ["22", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - *49
            - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *50
            - *51
            - *52
            - {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *47
            - [*53, 2]
            - [*54, 3]
            - [*55, 4]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*56, 5]
            reached: 1
            exchanges: *33
            endings: *20
            logs: {}
            state:
              clock: {start: 1798793447.6679447, length: 0.33151912689208984}
              changes:
              - *21
              - *22
              - {table: *7, row: ["23", "1"], count: 1}
              - {table: *7, row: ["24", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: UPDATE items SET stock = 1 WHERE id = 1, sources: {was_tried: true, traces: [[*16, &57 [&58 {file: rows.py, line: 206, function: total, is_package: false}]], [*17, *57]], naming_table: [[501851298, *58], [3930722962, *58]]}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
