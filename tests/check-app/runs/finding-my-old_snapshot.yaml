Checked:
  testbed: {versions: [MariaDB 10.11.14, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
  catalog: {tables: [accounts, admins, invoices, outbox, posts, retry_log, sessions, settings, tags, totals], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [[old_snapshot, old_snapshot], false]
    progress: {coverage: {run: [3, 5], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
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
        - &58 [&34 {id: &9 {actor: A, label: 1189659449, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &77 [&35 {id: &57 {actor: A, label: 3917009064, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &78 [&36 {id: &59 {actor: A, label: 2182682485, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&37 {id: &10 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&38 {id: &7 {actor: B, label: 1189659449, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &39 [{id: &8 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &23 [&12 {slot: A, request: POST /old_snapshot, status: 200, location: null, is_dropped: false, body: []}, &11 {slot: B, request: POST /old_snapshot, status: 200, location: null, is_dropped: false, body: []}]
        endings: &13 {A: &2 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798592242.7032728, length: 0.9301388263702393}
          changes: [{table: &14 {name: tags, columns: [{name: id, is_key: true, data_type: bigint, is_generated: false}, {name: name, is_key: false, data_type: varchar, is_generated: false}], quoted: "`locklab`.`tags`", is_view: false}, row: ["2", sql], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &15 [14672, 25332, 28028, 29380, 33619, 33721, 33937, 34575, 34767, 36139, 37271, 37333, 37555, 37809, 38635, 39715, 41087, 42173, 42325, 43433, 43611, 46237]
          delay_queues: []
          has_unread_keys: false
      - plan: &46 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &24 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["3"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["3"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &55 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &56
        - [&47 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&48 {id: &27 {actor: B, label: 3917009064, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&49 {id: &28 {actor: B, label: 2182682485, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&50 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&51 {id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &52 [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &53 [*11, *12]
        endings: *13
        logs: {}
        state:
          clock: {start: 1798592243.6806781, length: 1.4676637649536133}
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
          clock: {start: 1798592237.6908767, length: 0.8644201755523682}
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
            clock: {start: 1798592246.5872593, length: 0.5324716567993164}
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
            clock: {start: 1798592247.2027307, length: 0.4781980514526367}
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
            clock: {start: 1798592249.0014038, length: 1.7102243900299072}
            changes: [{table: *14, row: ["9", sql], count: 1}]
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
          - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["10"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *26
          events: *30
          trace: *31
          reached: 0
          exchanges: *32
          endings: *33
          logs: {}
          state:
            clock: {start: 1798592250.797599, length: 0.5884466171264648}
            changes: [{table: *14, row: ["10", sql], count: 1}]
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
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["11"], count: 1}}, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &40 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &41 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["11"], count: 1}}, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &42 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &43 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: &44 [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Answered: 5}, {Ended: B}]
          trace: &45
          - [*34, 1]
          - [*35, 2]
          - [*36, 3]
          - [*37, 4]
          - [*38, 0]
          - *39
          reached: 0
          exchanges: *23
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592251.485351, length: 0.9545528888702393}
            changes: [{table: *14, row: ["11", sql], count: 1}]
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
          - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["12"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["12"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592252.5091548, length: 2.805440664291382}
            changes: [{table: *14, row: ["12", sql], count: 1}]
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
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["13"], count: 1}}, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *40
          - *41
          - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["13"], count: 1}}, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *42
          - *43
          events: *44
          trace: *45
          reached: 0
          exchanges: *23
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592255.437398, length: 1.0624232292175293}
            changes: [{table: *14, row: ["13", sql], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *46
          fault: null
          steps:
          - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["14"], count: 1}}, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["14"], count: 1}}, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 0}, {Answered: 5}, {Ended: A}]
          trace:
          - [*47, 1]
          - [*48, 2]
          - [*49, 3]
          - [*50, 4]
          - [*51, 0]
          - *52
          reached: 0
          exchanges: *53
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592256.5550635, length: 0.9729995727539062}
            changes: [{table: *14, row: ["14", sql], count: 1}]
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
          - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["15"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["15"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592257.6548862, length: 1.6390905380249023}
            changes: [{table: *14, row: ["15", sql], count: 1}]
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
          - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["16"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["16"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592259.3857787, length: 1.419466257095337}
            changes: [{table: *14, row: ["16", sql], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *46
          fault: null
          steps:
          - *24
          - *25
          - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["17"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *26
          - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["17"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *54
          events: *55
          trace: *56
          reached: 0
          exchanges: *53
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592260.9104133, length: 1.0253078937530518}
            changes: [{table: *14, row: ["17", sql], count: 1}]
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
          - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["18"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["18"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592262.0071173, length: 1.4927952289581299}
            changes: [{table: *14, row: ["18", sql], count: 1}]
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
          - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["19"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["19"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592263.6112013, length: 1.0924925804138184}
            changes: [{table: *14, row: ["19", sql], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *46
          fault: null
          steps:
          - *24
          - *25
          - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["20"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *26
          - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["20"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *54
          events: *55
          trace: *56
          reached: 0
          exchanges: *53
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592264.8050928, length: 0.8668544292449951}
            changes: [{table: *14, row: ["20", sql], count: 1}]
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
          - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["21"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["21"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592265.789389, length: 1.1832811832427979}
            changes: [{table: *14, row: ["21", sql], count: 1}]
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
          - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["22"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["22"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592267.1183152, length: 0.9690148830413818}
            changes: [{table: *14, row: ["22", sql], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *46
          fault: null
          steps:
          - *24
          - *25
          - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["23"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *26
          - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["23"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *54
          events: *55
          trace: *56
          reached: 0
          exchanges: *53
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592268.2039735, length: 0.8922398090362549}
            changes: [{table: *14, row: ["23", sql], count: 1}]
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
          - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["24"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["24"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592269.171062, length: 0.8467257022857666}
            changes: [{table: *14, row: ["24", sql], count: 1}]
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
          - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["25"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["25"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592270.0998034, length: 1.1626317501068115}
            changes: [{table: *14, row: ["25", sql], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *46
          fault: null
          steps:
          - *24
          - *25
          - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["26"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *26
          - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["26"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *54
          events: *55
          trace: *56
          reached: 0
          exchanges: *53
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592271.3844535, length: 0.8366870880126953}
            changes: [{table: *14, row: ["26", sql], count: 1}]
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
          - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["27"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["27"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592272.2941236, length: 1.2018229961395264}
            changes: [{table: *14, row: ["27", sql], count: 1}]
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
          - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["28"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["28"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592273.5875127, length: 1.2403359413146973}
            changes: [{table: *14, row: ["28", sql], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *46
          fault: null
          steps:
          - *24
          - *25
          - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["29"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *26
          - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["29"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *54
          events: *55
          trace: *56
          reached: 0
          exchanges: *53
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592274.9627938, length: 1.0938365459442139}
            changes: [{table: *14, row: ["29", sql], count: 1}]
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
          - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["30"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["30"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592276.151071, length: 1.040358304977417}
            changes: [{table: *14, row: ["30", sql], count: 1}]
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
          - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["31"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["31"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592277.2754788, length: 1.3964881896972656}
            changes: [{table: *14, row: ["31", sql], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *46
          fault: null
          steps:
          - *24
          - *25
          - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["32"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *26
          - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["32"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *54
          events: *55
          trace: *56
          reached: 0
          exchanges: *53
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592278.787433, length: 2.1300292015075684}
            changes: [{table: *14, row: ["32", sql], count: 1}]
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
          - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["33"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["33"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592281.072726, length: 2.2231311798095703}
            changes: [{table: *14, row: ["33", sql], count: 1}]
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
          - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["34"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["34"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592283.5718493, length: 1.6166291236877441}
            changes: [{table: *14, row: ["34", sql], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *46
          fault: null
          steps:
          - *24
          - *25
          - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["35"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *26
          - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["35"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *54
          events: *55
          trace: *56
          reached: 0
          exchanges: *53
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592285.2732086, length: 1.2697358131408691}
            changes: [{table: *14, row: ["35", sql], count: 1}]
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
          - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["36"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["36"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592286.6728163, length: 1.6795399188995361}
            changes: [{table: *14, row: ["36", sql], count: 1}]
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
          - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["37"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["37"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592288.471519, length: 1.4332702159881592}
            changes: [{table: *14, row: ["37", sql], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *46
          fault: null
          steps:
          - *24
          - *25
          - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["38"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *26
          - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["38"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *54
          events: *55
          trace: *56
          reached: 0
          exchanges: *53
          endings: *13
          logs: {}
          state:
            clock: {start: 1798592290.0031831, length: 1.2611703872680664}
            changes: [{table: *14, row: ["38", sql], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &60 {order: [A, B], pauses: [*57], swaps_workers: false}
            fault: null
            steps:
            - *17
            - &61 {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &75 {Written: {matched: 0, changed: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &62 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &63 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["4"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            - &64 {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &76 {Rows: {columns: [max(id)], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &65 {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &66 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &67
            - *58
            - &85 [&79 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &89 [&80 {id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &90 [{id: *28, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *57, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *59, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: &92 {actor: A, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &68 [{slot: A, request: POST /old_snapshot, status: 500, location: null, is_dropped: false, body: []}, *11]
            endings: &69 {A: &81 {has_succeeded: false, exit: null, stdout: "", stderr: ""}, B: *2}
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 101, in old_snapshot\n    int(one(db, \"SELECT max(id) FROM tags WHERE name = 'sql' GROUP BY name\"))\nTypeError: int() argument must be a string, a bytes-like object or a real number, not 'NoneType'\n127.0.0.1 - - [30/Dec/2026 00:57:26] \"POST /old_snapshot HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798592245.2929447, length: 1.233980655670166}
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
          - plan: *60
            fault: null
            steps:
            - *17
            - *61
            - *62
            - *63
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["39"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            - *64
            - *65
            events: *66
            trace: *67
            reached: 1
            exchanges: *68
            endings: *69
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 101, in old_snapshot\n    int(one(db, \"SELECT max(id) FROM tags WHERE name = 'sql' GROUP BY name\"))\nTypeError: int() argument must be a string, a bytes-like object or a real number, not 'NoneType'\n127.0.0.1 - - [30/Dec/2026 00:58:13] \"POST /old_snapshot HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798592291.4582431, length: 2.4142959117889404}
              changes: [{table: *14, row: ["39", sql], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          - plan: *60
            fault: null
            steps:
            - *17
            - *61
            - *62
            - *63
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["41"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            - *64
            - *65
            events: *66
            trace: *67
            reached: 1
            exchanges: *68
            endings: *69
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 101, in old_snapshot\n    int(one(db, \"SELECT max(id) FROM tags WHERE name = 'sql' GROUP BY name\"))\nTypeError: int() argument must be a string, a bytes-like object or a real number, not 'NoneType'\n127.0.0.1 - - [30/Dec/2026 00:58:16] \"POST /old_snapshot HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798592294.047802, length: 2.383028984069824}
              changes: [{table: *14, row: ["41", sql], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          controls:
          - plan: &70 {order: [A], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - *17
            - *18
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["8"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            events: &71 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
            trace: &72 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *57, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *59, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
            reached: 0
            exchanges: &73 [*12]
            endings: &74 {A: *2}
            logs: {}
            state:
              clock: {start: 1798592247.7597568, length: 1.1459119319915771}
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
      - Reference:
          plan: *70
          fault: null
          steps:
          - *17
          - *18
          - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["45"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          events: *71
          trace: *72
          reached: 0
          exchanges: *73
          endings: *74
          logs: {}
          state:
            clock: {start: 1798592298.907659, length: 1.11273193359375}
            changes: [{table: *14, row: ["45", sql], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *70
          fault: null
          steps:
          - *17
          - *18
          - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["46"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          events: *71
          trace: *72
          reached: 0
          exchanges: *73
          endings: *74
          logs: {}
          state:
            clock: {start: 1798592300.2472553, length: 0.3599710464477539}
            changes: [{table: *14, row: ["46", sql], count: 1}]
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
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["43"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            - *62
            - &82 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *75, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &83 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *76, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &84 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *58
            - *77
            - *78
            - [*79, 4]
            - [*80, 5]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *28, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: &86 {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &87 [*12, {slot: B, request: POST /old_snapshot, status: 500, location: null, is_dropped: false, body: []}]
            endings: &88 {A: *2, B: *81}
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 101, in old_snapshot\n    int(one(db, \"SELECT max(id) FROM tags WHERE name = 'sql' GROUP BY name\"))\nTypeError: int() argument must be a string, a bytes-like object or a real number, not 'NoneType'\n127.0.0.1 - - [30/Dec/2026 00:58:18] \"POST /old_snapshot HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798592296.5685964, length: 2.2223076820373535}
              changes: [{table: *14, row: ["43", sql], count: 1}]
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
            plan: {order: [A, B], pauses: [*57, *27], swaps_workers: false}
            fault: null
            steps:
            - *17
            - *18
            - *62
            - *82
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["49"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            - *83
            - *84
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *58
            - *85
            - &91 [{id: *57, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *59, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *10, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *27, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *28, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *86, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *87
            endings: *88
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 101, in old_snapshot\n    int(one(db, \"SELECT max(id) FROM tags WHERE name = 'sql' GROUP BY name\"))\nTypeError: int() argument must be a string, a bytes-like object or a real number, not 'NoneType'\n127.0.0.1 - - [30/Dec/2026 00:58:23] \"POST /old_snapshot HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798592302.3935206, length: 1.569413423538208}
              changes: [{table: *14, row: ["49", sql], count: 1}]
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
            plan: {order: [A, B], pauses: [*57, *8], swaps_workers: false}
            fault: null
            steps:
            - *17
            - *61
            - *62
            - *63
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max(id)], first: ["53"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            - *64
            - *65
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Waited: 1}, {Answered: 5}, {Answered: 1}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *58
            - *85
            - *89
            - *90
            - *91
            - [{id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *59, position: 0, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *92, position: 0, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *68
            endings: *69
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 101, in old_snapshot\n    int(one(db, \"SELECT max(id) FROM tags WHERE name = 'sql' GROUP BY name\"))\nTypeError: int() argument must be a string, a bytes-like object or a real number, not 'NoneType'\n127.0.0.1 - - [30/Dec/2026 00:58:26] \"POST /old_snapshot HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798592305.5170932, length: 1.3350439071655273}
              changes: [{table: *14, row: ["53", sql], count: 1}]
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
    follow_ups:
    - - error
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces: [[*9, [&93 {file: server.py, line: 43, function: one, is_package: false}, &95 {file: server.py, line: 99, function: old_snapshot, is_package: false}, &94 {file: server.py, line: 207, function: do_POST, is_package: false}]], [*59, [*93, &96 {file: server.py, line: 101, function: old_snapshot, is_package: false}, *94]]]
          naming_table: [[1189659449, *95], [2182682485, *96]]
        fix: {Tried: [{ForUpdate: 2182682485}, {Verified: {schedules: 3, errors: []}}]}
  unchecked: []
  independent: []
  aborted: null
