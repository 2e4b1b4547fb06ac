Checked:
  testbed: {versions: [MariaDB 10.11.14, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [accounts, admins, invoices, outbox, posts, retry_log, sessions, settings, tags, totals]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {accounts: ["1:id"], admins: ["1:id"], invoices: ["2:buyer"], outbox: ["1:id"], posts: ["1:id"], retry_log: ["1:id"], sessions: ["1:id"], settings: ["1:name"], tags: ["1:id", "2:name"], totals: ["1:buyer"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [[old_snapshot, old_snapshot], false]
    progress: {coverage: {run: [3, 5], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &16 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &17 {slot: A, statement: &1 {Sql: [[SELECT id FROM tags WHERE name = 'sql', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [id], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: A, statement: &4 {Sql: [[INSERT INTO tags (name) VALUES ('sql') ON DUPLICATE KEY UPDATE id = id, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &6 {Sql: [[SELECT max(id) FROM tags WHERE name = 'sql' GROUP BY name, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["2"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["2"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &22
        - &35 [{id: &9 {actor: A, label: 1189659449, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &54 [{id: &34 {actor: A, label: 3917009064, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &55 [{id: &36 {actor: A, label: 2182682485, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &10 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &7 {actor: B, label: 1189659449, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &8 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &23 [&12 {slot: A, request: POST /old_snapshot, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &11 {slot: B, request: POST /old_snapshot, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &13 {A: &2 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798745251.9921129, length: 2.780388593673706}
          changes: [{table: &14 {name: tags, columns: [{name: id, is_key: true, data_type: bigint, is_generated: false}, {name: name, is_key: false, data_type: varchar, is_generated: false}], quoted: "`locklab`.`tags`", is_view: false}, row: ["2", sql], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &15 [14679, 20130, 27222, 29270, 35017, 35713, 36175, 36507, 37641, 37809, 39259, 39411, 40449, 41511, 41629, 42629, 42945, 43347, 43507, 43599, 45441, 46863]
          delay_queues: []
          has_unread_keys: false
      - plan: &70 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &24 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["3"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["3"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &71 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &72 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &73
        - [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &27 {actor: B, label: 3917009064, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &28 {actor: B, label: 2182682485, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &74 [*11, *12]
        endings: *13
        logs: {}
        state:
          clock: {start: 1798745255.0440338, length: 2.0257840156555176}
          changes: [{table: *14, row: ["3", sql], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *16
        fault: null
        steps:
        - *17
        - *18
        - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *19
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *20
        events: *21
        trace: *22
        reached: 0
        exchanges: *23
        endings: *13
        logs: {}
        state:
          clock: {start: 1798745245.8991349, length: 1.7197191715240479}
          changes: [{table: *14, row: ["1", sql], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: &29 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *24
          - *25
          - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["6"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *26
          events: &30 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
          trace: &31 [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *27, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *28, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
          reached: 0
          exchanges: &32 [*11]
          endings: &33 {B: *2}
          logs: {}
          state:
            clock: {start: 1798745259.1112363, length: 0.6114976406097412}
            changes: [{table: *14, row: ["6", sql], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *29
          fault: null
          steps:
          - *24
          - *25
          - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["7"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *26
          events: *30
          trace: *31
          reached: 0
          exchanges: *32
          endings: *33
          logs: {}
          state:
            clock: {start: 1798745259.9448051, length: 0.9480676651000977}
            changes: [{table: *14, row: ["7", sql], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *16
          fault: null
          steps:
          - *17
          - *18
          - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["9"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["9"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *13
          logs: {}
          state:
            clock: {start: 1798745262.8834407, length: 1.7100253105163574}
            changes: [{table: *14, row: ["9", sql], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &37 {order: [A, B], pauses: [*34], swaps_workers: false}
            fault: null
            steps:
            - *17
            - &38 {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &52 {Written: {matched: 0, changed: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &39 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &40 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["4"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            - &41 {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &53 {Rows: {columns: [max(id)], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &42 {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &43 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &44
            - *35
            - &62 [&56 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &66 [&57 {id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &67 [{id: *28, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *36, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: &69 {actor: A, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &45 [{slot: A, request: POST /old_snapshot, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, *11]
            endings: &46 {A: &58 {has_succeeded: false, exit: null, stdout: "", stderr: ""}, B: *2}
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 116, in old_snapshot\n    int(one(db, \"SELECT max(id) FROM tags WHERE name = 'sql' GROUP BY name\"))\nTypeError: int() argument must be a string, a bytes-like object or a real number, not 'NoneType'\n127.0.0.1 - - [31/Dec/2026 19:27:38] \"POST /old_snapshot HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745257.2183847, length: 1.7454323768615723}
              changes: [{table: *14, row: ["4", sql], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *37
            fault: null
            steps:
            - *17
            - *38
            - *39
            - *40
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["10"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            - *41
            - *42
            events: *43
            trace: *44
            reached: 1
            exchanges: *45
            endings: *46
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 116, in old_snapshot\n    int(one(db, \"SELECT max(id) FROM tags WHERE name = 'sql' GROUP BY name\"))\nTypeError: int() argument must be a string, a bytes-like object or a real number, not 'NoneType'\n127.0.0.1 - - [31/Dec/2026 19:27:46] \"POST /old_snapshot HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745264.8159282, length: 1.6530039310455322}
              changes: [{table: *14, row: ["10", sql], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          controls:
          - plan: &47 {order: [A], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - *17
            - *18
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["8"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            events: &48 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
            trace: &49 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *34, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *36, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
            reached: 0
            exchanges: &50 [*12]
            endings: &51 {A: *2}
            logs: {}
            state:
              clock: {start: 1798745261.0718443, length: 1.6691501140594482}
              changes: [{table: *14, row: ["8", sql], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          has_late_job: false
          count: 1
      - {Window: [[error, 1], {opener: *9, unaffected: []}]}
      - Reference:
          plan: *47
          fault: null
          steps:
          - *17
          - *18
          - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["14"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          events: *48
          trace: *49
          reached: 0
          exchanges: *50
          endings: *51
          logs: {}
          state:
            clock: {start: 1798745268.744586, length: 0.676713228225708}
            changes: [{table: *14, row: ["14", sql], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *47
          fault: null
          steps:
          - *17
          - *18
          - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["15"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          events: *48
          trace: *49
          reached: 0
          exchanges: *50
          endings: *51
          logs: {}
          state:
            clock: {start: 1798745269.6247134, length: 0.598412036895752}
            changes: [{table: *14, row: ["15", sql], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *17
            - *18
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["12"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            - *39
            - &59 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *52, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &60 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *53, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &61 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *35
            - *54
            - *55
            - [*56, 4]
            - [*57, 5]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *28, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: &63 {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &64 [*12, {slot: B, request: POST /old_snapshot, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
            endings: &65 {A: *2, B: *58}
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 116, in old_snapshot\n    int(one(db, \"SELECT max(id) FROM tags WHERE name = 'sql' GROUP BY name\"))\nTypeError: int() argument must be a string, a bytes-like object or a real number, not 'NoneType'\n127.0.0.1 - - [31/Dec/2026 19:27:48] \"POST /old_snapshot HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745266.63861, length: 1.9280259609222412}
              changes: [{table: *14, row: ["12", sql], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*34, *27], swaps_workers: false}
            fault: null
            steps:
            - *17
            - *18
            - *39
            - *59
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["18"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            - *60
            - *61
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *35
            - *62
            - &68 [{id: *34, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *36, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *10, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *27, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *28, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *63, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *64
            endings: *65
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 116, in old_snapshot\n    int(one(db, \"SELECT max(id) FROM tags WHERE name = 'sql' GROUP BY name\"))\nTypeError: int() argument must be a string, a bytes-like object or a real number, not 'NoneType'\n127.0.0.1 - - [31/Dec/2026 19:27:54] \"POST /old_snapshot HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745272.6236808, length: 1.9681978225708008}
              changes: [{table: *14, row: ["18", sql], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*34, *8], swaps_workers: false}
            fault: null
            steps:
            - *17
            - *38
            - *39
            - *40
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["22"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            - *41
            - *42
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Waited: 1}, {Answered: 5}, {Answered: 1}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *35
            - *62
            - *66
            - *67
            - *68
            - [{id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *36, position: 0, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *69, position: 0, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *45
            endings: *46
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 116, in old_snapshot\n    int(one(db, \"SELECT max(id) FROM tags WHERE name = 'sql' GROUP BY name\"))\nTypeError: int() argument must be a string, a bytes-like object or a real number, not 'NoneType'\n127.0.0.1 - - [31/Dec/2026 19:27:58] \"POST /old_snapshot HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745276.175976, length: 2.1248438358306885}
              changes: [{table: *14, row: ["22", sql], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Reference:
          plan: *70
          fault: null
          steps:
          - *24
          - *25
          - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["35"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *26
          - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["35"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *71
          events: *72
          trace: *73
          reached: 0
          exchanges: *74
          endings: *13
          logs: {}
          state:
            clock: {start: 1798745298.792036, length: 1.2433795928955078}
            changes: [{table: *14, row: ["35", sql], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
    follow_ups:
    - - error
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces: [[*9, [&75 {file: server.py, line: 44, function: one, is_package: false}, &77 {file: server.py, line: 114, function: old_snapshot, is_package: false}, &76 {file: server.py, line: 315, function: do_POST, is_package: false}]], [*36, [*75, &78 {file: server.py, line: 116, function: old_snapshot, is_package: false}, *76]]]
          naming_table: [[1189659449, *77], [2182682485, *78]]
        fix: {Tried: [{ForUpdate: 2182682485}, {Verified: {schedules: 3, errors: []}}]}
  unchecked: []
  independent: []
  aborted: null
