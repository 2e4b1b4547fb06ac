Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
  catalog: {tables: [accounts, admins, invoices, outbox, posts, retry_log, sessions, settings, tags, totals], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [[error_and_leftover, error_and_leftover], false]
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 16]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    evidence:
      serial:
      - plan: &22 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &23 {slot: A, statement: &8 {Sql: [['INSERT INTO totals VALUES ($1, 0)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: &2 {Sql: [[SELECT id FROM tags WHERE name = 'sql', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &6 {Rows: {columns: [id], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: &7 {Sql: [[INSERT INTO tags (name) VALUES ('sql'), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: &5 {Sql: [['INSERT INTO totals VALUES ($1, 0)', ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["2"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &29 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &30
        - &75 [&65 {id: &12 {actor: A, label: 195152103, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &76 [&66 {id: &13 {actor: A, label: 1189659449, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &92 [&67 {id: &74 {actor: A, label: 3171763663, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&68 {id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&69 {id: &9 {actor: B, label: 195152103, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &70 [{id: &10 {actor: B, label: 1189659449, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &71 [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &31 [&16 {slot: A, request: 'POST /error_and_leftover?buyer=1', status: 200, location: null, is_dropped: false, body: []}, &15 {slot: B, request: 'POST /error_and_leftover?buyer=2', status: 200, location: null, is_dropped: false, body: []}]
        endings: &17 {A: &3 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *3}
        logs: {A: "127.0.0.1 - - [30/Dec/2026 00:57:59] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:58:00] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
        state:
          clock: {start: 1798592279.5280974, length: 0.7046875953674316}
          changes:
          - {table: &18 {name: tags, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: name, is_key: false, data_type: "", is_generated: false}], quoted: public.tags, is_view: false}, row: ["2", sql], count: 1}
          - &19 {table: &4 {name: totals, columns: [{name: buyer, is_key: true, data_type: "", is_generated: false}, {name: total, is_key: false, data_type: "", is_generated: false}], quoted: public.totals, is_view: false}, row: ["1", "0"], count: 1}
          - &20 {table: *4, row: ["2", "0"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &21 [13269, 14104, 21240, 23786, 33053, 33337, 33597, 34509, 35777, 36741, 37537, 37821, 38295, 38955, 39663, 40217, 42301, 44721, 45093, 46161, 46633, 46743]
          delay_queues: []
          has_unread_keys: false
      - plan: &44 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &32 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["3"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &55 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace: &56
        - &97 [&45 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &98 [&46 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &103 [&47 {id: &36 {actor: B, label: 3171763663, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&48 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&49 {id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &50 [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &51 [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &52 [*15, *16]
        endings: *17
        logs: {A: "127.0.0.1 - - [30/Dec/2026 00:58:01] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:58:00] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
        state:
          clock: {start: 1798592280.31635, length: 1.0996651649475098}
          changes:
          - {table: *18, row: ["3", sql], count: 1}
          - *19
          - *20
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      - plan: *22
        fault: null
        steps:
        - *23
        - *24
        - *25
        - *26
        - *27
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *28
        events: *29
        trace: *30
        reached: 0
        exchanges: *31
        endings: *17
        logs: {A: "127.0.0.1 - - [30/Dec/2026 00:57:55] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:57:55] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
        state:
          clock: {start: 1798592274.8347077, length: 0.3709745407104492}
          changes:
          - {table: *18, row: ["1", sql], count: 1}
          - *19
          - *20
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: &37 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &38
          - *32
          - *33
          - *34
          - *35
          events: &39 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
          trace: &40 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *36, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
          reached: 0
          exchanges: &41 [*15]
          endings: &42 {B: *3}
          logs: {B: "127.0.0.1 - - [30/Dec/2026 00:58:02] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592282.5372024, length: 0.16644954681396484}
            changes: [{table: *18, row: ["6", sql], count: 1}, *20]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *37
          fault: null
          steps: *38
          events: *39
          trace: *40
          reached: 0
          exchanges: *41
          endings: *42
          logs: &43 {B: "127.0.0.1 - - [30/Dec/2026 00:58:03] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592282.7627666, length: 0.25391554832458496}
            changes: [{table: *18, row: ["7", sql], count: 1}, *20]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *37
          fault: null
          steps: *38
          events: *39
          trace: *40
          reached: 0
          exchanges: *41
          endings: *42
          logs: *43
          state:
            clock: {start: 1798592283.1127982, length: 0.3381612300872803}
            changes: [{table: *18, row: ["8", sql], count: 1}, *20]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *44
          fault: null
          steps:
          - &57 {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &58 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &59 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &60 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &61 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["9"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &62 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: &63 [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 0}, {Answered: 5}, {Answered: 6}, {Ended: A}]
          trace: &64
          - [*45, 1]
          - [*46, 2]
          - [*47, 3]
          - [*48, 4]
          - [*49, 0]
          - *50
          - *51
          reached: 0
          exchanges: *52
          endings: *17
          logs: {A: "127.0.0.1 - - [30/Dec/2026 00:58:03] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:58:03] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592283.5867965, length: 0.399383544921875}
            changes:
            - {table: *18, row: ["9", sql], count: 1}
            - *19
            - *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *44
          fault: null
          steps:
          - *32
          - *33
          - *34
          - *35
          - *53
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["10"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *54
          events: *55
          trace: *56
          reached: 0
          exchanges: *52
          endings: *17
          logs: {A: "127.0.0.1 - - [30/Dec/2026 00:58:05] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:58:04] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592284.0875158, length: 1.5059304237365723}
            changes:
            - {table: *18, row: ["10", sql], count: 1}
            - *19
            - *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *44
          fault: null
          steps:
          - *57
          - *58
          - *59
          - *60
          - *61
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["11"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *62
          events: *63
          trace: *64
          reached: 0
          exchanges: *52
          endings: *17
          logs: {A: "127.0.0.1 - - [30/Dec/2026 00:58:06] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:58:05] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592285.6762545, length: 0.3367757797241211}
            changes:
            - {table: *18, row: ["11", sql], count: 1}
            - *19
            - *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps:
          - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["12"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Answered: 5}, {Answered: 6}, {Ended: B}]
          trace:
          - [*65, 1]
          - [*66, 2]
          - [*67, 3]
          - [*68, 4]
          - [*69, 0]
          - *70
          - *71
          reached: 0
          exchanges: *31
          endings: *17
          logs: {A: "127.0.0.1 - - [30/Dec/2026 00:58:06] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:58:06] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592286.0749855, length: 0.4552302360534668}
            changes:
            - {table: *18, row: ["12", sql], count: 1}
            - *19
            - *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *37
          fault: null
          steps: *38
          events: *39
          trace: *40
          reached: 0
          exchanges: *41
          endings: *42
          logs: {B: "127.0.0.1 - - [30/Dec/2026 00:58:06] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592286.6188107, length: 0.23604798316955566}
            changes: [{table: *18, row: ["13", sql], count: 1}, *20]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *44
          fault: null
          steps:
          - *32
          - *33
          - *34
          - *35
          - *53
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["14"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *54
          events: *55
          trace: *56
          reached: 0
          exchanges: *52
          endings: *17
          logs: &72 {A: "127.0.0.1 - - [30/Dec/2026 00:58:07] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:58:07] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592286.9397018, length: 0.4205172061920166}
            changes:
            - {table: *18, row: ["14", sql], count: 1}
            - *19
            - *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps:
          - *23
          - *24
          - *25
          - *26
          - *27
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["15"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *17
          logs: *72
          state:
            clock: {start: 1798592287.4523475, length: 0.3668830394744873}
            changes:
            - {table: *18, row: ["15", sql], count: 1}
            - *19
            - *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *37
          fault: null
          steps: *38
          events: *39
          trace: *40
          reached: 0
          exchanges: *41
          endings: *42
          logs: {B: "127.0.0.1 - - [30/Dec/2026 00:58:08] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592287.8633957, length: 0.21744251251220703}
            changes: [{table: *18, row: ["16", sql], count: 1}, *20]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *44
          fault: null
          steps:
          - *32
          - *33
          - *34
          - *35
          - *53
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["17"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *54
          events: *55
          trace: *56
          reached: 0
          exchanges: *52
          endings: *17
          logs: {A: "127.0.0.1 - - [30/Dec/2026 00:58:08] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:58:08] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592288.1226702, length: 0.4588603973388672}
            changes:
            - {table: *18, row: ["17", sql], count: 1}
            - *19
            - *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps:
          - *23
          - *24
          - *25
          - *26
          - *27
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["18"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *17
          logs: {A: "127.0.0.1 - - [30/Dec/2026 00:58:08] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:58:09] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592288.6375086, length: 0.43909406661987305}
            changes:
            - {table: *18, row: ["18", sql], count: 1}
            - *19
            - *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *37
          fault: null
          steps: *38
          events: *39
          trace: *40
          reached: 0
          exchanges: *41
          endings: *42
          logs: {B: "127.0.0.1 - - [30/Dec/2026 00:58:09] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592289.1458402, length: 0.10099411010742188}
            changes: [{table: *18, row: ["19", sql], count: 1}, *20]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *44
          fault: null
          steps:
          - *32
          - *33
          - *34
          - *35
          - *53
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["20"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *54
          events: *55
          trace: *56
          reached: 0
          exchanges: *52
          endings: *17
          logs: {A: "127.0.0.1 - - [30/Dec/2026 00:58:09] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:58:09] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592289.3252594, length: 0.3463904857635498}
            changes:
            - {table: *18, row: ["20", sql], count: 1}
            - *19
            - *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps:
          - *23
          - *24
          - *25
          - *26
          - *27
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["21"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *17
          logs: {A: "127.0.0.1 - - [30/Dec/2026 00:58:09] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:58:10] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592289.7470112, length: 0.4085876941680908}
            changes:
            - {table: *18, row: ["21", sql], count: 1}
            - *19
            - *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *37
          fault: null
          steps: *38
          events: *39
          trace: *40
          reached: 0
          exchanges: *41
          endings: *42
          logs: {B: "127.0.0.1 - - [30/Dec/2026 00:58:10] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592290.2279203, length: 0.25287628173828125}
            changes: [{table: *18, row: ["22", sql], count: 1}, *20]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *44
          fault: null
          steps:
          - *32
          - *33
          - *34
          - *35
          - *53
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["23"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *54
          events: *55
          trace: *56
          reached: 0
          exchanges: *52
          endings: *17
          logs: {A: "127.0.0.1 - - [30/Dec/2026 00:58:10] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:58:10] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592290.542043, length: 0.27899813652038574}
            changes:
            - {table: *18, row: ["23", sql], count: 1}
            - *19
            - *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps:
          - *23
          - *24
          - *25
          - *26
          - *27
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["24"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *17
          logs: {A: "127.0.0.1 - - [30/Dec/2026 00:58:11] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:58:11] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592290.9183993, length: 0.4358527660369873}
            changes:
            - {table: *18, row: ["24", sql], count: 1}
            - *19
            - *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *37
          fault: null
          steps: *38
          events: *39
          trace: *40
          reached: 0
          exchanges: *41
          endings: *42
          logs: {B: "127.0.0.1 - - [30/Dec/2026 00:58:11] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592291.4848719, length: 0.31407999992370605}
            changes: [{table: *18, row: ["25", sql], count: 1}, *20]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *44
          fault: null
          steps:
          - *32
          - *33
          - *34
          - *35
          - *53
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["26"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *54
          events: *55
          trace: *56
          reached: 0
          exchanges: *52
          endings: *17
          logs: {A: "127.0.0.1 - - [30/Dec/2026 00:58:12] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:58:12] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592291.9435115, length: 0.7876772880554199}
            changes:
            - {table: *18, row: ["26", sql], count: 1}
            - *19
            - *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps:
          - *23
          - *24
          - *25
          - *26
          - *27
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["27"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *17
          logs: {A: "127.0.0.1 - - [30/Dec/2026 00:58:13] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:58:13] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592292.7971287, length: 0.5510785579681396}
            changes:
            - {table: *18, row: ["27", sql], count: 1}
            - *19
            - *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *37
          fault: null
          steps: *38
          events: *39
          trace: *40
          reached: 0
          exchanges: *41
          endings: *42
          logs: {B: "127.0.0.1 - - [30/Dec/2026 00:58:13] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592293.4253051, length: 0.3628699779510498}
            changes: [{table: *18, row: ["28", sql], count: 1}, *20]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *44
          fault: null
          steps:
          - *32
          - *33
          - *34
          - *35
          - *53
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["29"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *54
          events: *55
          trace: *56
          reached: 0
          exchanges: *52
          endings: *17
          logs: {A: "127.0.0.1 - - [30/Dec/2026 00:58:14] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:58:14] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592293.8846893, length: 0.6182281970977783}
            changes:
            - {table: *18, row: ["29", sql], count: 1}
            - *19
            - *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps:
          - *23
          - *24
          - *25
          - *26
          - *27
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["30"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *17
          logs: {A: "127.0.0.1 - - [30/Dec/2026 00:58:14] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:58:15] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592294.6349123, length: 0.6289584636688232}
            changes:
            - {table: *18, row: ["30", sql], count: 1}
            - *19
            - *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *37
          fault: null
          steps: *38
          events: *39
          trace: *40
          reached: 0
          exchanges: *41
          endings: *42
          logs: {B: "127.0.0.1 - - [30/Dec/2026 00:58:15] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592295.4473116, length: 0.3045673370361328}
            changes: [{table: *18, row: ["31", sql], count: 1}, *20]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *44
          fault: null
          steps:
          - *32
          - *33
          - *34
          - *35
          - *53
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["32"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *54
          events: *55
          trace: *56
          reached: 0
          exchanges: *52
          endings: *17
          logs: &73 {A: "127.0.0.1 - - [30/Dec/2026 00:58:16] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:58:16] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592295.8103368, length: 0.5174458026885986}
            changes:
            - {table: *18, row: ["32", sql], count: 1}
            - *19
            - *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps:
          - *23
          - *24
          - *25
          - *26
          - *27
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["33"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *17
          logs: *73
          state:
            clock: {start: 1798592296.3759592, length: 0.44427919387817383}
            changes:
            - {table: *18, row: ["33", sql], count: 1}
            - *19
            - *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *37
          fault: null
          steps: *38
          events: *39
          trace: *40
          reached: 0
          exchanges: *41
          endings: *42
          logs: {B: "127.0.0.1 - - [30/Dec/2026 00:58:17] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592296.8988235, length: 0.2530663013458252}
            changes: [{table: *18, row: ["34", sql], count: 1}, *20]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *44
          fault: null
          steps:
          - *32
          - *33
          - *34
          - *35
          - *53
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["35"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *54
          events: *55
          trace: *56
          reached: 0
          exchanges: *52
          endings: *17
          logs: {A: "127.0.0.1 - - [30/Dec/2026 00:58:17] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:58:17] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592297.2750363, length: 0.3532841205596924}
            changes:
            - {table: *18, row: ["35", sql], count: 1}
            - *19
            - *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps:
          - *23
          - *24
          - *25
          - *26
          - *27
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["36"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *17
          logs: {A: "127.0.0.1 - - [30/Dec/2026 00:58:17] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:58:18] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592297.711476, length: 0.47083497047424316}
            changes:
            - {table: *18, row: ["36", sql], count: 1}
            - *19
            - *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &77 {order: [A, B], pauses: [*74], swaps_workers: false}
            fault: null
            steps: &78
            - *23
            - *24
            - {slot: A, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &91 {Error: {message: duplicate key value violates unique constraint "tags_name_key", conflict: Constraint}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *27
            - &90 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &109 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &79 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
            trace: &80
            - *75
            - *76
            - [&93 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&94 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&95 {id: *36, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&110 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *74, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: &107 {actor: A, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &81 [&108 {slot: A, request: 'POST /error_and_leftover?buyer=1', status: 500, location: null, is_dropped: false, body: []}, *15]
            endings: &82 {A: &96 {has_succeeded: false, exit: null, stdout: "", stderr: ""}, B: *3}
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 119, in error_and_leftover\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 107, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [30/Dec/2026 00:58:02] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 500 -\n"
              B: "127.0.0.1 - - [30/Dec/2026 00:58:02] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"
            state:
              clock: {start: 1798592281.6294315, length: 0.8598737716674805}
              changes:
              - {table: *18, row: ["4", sql], count: 1}
              - *19
              - *20
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *77
            fault: null
            steps: *78
            events: *79
            trace: *80
            reached: 1
            exchanges: *81
            endings: *82
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 119, in error_and_leftover\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 107, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [30/Dec/2026 00:58:18] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 500 -\n"
              B: "127.0.0.1 - - [30/Dec/2026 00:58:18] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"
            state:
              clock: {start: 1798592298.262852, length: 0.6947388648986816}
              changes:
              - {table: *18, row: ["37", sql], count: 1}
              - *19
              - *20
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          - plan: *77
            fault: null
            steps: *78
            events: *79
            trace: *80
            reached: 1
            exchanges: *81
            endings: *82
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 119, in error_and_leftover\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 107, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [30/Dec/2026 00:58:19] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 500 -\n"
              B: "127.0.0.1 - - [30/Dec/2026 00:58:19] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"
            state:
              clock: {start: 1798592299.0067084, length: 0.8602778911590576}
              changes:
              - {table: *18, row: ["39", sql], count: 1}
              - *19
              - *20
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: &83 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps: &84
          - *23
          - *24
          - *25
          - *26
          events: &85 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
          trace: &86 [[{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *74, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
          reached: 0
          exchanges: &87 [*16]
          endings: &88 {A: *3}
          logs: &89 {A: "127.0.0.1 - - [30/Dec/2026 00:58:21] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798592300.975666, length: 0.13349390029907227}
            changes: [{table: *18, row: ["43", sql], count: 1}, *19]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *83
          fault: null
          steps: *84
          events: *85
          trace: *86
          reached: 0
          exchanges: *87
          endings: *88
          logs: *89
          state:
            clock: {start: 1798592301.1645195, length: 0.1353168487548828}
            changes: [{table: *18, row: ["44", sql], count: 1}, *19]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *23
            - *24
            - *25
            - *26
            - *27
            - *90
            - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *91, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Ended: B}]
            trace:
            - *75
            - *76
            - *92
            - [*93, 4]
            - [*94, 5]
            - [*95, 6]
            - [&111 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: &99 {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: [*16, &100 {slot: B, request: 'POST /error_and_leftover?buyer=2', status: 500, location: null, is_dropped: false, body: []}]
            endings: &101 {A: *3, B: *96}
            logs:
              A: "127.0.0.1 - - [30/Dec/2026 00:58:20] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n"
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 119, in error_and_leftover\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 107, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [30/Dec/2026 00:58:20] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798592300.006394, length: 0.912498950958252}
              changes:
              - {table: *18, row: ["41", sql], count: 1}
              - *19
              - *20
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*36], swaps_workers: false}
            fault: null
            steps:
            - *32
            - *33
            - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *91, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *53
            - &102 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &112 {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *54
            - {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 2}, {Answered: 7}, {Ended: B}]
            trace:
            - *97
            - *98
            - [&104 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&105 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&106 {id: *74, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&113 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *36, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *99, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: [*100, *16]
            endings: *101
            logs:
              A: "127.0.0.1 - - [30/Dec/2026 00:58:21] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n"
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 119, in error_and_leftover\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 107, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [30/Dec/2026 00:58:21] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798592301.3558197, length: 0.43350863456726074}
              changes:
              - {table: *18, row: ["45", sql], count: 1}
              - *19
              - *20
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *32
            - *33
            - *34
            - *35
            - *53
            - *102
            - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *91, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Ended: A}]
            trace:
            - *97
            - *98
            - *103
            - [*104, 4]
            - [*105, 5]
            - [*106, 6]
            - [&114 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *107, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: [*15, *108]
            endings: *82
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 119, in error_and_leftover\n    find_or_create(db)\n  File \"/locklab/tests/check-app/findings/server.py\", line 107, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [30/Dec/2026 00:58:22] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 500 -\n"
              B: "127.0.0.1 - - [30/Dec/2026 00:58:22] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"
            state:
              clock: {start: 1798592301.8436909, length: 0.6135170459747314}
              changes:
              - {table: *18, row: ["47", sql], count: 1}
              - *19
              - *20
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - *23
            - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["49"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *27
            - *90
            - *109
            - *28
            - *26
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Ended: A}]
            trace:
            - *75
            - [*93, 2]
            - [*94, 3]
            - [*95, 4]
            - [*110, 5]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*111, 6]
            reached: 1
            exchanges: *31
            endings: *17
            logs: {A: "127.0.0.1 - - [30/Dec/2026 00:58:22] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:58:22] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
            state:
              clock: {start: 1798592302.539174, length: 0.34491515159606934}
              changes:
              - {table: *18, row: ["49", sql], count: 1}
              - *19
              - *20
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *32
            - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["50"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *53
            - *102
            - *112
            - *54
            - *35
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Ended: B}]
            trace:
            - *97
            - [*104, 2]
            - [*105, 3]
            - [*106, 4]
            - [*113, 5]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*114, 6]
            reached: 1
            exchanges: *52
            endings: *17
            logs: {A: "127.0.0.1 - - [30/Dec/2026 00:58:23] \"POST /error_and_leftover?buyer=1 HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [30/Dec/2026 00:58:23] \"POST /error_and_leftover?buyer=2 HTTP/1.1\" 200 -\n"}
            state:
              clock: {start: 1798592302.9560974, length: 0.5004844665527344}
              changes:
              - {table: *18, row: ["50", sql], count: 1}
              - *19
              - *20
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - leftover
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces: [[*12, [&116 {file: server.py, line: 118, function: error_and_leftover, is_package: false}, &115 {file: server.py, line: 207, function: do_POST, is_package: false}]], &119 [*74, [&117 {file: server.py, line: 107, function: find_or_create, is_package: false}, &118 {file: server.py, line: 119, function: error_and_leftover, is_package: false}, *115]]]
          naming_table: [[195152103, *116], &121 [3171763663, *117]]
        fix: Untried
    - - error
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces:
          - [*13, [{file: server.py, line: 43, function: one, is_package: false}, &120 {file: server.py, line: 106, function: find_or_create, is_package: false}, *118, *115]]
          - *119
          naming_table: [[1189659449, *120], *121]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
