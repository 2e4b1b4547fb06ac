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
      - plan: &14 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &15 {slot: A, statement: &1 {Sql: [['SELECT get_byte(data, length(data) - 1) % 48 FROM accounts WHERE id = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: ["?column?"], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE accounts SET data = '\x001101fc8b8459aecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &16 {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &6 {Rows: {columns: ["?column?"], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE accounts SET data = '\x001101317ebf59aecdda41ffffffff04084932' WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &17 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &18 [[&24 {id: &9 {actor: A, label: 2582934462, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&25 {id: &10 {actor: A, label: 2633688888, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&26 {id: &7 {actor: B, label: 2582934462, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &27 [{id: &8 {actor: B, label: 2633688888, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &11 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798744917.510057, length: 1.7707674503326416}
          changes:
          - &12
            table: &4
              name: accounts
              columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: plan, is_key: false, data_type: "", is_generated: false}, {name: data, is_key: false, data_type: "", is_generated: false}]
              quoted: public.accounts
              is_view: false
            row: ["1", free, "\\x00"]
            count: -1
          - table: *4
            row: ["1", free, "\\x001101317ebf59aecdda41ffffffff04084932"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &13 [19166, 19575, 27539, 28279, 33881, 34777, 34983, 35181, 35593, 35753, 36395, 37783, 38359, 40123, 40767, 41759, 43511, 45141, 45471, 46589, 46603, 46697]
          delay_queues: []
          has_unread_keys: false
      - plan: &19 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &20 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE accounts SET data = '\x0011019296f259aecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE accounts SET data = '\x001101077d2f5aaecdda41ffffffff04084932' WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &23 [&32 [&40 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&33 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&34 {id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 2], &35 [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *11
        logs: {}
        state:
          clock: {start: 1798744919.3064697, length: 1.8816969394683838}
          changes:
          - *12
          - table: *4
            row: ["1", free, "\\x001101077d2f5aaecdda41ffffffff04084932"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: *14
        fault: null
        steps:
        - *15
        - {slot: A, statement: {Sql: [[UPDATE accounts SET data = '\x001101766df658aecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *16
        - {slot: B, statement: {Sql: [[UPDATE accounts SET data = '\x001101babb3659aecdda41ffffffff04084932' WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *17
        trace: *18
        reached: 0
        exchanges: []
        endings: *11
        logs: {}
        state:
          clock: {start: 1798744915.1843054, length: 2.2720184326171875}
          changes:
          - *12
          - table: *4
            row: ["1", free, "\\x001101babb3659aecdda41ffffffff04084932"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *19
          fault: null
          steps:
          - *20
          - {slot: B, statement: {Sql: [[UPDATE accounts SET data = '\x001101c7100c5baecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          - {slot: A, statement: {Sql: [[UPDATE accounts SET data = '\x0011013d9c645baecdda41ffffffff04084932' WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *22
          trace: *23
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798744923.433463, length: 2.7299094200134277}
            changes:
            - *12
            - table: *4
              row: ["1", free, "\\x0011013d9c645baecdda41ffffffff04084932"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *14
          fault: null
          steps:
          - *15
          - {slot: A, statement: {Sql: [[UPDATE accounts SET data = '\x0011018603d55baecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *16
          - {slot: B, statement: {Sql: [[UPDATE accounts SET data = '\x0011011827305caecdda41ffffffff04084932' WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *17
          trace: *18
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798744926.2917185, length: 2.8577041625976562}
            changes:
            - *12
            - table: *4
              row: ["1", free, "\\x0011011827305caecdda41ffffffff04084932"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps:
          - *20
          - {slot: B, statement: {Sql: [[UPDATE accounts SET data = '\x001101e9d1745caecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          - {slot: A, statement: {Sql: [[UPDATE accounts SET data = '\x001101016db65caecdda41ffffffff04084932' WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *22
          trace: *23
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798744929.214609, length: 2.2401070594787598}
            changes:
            - *12
            - table: *4
              row: ["1", free, "\\x001101016db65caecdda41ffffffff04084932"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *14
          fault: null
          steps:
          - &28 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &29 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE accounts SET data = '\x001101fc8e0d5daecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE accounts SET data = '\x00110109de365daecdda41ffffffff04084932' WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: &30 [{Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 0}, {Answered: 3}, {Ended: B}]
          trace: &31 [&36 [*24, 1], [*25, 2], [*26, 0], *27]
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798744931.514087, length: 1.9245691299438477}
            changes:
            - *12
            - table: *4
              row: ["1", free, "\\x00110109de365daecdda41ffffffff04084932"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *14
          fault: null
          steps:
          - *15
          - {slot: A, statement: {Sql: [[UPDATE accounts SET data = '\x0011016422995daecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *16
          - {slot: B, statement: {Sql: [[UPDATE accounts SET data = '\x00110166853a5eaecdda41ffffffff04084932' WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *17
          trace: *18
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798744933.5008483, length: 4.1472344398498535}
            changes:
            - *12
            - table: *4
              row: ["1", free, "\\x00110166853a5eaecdda41ffffffff04084932"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *14
          fault: null
          steps:
          - *28
          - *29
          - {slot: A, statement: {Sql: [[UPDATE accounts SET data = '\x001101a242a55eaecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE accounts SET data = '\x001101be12ce5eaecdda41ffffffff04084932' WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *30
          trace: *31
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798744937.7141793, length: 2.184077024459839}
            changes:
            - *12
            - table: *4
              row: ["1", free, "\\x001101be12ce5eaecdda41ffffffff04084932"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps:
          - *20
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE accounts SET data = '\x00110134a0285faecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE accounts SET data = '\x0011011a88495faecdda41ffffffff04084932' WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Ended: A}]
          trace: [*32, [*33, 2], [*34, 1], *35]
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798744939.9628272, length: 1.9716992378234863}
            changes:
            - *12
            - table: *4
              row: ["1", free, "\\x0011011a88495faecdda41ffffffff04084932"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &37 {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *20
            - *29
            - {slot: A, statement: {Sql: [[UPDATE accounts SET data = '\x001101a180995aaecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE accounts SET data = '\x001101b401c55aaecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &38 [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &39 [*36, [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 0], [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798744921.6262038, length: 1.785452127456665}
              changes:
              - *12
              - table: *4
                row: ["1", free, "\\x001101a180995aaecdda41ffffffff04084931"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *37
            fault: null
            steps:
            - *20
            - *29
            - {slot: A, statement: {Sql: [[UPDATE accounts SET data = '\x001101be6ab65faecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE accounts SET data = '\x001101cadce75faecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *38
            trace: *39
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798744942.0247333, length: 2.472959280014038}
              changes:
              - *12
              - table: *4
                row: ["1", free, "\\x001101be6ab65faecdda41ffffffff04084931"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *9, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*8], swaps_workers: false}
            fault: null
            steps:
            - *15
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE accounts SET data = '\x00110112be5360aecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE accounts SET data = '\x0011010a687a60aecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace: [[*40, 1], [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 0], [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798744944.6055095, length: 1.902608871459961}
              changes:
              - *12
              - table: *4
                row: ["1", free, "\\x00110112be5360aecdda41ffffffff04084931"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: UPDATE accounts SET data = '\x001101fc8b8459aecdda41ffffffff04084931' WHERE id = 1, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
