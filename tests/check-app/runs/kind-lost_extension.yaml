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
        - {slot: A, statement: &1 {Sql: [['SELECT greatest(ends, now()) + interval ''30 days'' FROM plans WHERE id = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-28 22:18:00.736875+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["854489880736875"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-02-27 22:18:00.736875+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["857081880736875"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &12 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &13 [[&16 {id: &7 {actor: A, label: 3830615899, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&17 {id: &8 {actor: A, label: 1046957690, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&18 {id: &5 {actor: B, label: 3830615899, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &19 [{id: &6 {actor: B, label: 1046957690, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &9 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798582680.0236876, length: 2.5776195526123047}
          changes:
          - &10
            table: &4 {name: plans, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: ends, is_key: false, data_type: "", is_generated: false}, {name: data, is_key: false, data_type: "", is_generated: false}], quoted: public.plans, is_view: false}
            row: ["1", "2026-12-29 22:17:56.549807+00", "{\"credits\": 0}"]
            count: -1
          - table: *4
            row: ["1", "2027-02-27 22:18:00.736875+00", "{\"credits\": 0}"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &11 [18843, 22190, 22584, 24848, 33297, 33833, 34039, 38859, 40453, 41213, 41527, 41625, 41759, 41781, 42301, 43175, 44483, 44771, 45873, 46247, 46449, 46777]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-28 22:18:03.80804+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["854489883808040"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-02-27 22:18:03.80804+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["857081883808040"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &14 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &15 [[{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *9
        logs: {}
        state:
          clock: {start: 1798582682.6235716, length: 2.784592628479004}
          changes:
          - *10
          - table: *4
            row: ["1", "2027-02-27 22:18:03.80804+00", "{\"credits\": 0}"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-28 22:18:06.700969+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["854489886700969"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}]
        trace: [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: {A: *3}
        logs: {}
        state:
          clock: {start: 1798582685.4345243, length: 1.4445676803588867}
          changes:
          - *10
          - table: *4
            row: ["1", "2027-01-28 22:18:06.700969+00", "{\"credits\": 0}"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-28 22:18:07.796356+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["854489887796356"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}]
        trace: [[{id: *5, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: {B: *3}
        logs: {}
        state:
          clock: {start: 1798582686.8864186, length: 1.136979579925537}
          changes:
          - *10
          - table: *4
            row: ["1", "2027-01-28 22:18:07.796356+00", "{\"credits\": 0}"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-28 22:18:08.878511+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["854489888878511"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-02-27 22:18:08.878511+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["857081888878511"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *12
        trace: *13
        reached: 0
        exchanges: []
        endings: *9
        logs: {}
        state:
          clock: {start: 1798582688.038695, length: 2.2151172161102295}
          changes:
          - *10
          - table: *4
            row: ["1", "2027-02-27 22:18:08.878511+00", "{\"credits\": 0}"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-28 22:18:13.382512+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["854489893382512"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-02-27 22:18:13.382512+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["857081893382512"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *14
          trace: *15
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798582692.735373, length: 1.6999375820159912}
            changes:
            - *10
            - table: *4
              row: ["1", "2027-02-27 22:18:13.382512+00", "{\"credits\": 0}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-28 22:18:15.231202+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["854489895231202"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-02-27 22:18:15.231202+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["857081895231202"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *12
          trace: *13
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798582694.4506521, length: 1.816704273223877}
            changes:
            - *10
            - table: *4
              row: ["1", "2027-02-27 22:18:15.231202+00", "{\"credits\": 0}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-28 22:18:17.09083+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["854489897090830"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-02-27 22:18:17.09083+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["857081897090830"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *14
          trace: *15
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798582696.2762635, length: 2.11910080909729}
            changes:
            - *10
            - table: *4
              row: ["1", "2027-02-27 22:18:17.09083+00", "{\"credits\": 0}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-28 22:18:19.097533+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["854489899097533"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-02-27 22:18:19.097533+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["857081899097533"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *12
          trace: *13
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798582698.4109821, length: 1.140871524810791}
            changes:
            - *10
            - table: *4
              row: ["1", "2027-02-27 22:18:19.097533+00", "{\"credits\": 0}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-28 22:18:20.30144+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["854489900301440"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-02-27 22:18:20.30144+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["857081900301440"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *12
          trace: *13
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798582699.5653346, length: 3.164050817489624}
            changes:
            - *10
            - table: *4
              row: ["1", "2027-02-27 22:18:20.30144+00", "{\"credits\": 0}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-02-27 22:18:23.661074+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-28 22:18:23.661074+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["854489903661074"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["857081903661074"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 0}, {Answered: 3}, {Ended: B}]
          trace: [&20 [*16, 1], [*17, 2], [*18, 0], *19]
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798582702.7413058, length: 1.2782113552093506}
            changes:
            - *10
            - table: *4
              row: ["1", "2027-02-27 22:18:23.661074+00", "{\"credits\": 0}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-28 22:18:24.788067+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["854489904788067"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-02-27 22:18:24.788067+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["857081904788067"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *14
          trace: *15
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798582704.0298455, length: 1.0848565101623535}
            changes:
            - *10
            - table: *4
              row: ["1", "2027-02-27 22:18:24.788067+00", "{\"credits\": 0}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &21 {order: [A, B], pauses: [*8]}
            fault: null
            steps:
            - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-28 22:18:12.231285+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-28 22:18:12.22351+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["854489892223510"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["854489892231285"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &22 [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &23 [*20, [{id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 0], [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: *9
            logs: {}
            state:
              clock: {start: 1798582691.2273717, length: 1.4718003273010254}
              changes:
              - *10
              - table: *4
                row: ["1", "2027-01-28 22:18:12.22351+00", "{\"credits\": 0}"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *21
            fault: null
            steps:
            - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-28 22:18:25.948961+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-28 22:18:25.946253+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["854489905946253"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["854489905948961"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *22
            trace: *23
            reached: 1
            exchanges: []
            endings: *9
            logs: {}
            state:
              clock: {start: 1798582705.125379, length: 1.30580472946167}
              changes:
              - *10
              - table: *4
                row: ["1", "2027-01-28 22:18:25.946253+00", "{\"credits\": 0}"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: UPDATE plans SET ends = 854489880736875 WHERE id = 1
        sources:
          was_tried: true
          traces: [[{actor: A, label: 1046957690, occurrence: 0}, [&26 {file: kinds.py, line: 63, function: lost_extension, is_package: false}, &24 {file: kinds.py, line: 252, function: null, is_package: false}]], [{actor: A, label: 3830615899, occurrence: 0}, [{file: kinds.py, line: 41, function: one, is_package: false}, &25 {file: kinds.py, line: 62, function: lost_extension, is_package: false}, *24]]]
          naming_table: [[3830615899, *25], [1046957690, *26]]
        fix: Untried
  unchecked: []
  aborted: null
