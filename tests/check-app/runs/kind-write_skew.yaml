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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &23
        - &11 {slot: A, statement: &1 {Sql: [[SELECT sum(n) FROM counters, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [sum], first: ["0"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &12 {slot: A, statement: &39 {Sql: [[UPDATE counters SET n = n + 1 WHERE id = $1 RETURNING n, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &13 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [sum], first: ["1"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &25
        - &28 [&40 {id: &7 {actor: A, label: 3126390090, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&50 {id: &14 {actor: A, label: 3825555528, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &15 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &6 {actor: B, label: 3126390090, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: []
        endings: &26 {A: &9 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &8 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "limit reached\n"}}
        logs: {}
        state:
          clock: {start: 1798582199.9035358, length: 2.6583898067474365}
          changes: &16 [&29 {table: &2 {name: counters, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}, &30 {table: *2, row: ["1", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &10 [12340, 21540, 23628, 24984, 35135, 35951, 36631, 38587, 39239, 39583, 42183, 42479, 42555, 42735, 43345, 44487, 45443, 45571, 45657, 45871, 45933, 46719]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &64
        - &17 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: B, statement: &27 {Sql: [[UPDATE counters SET n = n + 1 WHERE id = $1 RETURNING n, ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &65 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &66
        - &55 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &20 {actor: B, label: 3825555528, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &21 {actor: B, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: {actor: A, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: []
        endings: &67 {A: *8, B: *9}
        logs: {}
        state:
          clock: {start: 1798582202.6050954, length: 2.086740732192993}
          changes: &22 [&31 {table: *2, row: ["2", "0"], count: -1}, &32 {table: *2, row: ["2", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *10
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps: &56
        - *11
        - *12
        - *13
        events: &57 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
        trace: &58 [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: &59 {A: *9}
        logs: {}
        state:
          clock: {start: 1798582204.7139297, length: 1.512568712234497}
          changes: *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *10
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps: &60
        - *17
        - *18
        - *19
        events: &61 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
        trace: &62 [[{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *20, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: &63 {B: *9}
        logs: {}
        state:
          clock: {start: 1798582206.2452948, length: 1.9806342124938965}
          changes: *22
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *10
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *23
        events: *24
        trace: *25
        reached: 0
        exchanges: []
        endings: *26
        logs: {}
        state:
          clock: {start: 1798582208.2420232, length: 3.287611484527588}
          changes: *16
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: []
          endings: *26
          logs: {}
          state:
            clock: {start: 1798582213.3031707, length: 2.7813494205474854}
            changes: *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *10
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &33 {order: [A, B], pauses: [*14]}
            fault: null
            steps: &34
            - *11
            - *12
            - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *27, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *13
            events: &35 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &36
            - *28
            - [&41 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &42 [&52 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &43 [&53 {id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&44 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - &45 [&54 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: &37 {A: *9, B: *9}
            logs: {}
            state:
              clock: {start: 1798582211.5652726, length: 1.727609395980835}
              changes: &38
              - *29
              - *30
              - *31
              - *32
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *33
            fault: null
            steps: *34
            events: *35
            trace: *36
            reached: 1
            exchanges: []
            endings: *37
            logs: {}
            state:
              clock: {start: 1798582216.1044803, length: 2.1473538875579834}
              changes: *38
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          - plan: *33
            fault: null
            steps:
            - *17
            - &46 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &47 {slot: A, statement: *39, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *18
            - *19
            - &48 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace:
            - &49 [*40, 1]
            - &51 [*41, 0]
            - *42
            - *43
            - [*44, 2]
            - *45
            reached: 1
            exchanges: []
            endings: *37
            logs: {}
            state:
              clock: {start: 1798582218.2804816, length: 2.8298113346099854}
              changes: *38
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
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*15]}
            fault: null
            steps:
            - *17
            - *46
            - *47
            - *48
            - *18
            - *19
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *49
            - [*50, 2]
            - *51
            - [*52, 4]
            - [*53, 5]
            - [*54, 3]
            reached: 1
            exchanges: []
            endings: *37
            logs: {}
            state:
              clock: {start: 1798582221.1329153, length: 2.9016103744506836}
              changes: *38
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*20]}
            fault: null
            steps:
            - *17
            - *18
            - *46
            - *47
            - *48
            - *19
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *55
            - [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *37
            logs: {}
            state:
              clock: {start: 1798582224.0809875, length: 2.122039556503296}
              changes: *38
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Reference:
          plan: {order: [A], pauses: []}
          fault: null
          steps: *56
          events: *57
          trace: *58
          reached: 0
          exchanges: []
          endings: *59
          logs: {}
          state:
            clock: {start: 1798582237.739388, length: 2.37624454498291}
            changes: *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *10
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B], pauses: []}
          fault: null
          steps: *60
          events: *61
          trace: *62
          reached: 0
          exchanges: []
          endings: *63
          logs: {}
          state:
            clock: {start: 1798582240.146064, length: 2.44144868850708}
            changes: *22
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *10
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *64
          events: *65
          trace: *66
          reached: 0
          exchanges: []
          endings: *67
          logs: {}
          state:
            clock: {start: 1798582242.6128426, length: 4.5811357498168945}
            changes: *22
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *10
            delay_queues: []
            has_unread_keys: false
    follow_ups:
    - - race
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces: [[{actor: A, label: 3126390090, occurrence: 0}, [&68 {file: kinds.py, line: 41, function: one, is_package: false}, &70 {file: kinds.py, line: 242, function: write_skew, is_package: false}, &69 {file: kinds.py, line: 252, function: null, is_package: false}]], [{actor: A, label: 3825555528, occurrence: 0}, [*68, &71 {file: kinds.py, line: 46, function: count, is_package: false}, {file: kinds.py, line: 244, function: write_skew, is_package: false}, *69]]]
          naming_table: [[3126390090, *70], [3825555528, *71]]
        fix: {Tried: [Serializable, {Verified: {schedules: 4, errors: [Serialization]}}]}
  unchecked: []
  aborted: null
