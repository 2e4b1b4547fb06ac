Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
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
  - operations: [[tag_409, tag_409], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &13 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &14 {slot: A, statement: &1 {Sql: [[SELECT id FROM tags WHERE name = 'new', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [id], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &15 {slot: A, statement: &4 {Sql: [[INSERT INTO tags (name) VALUES ('new'), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["2"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &16 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &17 [&29 [{id: &7 {actor: A, label: 1189659449, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &28 {actor: A, label: 3171763663, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &6 {actor: B, label: 1189659449, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &18 [&9 {slot: A, request: POST /add_tag/409, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}, &8 {slot: B, request: POST /add_tag/409, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
        endings: &10 {A: &2 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798676307.9879537, length: 0.1429309844970703}
          changes: [{table: &11 {name: tags, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: name, is_key: false, data_type: "", is_generated: false}, {name: uses, is_key: false, data_type: "", is_generated: false}], quoted: public.tags, is_view: false}, row: ["2", new, null], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &12 [16372, 18827, 29182, 29283, 32861, 33489, 35175, 36443, 37697, 37891, 38061, 38805, 39765, 40487, 40543, 41535, 42181, 42467, 43869, 45045, 45831, 46717]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &19 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["3"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [[{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &21 {actor: B, label: 3171763663, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [*8, *9]
        endings: *10
        logs: {}
        state:
          clock: {start: 1798676308.1610267, length: 0.16003847122192383}
          changes: [{table: *11, row: ["3", new, null], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: *13
        fault: null
        steps:
        - *14
        - *15
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *16
        trace: *17
        reached: 0
        exchanges: *18
        endings: *10
        logs: {}
        state:
          clock: {start: 1798676303.8248568, length: 0.14084863662719727}
          changes: [{table: *11, row: ["1", new, null], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: &22 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &23
          - *19
          - *20
          events: &24 [{Answered: 0}, {Answered: 1}, {Ended: B}]
          trace: &25 [[{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
          reached: 0
          exchanges: &26 [*8]
          endings: &27 {B: *2}
          logs: {}
          state:
            clock: {start: 1798676308.580838, length: 0.14859247207641602}
            changes: [{table: *11, row: ["6", new, null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *27
          logs: {}
          state:
            clock: {start: 1798676308.7550344, length: 0.10509347915649414}
            changes: [{table: *11, row: ["7", new, null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*28], swaps_workers: false}
            fault: null
            steps:
            - *14
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &37 {Error: {message: duplicate key value violates unique constraint "tags_name_key", conflict: Constraint}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &36 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*29, &38 [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *28, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: [{slot: A, request: POST /add_tag/409, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(new) already exists."}, *8]
            endings: {A: &39 {has_succeeded: false, exit: null, stdout: "", stderr: ""}, B: *2}
            logs: {}
            state:
              clock: {start: 1798676308.360284, length: 0.1832106113433838}
              changes: [{table: *11, row: ["4", new, null], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: &30 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps: &31
          - *14
          - *15
          events: &32 [{Answered: 0}, {Answered: 1}, {Ended: A}]
          trace: &33 [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *28, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
          reached: 0
          exchanges: &34 [*9]
          endings: &35 {A: *2}
          logs: {}
          state:
            clock: {start: 1798676309.1690705, length: 0.09026360511779785}
            changes: [{table: *11, row: ["10", new, null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *30
          fault: null
          steps: *31
          events: *32
          trace: *33
          reached: 0
          exchanges: *34
          endings: *35
          logs: {}
          state:
            clock: {start: 1798676309.2887893, length: 0.10832381248474121}
            changes: [{table: *11, row: ["11", new, null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*28, *21], swaps_workers: false}
            fault: null
            steps:
            - *14
            - *15
            - *36
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *37, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*29, *38, [{id: *28, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *21, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: [*9, {slot: B, request: POST /add_tag/409, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(new) already exists."}]
            endings: {A: *2, B: *39}
            logs: {}
            state:
              clock: {start: 1798676308.9092243, length: 0.23289823532104492}
              changes: [{table: *11, row: ["8", new, null], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
