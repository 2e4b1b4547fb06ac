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
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &25
        - &15 {slot: A, statement: &1 {Sql: [[SELECT value FROM meta WHERE name = 'state', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Rows: {columns: [value], first: ["'open'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &16 {slot: A, statement: &5 {Call: {name: email, text: 'email to ann@example.com: Receipt'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "250"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: A, statement: &6 {Sql: [[UPDATE meta SET value = 'sent' WHERE name = 'state', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &8 {Rows: {columns: [value], first: ["'sent'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &26 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &27 [&31 [{id: &10 {actor: A, label: 1203889119, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &32 [{id: &18 {actor: A, label: 290378409, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &19 {actor: A, label: 3541808462, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: &9 {actor: B, label: 1203889119, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &11 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798582648.9283788, length: 2.126457691192627}
          changes: &12 [{table: &3 {name: meta, columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: value, is_key: false, data_type: "", is_generated: false}], quoted: public.meta, is_view: false}, row: [state, open], count: -1}, {table: *3, row: [state, sent], count: 1}]
          calls: &13 [&33 {channel: Email, name: email, content: {to: ann@example.com, subject: Receipt, body: Thank you}, idempotency_key: null, response: [250, ""]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &14 [15990, 16063, 16681, 18921, 32851, 34603, 37947, 38159, 38497, 38831, 39413, 41413, 41923, 42037, 42917, 43421, 44925, 45293, 45863, 46583, 46621, 46787]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &28
        - &20 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: B, statement: *5, preamble: [], session: null, stage: Delivered, reply: {Value: "250"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &29 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: &30 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &23 {actor: B, label: 290378409, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &24 {actor: B, label: 3541808462, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *11
        logs: {}
        state:
          clock: {start: 1798582651.069421, length: 2.085562229156494}
          changes: *12
          calls: *13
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
        - *16
        - *17
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
        trace: [[{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: {A: *2}
        logs: {}
        state:
          clock: {start: 1798582653.1648333, length: 1.2903528213500977}
          changes: *12
          calls: *13
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *20
        - *21
        - *22
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
        trace: [[{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *23, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *24, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: {B: *2}
        logs: {}
        state:
          clock: {start: 1798582654.464449, length: 1.2846944332122803}
          changes: *12
          calls: *13
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *25
        events: *26
        trace: *27
        reached: 0
        exchanges: []
        endings: *11
        logs: {}
        state:
          clock: {start: 1798582655.7616801, length: 2.2259702682495117}
          changes: *12
          calls: *13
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
          steps: *28
          events: *29
          trace: *30
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798582661.5882046, length: 2.925999164581299}
            changes: *12
            calls: *13
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798582664.5440001, length: 2.467236042022705}
            changes: *12
            calls: *13
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *28
          events: *29
          trace: *30
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798582667.0426893, length: 3.1641054153442383}
            changes: *12
            calls: *13
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798582670.2384014, length: 1.5350792407989502}
            changes: *12
            calls: *13
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798582671.7916298, length: 3.129701852798462}
            changes: *12
            calls: *13
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798582674.941937, length: 1.557495355606079}
            changes: *12
            calls: *13
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *28
          events: *29
          trace: *30
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798582676.54959, length: 2.1594672203063965}
            changes: *12
            calls: *13
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &34 {order: [A, B], pauses: [*19]}
            fault: null
            steps: &35
            - *15
            - *16
            - *17
            - &39 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            - &40 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &36 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &37
            - *31
            - *32
            - [&41 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&42 {id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&43 {id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&44 {id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798582659.4145813, length: 2.1538071632385254}
              changes: *12
              calls: &38 [*33, *33]
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *34
            fault: null
            steps: *35
            events: *36
            trace: *37
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798582678.7240791, length: 1.391082525253296}
              changes: *12
              calls: *38
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*18]}
            fault: null
            steps:
            - *15
            - *16
            - *39
            - *21
            - *40
            - *17
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace:
            - *31
            - [*41, 2]
            - [*42, 3]
            - [*43, 4]
            - [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*44, 5]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798582680.1318336, length: 1.4336984157562256}
              changes: *12
              calls: *38
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: UPDATE meta SET value = 'sent' WHERE name = 'state'
        sources:
          was_tried: true
          traces: [[{actor: A, label: 290378409, occurrence: 0}, [{file: kinds.py, line: 127, function: double_mail, is_package: false}, &45 {file: kinds.py, line: 252, function: null, is_package: false}]], [{actor: A, label: 1203889119, occurrence: 0}, [{file: kinds.py, line: 41, function: one, is_package: false}, &46 {file: kinds.py, line: 125, function: double_mail, is_package: false}, *45]]]
          naming_table: [[1203889119, *46]]
        fix: Untried
  unchecked: []
  aborted: null
