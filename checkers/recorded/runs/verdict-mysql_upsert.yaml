Checked:
  testbed: {versions: [MariaDB 10.11.14, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog:
    tables: [checkout_sessions, id_blocks, orders, products, releases, tags, tokens]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {checkout_sessions: ["1:id"], orders: ["1:id"], products: ["1:id"], releases: ["1:id"], tags: ["1:id", "2:name"], tokens: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &11 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &12
        - {slot: A, statement: &5 {Sql: [['INSERT INTO tags VALUES (DEFAULT, ''tea'', 1), (DEFAULT, ''milk'', 1) ON DUPLICATE KEY UPDATE uses = uses + 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 2, changed: 2}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &3 {Sql: [['INSERT INTO tags VALUES (DEFAULT, ''milk'', 1), (DEFAULT, ''tea'', 1) ON DUPLICATE KEY UPDATE uses = uses + 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &6 {Written: {matched: 4, changed: 4}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &13 [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: &14 [[{id: &8 {actor: A, label: 2684982654, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &7 {actor: B, label: 2684982654, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: &9 {A: &1 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *1}
        logs: {}
        state:
          clock: {start: 1798676316.2960024, length: 0.20125389099121094}
          changes:
          - table: &2
              name: tags
              columns: [{name: id, is_key: true, data_type: bigint, is_generated: false}, {name: name, is_key: false, data_type: varchar, is_generated: false}, {name: uses, is_key: false, data_type: int, is_generated: false}]
              quoted: "`locklab`.`tags`"
              is_view: false
            row: ["5", tea, "2"]
            count: 1
          - table: *2
            row: ["6", milk, "2"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &10 [13283, 17392, 20476, 23669, 32843, 33051, 33217, 34197, 35499, 36561, 36819, 36955, 37741, 39029, 43455, 43553, 43741, 44173, 44999, 45431, 46159, 46171]
          delay_queues: []
          has_unread_keys: false
      - plan: &15 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &16
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &17 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: &18 [[{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: *9
        logs: {}
        state:
          clock: {start: 1798676316.5658655, length: 0.24222421646118164}
          changes:
          - table: *2
            row: ["10", tea, "2"]
            count: 1
          - table: *2
            row: ["9", milk, "2"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *10
          delay_queues: []
          has_unread_keys: false
      - plan: *11
        fault: null
        steps: *12
        events: *13
        trace: *14
        reached: 0
        exchanges: []
        endings: *9
        logs: {}
        state:
          clock: {start: 1798676316.0809386, length: 0.11770915985107422}
          changes:
          - table: *2
            row: ["1", tea, "2"]
            count: 1
          - table: *2
            row: ["2", milk, "2"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *10
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *15
          fault: null
          steps: *16
          events: *17
          trace: *18
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798676317.0860908, length: 0.17416048049926758}
            changes:
            - table: *2
              row: ["17", milk, "2"]
              count: 1
            - table: *2
              row: ["18", tea, "2"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *10
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &19 {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps: &20
            - {slot: A, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &21 [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
            trace: &22 [[{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 0]]
            reached: 1
            exchanges: []
            endings: *9
            logs: {}
            state:
              clock: {start: 1798676316.8982778, length: 0.13211441040039062}
              changes:
              - table: *2
                row: ["13", milk, "2"]
                count: 1
              - table: *2
                row: ["14", tea, "2"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *19
            fault: null
            steps: *20
            events: *21
            trace: *22
            reached: 1
            exchanges: []
            endings: *9
            logs: {}
            state:
              clock: {start: 1798676317.323721, length: 0.10543441772460938}
              changes:
              - table: *2
                row: ["21", milk, "2"]
                count: 1
              - table: *2
                row: ["22", tea, "2"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[insert-order, 1, {window_end: null, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
