Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [counters, events, jobs, lines, meta, orders, plans, seats, tags, users]
    indirect: [bump, one_seat]
    routines: [bump, one_seat]
    committing: [bump]
    compound: []
    notifying: []
    triggered: [seats]
    deferred: {}
    unique: {counters: ["1:id"], events: ["1:id"], jobs: ["1:id"], lines: ["1:id"], meta: ["1:name"], orders: ["1:id"], plans: ["1:id"], tags: ["1:name"], users: ["1:id"]}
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
      - plan: &14 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'7f81019c70e24b9fa4c5dc9879fc24e7'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &2 {Sql: [[SELECT max(id) FROM orders, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max], first: ["103"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["103", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'47140546691c40ff9ab74a4f782611c5'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max], first: ["104"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["104", "2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &16
        - &17 [&22 {id: &10 {actor: A, label: 1009233109, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &18 [&23 {id: &11 {actor: A, label: 14194418, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&24 {id: &12 {actor: A, label: 3036781581, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&25 {id: &7 {actor: B, label: 1009233109, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &26 [{id: &8 {actor: B, label: 14194418, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &27 [{id: &9 {actor: B, label: 3036781581, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "order 103\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "order 104\n", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798746356.8841596, length: 4.068140983581543}
          changes:
          - table: &3
              name: lines
              columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: order_id, is_key: false, data_type: "", is_generated: false}, &5 {name: buyer, is_key: false, data_type: "", is_generated: false}]
              quoted: public.lines
              is_view: false
            row: ["3", "103", "1"]
            count: 1
          - table: *3
            row: ["4", "104", "2"]
            count: 1
          - table: &6
              name: orders
              columns: [*4, *5, {name: token, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["103", "1", "7f81019c70e24b9fa4c5dc9879fc24e7"]
            count: 1
          - table: *6
            row: ["104", "2", "47140546691c40ff9ab74a4f782611c5"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &13 [15136, 22241, 28038, 28677, 32909, 33797, 34697, 36723, 36939, 37385, 37595, 37841, 38395, 39691, 39791, 40549, 40991, 42007, 42751, 43403, 43943, 46429]
          delay_queues: []
          has_unread_keys: false
      - plan: &19 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'b556f4ef58e74750870852f41cb6f8d3'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max], first: ["105"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["105", "2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'dc99c3e1f6f0480d98e579eb98373215'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max], first: ["106"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["106", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &21
        - &50 [&30 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &51 [&31 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&32 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&33 {id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &34 [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &35 [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "order 106\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "order 105\n", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798746360.9998531, length: 6.040874242782593}
          changes:
          - table: *3
            row: ["5", "105", "2"]
            count: 1
          - table: *3
            row: ["6", "106", "1"]
            count: 1
          - table: *6
            row: ["105", "2", b556f4ef58e74750870852f41cb6f8d3]
            count: 1
          - table: *6
            row: ["106", "1", dc99c3e1f6f0480d98e579eb98373215]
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
        - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'ca65d94a1ab94d3999b9819ba0ff59eb'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["1", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'a2bcdf34476c485d8a60028b971c68a0'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max], first: ["2"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["2", "2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *15
        trace: *16
        reached: 0
        exchanges: []
        endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "order 1\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "order 2\n", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798746351.618311, length: 5.231820106506348}
          changes:
          - table: *3
            row: ["1", "1", "1"]
            count: 1
          - table: *3
            row: ["2", "2", "2"]
            count: 1
          - table: *6
            row: ["1", "1", ca65d94a1ab94d3999b9819ba0ff59eb]
            count: 1
          - table: *6
            row: ["2", "2", a2bcdf34476c485d8a60028b971c68a0]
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
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'98b1381e069444b88a0e74caa6cd0f64'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max], first: ["107"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["107", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'145668449d4e4a47b27ad3604ac8d440'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max], first: ["108"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["108", "2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *17
            - *18
            - [&37 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&38 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&39 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&40 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: []
            endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "order 107\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "order 108\n", stderr: ""}}
            logs: {}
            state:
              clock: {start: 1798746368.232892, length: 2.0252976417541504}
              changes:
              - table: *3
                row: ["7", "108", "2"]
                count: 1
              - table: *3
                row: ["8", "107", "1"]
                count: 1
              - table: *6
                row: ["107", "1", "98b1381e069444b88a0e74caa6cd0f64"]
                count: 1
              - table: *6
                row: ["108", "2", "145668449d4e4a47b27ad3604ac8d440"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *19
          fault: null
          steps:
          - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'fabc57ff8ec9411895b666914f7b28b1'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max], first: ["111"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["111", "2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'beada8497ea24a32a980b9d3aade3df4'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max], first: ["112"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["112", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *20
          trace: *21
          reached: 0
          exchanges: []
          endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "order 112\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "order 111\n", stderr: ""}}
          logs: {}
          state:
            clock: {start: 1798746372.7531943, length: 2.8782684803009033}
            changes:
            - table: *3
              row: ["11", "111", "2"]
              count: 1
            - table: *3
              row: ["12", "112", "1"]
              count: 1
            - table: *6
              row: ["111", "2", fabc57ff8ec9411895b666914f7b28b1]
              count: 1
            - table: *6
              row: ["112", "1", beada8497ea24a32a980b9d3aade3df4]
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
          - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'f64a3fa3c53543d7a6f7a3b89c70bc4c'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max], first: ["113"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["113", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'7c4a4621341a4bcbae3d6970c8c7791c'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max], first: ["114"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["114", "2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *15
          trace: *16
          reached: 0
          exchanges: []
          endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "order 113\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "order 114\n", stderr: ""}}
          logs: {}
          state:
            clock: {start: 1798746375.7310343, length: 2.954817295074463}
            changes:
            - table: *3
              row: ["13", "113", "1"]
              count: 1
            - table: *3
              row: ["14", "114", "2"]
              count: 1
            - table: *6
              row: ["113", "1", f64a3fa3c53543d7a6f7a3b89c70bc4c]
              count: 1
            - table: *6
              row: ["114", "2", "7c4a4621341a4bcbae3d6970c8c7791c"]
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
          - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'5849166704104b7abe7e4394af7cd165'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max], first: ["115"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["115", "2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'92b7628bd60f43cf925b6d10d291b47a'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max], first: ["116"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["116", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *20
          trace: *21
          reached: 0
          exchanges: []
          endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "order 116\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "order 115\n", stderr: ""}}
          logs: {}
          state:
            clock: {start: 1798746378.7172174, length: 4.026876211166382}
            changes:
            - table: *3
              row: ["15", "115", "2"]
              count: 1
            - table: *3
              row: ["16", "116", "1"]
              count: 1
            - table: *6
              row: ["115", "2", "5849166704104b7abe7e4394af7cd165"]
              count: 1
            - table: *6
              row: ["116", "1", "92b7628bd60f43cf925b6d10d291b47a"]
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
          - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'470bb51ff6e94e449d1b6e695c02e614'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'9a5d13cd9b4741f88a76bd97186bb174'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max], first: ["117"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["117", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max], first: ["118"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["118", "2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: &28 [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace: &29
          - &44 [*22, 1]
          - [*23, 2]
          - [*24, 3]
          - [*25, 0]
          - *26
          - *27
          reached: 0
          exchanges: []
          endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "order 117\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "order 118\n", stderr: ""}}
          logs: {}
          state:
            clock: {start: 1798746382.8263426, length: 2.7421483993530273}
            changes:
            - table: *3
              row: ["17", "117", "1"]
              count: 1
            - table: *3
              row: ["18", "118", "2"]
              count: 1
            - table: *6
              row: ["117", "1", "9a5d13cd9b4741f88a76bd97186bb174"]
              count: 1
            - table: *6
              row: ["118", "2", "470bb51ff6e94e449d1b6e695c02e614"]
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
          - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'ded71abb14d54e6b91198290d584cf92'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max], first: ["119"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["119", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'655bd4c62f4b45059f41c10ca4bd73d8'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max], first: ["120"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["120", "2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *15
          trace: *16
          reached: 0
          exchanges: []
          endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "order 119\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "order 120\n", stderr: ""}}
          logs: {}
          state:
            clock: {start: 1798746385.639151, length: 4.19073224067688}
            changes:
            - table: *3
              row: ["19", "119", "1"]
              count: 1
            - table: *3
              row: ["20", "120", "2"]
              count: 1
            - table: *6
              row: ["119", "1", ded71abb14d54e6b91198290d584cf92]
              count: 1
            - table: *6
              row: ["120", "2", "655bd4c62f4b45059f41c10ca4bd73d8"]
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
          - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'90076e52d75f45d3aff217cc260fa57d'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'ffb5b749443c4166adf912ca45db4cd8'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max], first: ["121"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["121", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max], first: ["122"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["122", "2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *28
          trace: *29
          reached: 0
          exchanges: []
          endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "order 121\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "order 122\n", stderr: ""}}
          logs: {}
          state:
            clock: {start: 1798746389.8739347, length: 3.7257604598999023}
            changes:
            - table: *3
              row: ["21", "121", "1"]
              count: 1
            - table: *3
              row: ["22", "122", "2"]
              count: 1
            - table: *6
              row: ["121", "1", ffb5b749443c4166adf912ca45db4cd8]
              count: 1
            - table: *6
              row: ["122", "2", "90076e52d75f45d3aff217cc260fa57d"]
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
          - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'ef86503f852044a9ba14e5b53ff77a98'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'05eb1885617241a794d6eb9def54217c'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max], first: ["123"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["123", "2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max], first: ["124"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["124", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: A}]
          trace:
          - [*30, 1]
          - [*31, 2]
          - [*32, 3]
          - [*33, 0]
          - *34
          - *35
          reached: 0
          exchanges: []
          endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "order 124\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "order 123\n", stderr: ""}}
          logs: {}
          state:
            clock: {start: 1798746393.654459, length: 2.7619242668151855}
            changes:
            - table: *3
              row: ["23", "123", "2"]
              count: 1
            - table: *3
              row: ["24", "124", "1"]
              count: 1
            - table: *6
              row: ["123", "2", "05eb1885617241a794d6eb9def54217c"]
              count: 1
            - table: *6
              row: ["124", "1", ef86503f852044a9ba14e5b53ff77a98]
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
            plan: &42 {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'ec5b69aa95b34ac1ad1ad7686299cbc8'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &36 {Rows: {columns: [max], first: ["110"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'5560b6fbef454a34a3d54213174f868b'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *36, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["110", "2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["110", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace:
            - *17
            - [*37, 2]
            - &45 [*38, 3]
            - &46 [*39, 4]
            - [&47 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - &48 [*40, 5]
            reached: 1
            exchanges: []
            endings: {A: &41 {has_succeeded: true, exit: {Code: 0}, stdout: "order 110\n", stderr: ""}, B: *41}
            logs: {}
            state:
              clock: {start: 1798746370.2892685, length: 2.4373083114624023}
              changes:
              - table: *3
                row: ["10", "110", "1"]
                count: 1
              - table: *3
                row: ["9", "110", "2"]
                count: 1
              - table: *6
                row: ["109", "1", ec5b69aa95b34ac1ad1ad7686299cbc8]
                count: 1
              - table: *6
                row: ["110", "2", "5560b6fbef454a34a3d54213174f868b"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *42
            fault: null
            steps:
            - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'e5427baad863482a97a352f67af71549'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'a58c5089db0447309d4549fdc2001ff8'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &43 {Rows: {columns: [max], first: ["126"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *43, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["126", "2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["126", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace:
            - *44
            - [*37, 0]
            - *45
            - *46
            - [*47, 2]
            - *48
            reached: 1
            exchanges: []
            endings: {A: &49 {has_succeeded: true, exit: {Code: 0}, stdout: "order 126\n", stderr: ""}, B: *49}
            logs: {}
            state:
              clock: {start: 1798746396.4637592, length: 2.597047805786133}
              changes:
              - table: *3
                row: ["25", "126", "2"]
                count: 1
              - table: *3
                row: ["26", "126", "1"]
                count: 1
              - table: *6
                row: ["125", "1", a58c5089db0447309d4549fdc2001ff8]
                count: 1
              - table: *6
                row: ["126", "2", e5427baad863482a97a352f67af71549]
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
      - {Window: [[race, 2], {opener: *10, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'d35d0b7536764738858559d3d12cc7b2'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max], first: ["127"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["127", "2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'c0fd5f3df92e4fa991841419ac954294'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max], first: ["128"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["128", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *50
            - *51
            - [&53 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&54 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&55 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&56 {id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: []
            endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "order 128\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "order 127\n", stderr: ""}}
            logs: {}
            state:
              clock: {start: 1798746399.3033009, length: 2.8238213062286377}
              changes:
              - table: *3
                row: ["27", "128", "1"]
                count: 1
              - table: *3
                row: ["28", "127", "2"]
                count: 1
              - table: *6
                row: ["127", "2", d35d0b7536764738858559d3d12cc7b2]
                count: 1
              - table: *6
                row: ["128", "1", c0fd5f3df92e4fa991841419ac954294]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*8], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'b78c29853a5d4928998a2de625443d9f'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'c2c75775058244efa25b7d616a979caf'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &52 {Rows: {columns: [max], first: ["130"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *52, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["130", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["130", "2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
            trace:
            - *50
            - [*53, 1]
            - [*54, 3]
            - [*55, 4]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [*56, 5]
            reached: 1
            exchanges: []
            endings: {A: &57 {has_succeeded: true, exit: {Code: 0}, stdout: "order 130\n", stderr: ""}, B: *57}
            logs: {}
            state:
              clock: {start: 1798746402.1796885, length: 2.734179973602295}
              changes:
              - table: *3
                row: ["29", "130", "1"]
                count: 1
              - table: *3
                row: ["30", "130", "2"]
                count: 1
              - table: *6
                row: ["129", "2", b78c29853a5d4928998a2de625443d9f]
                count: 1
              - table: *6
                row: ["130", "1", c2c75775058244efa25b7d616a979caf]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 2
      - window_end: SELECT max(id) FROM orders
        sources:
          was_tried: true
          traces:
          - [*10, [&58 {file: kinds.py, line: 41, function: one, is_package: false}, &61 {file: kinds.py, line: 68, function: place_order, is_package: false}, &59 {file: kinds.py, line: 76, function: wrong_parent, is_package: false}, &60 {file: kinds.py, line: 252, function: null, is_package: false}]]
          - [*11, [*58, &62 {file: kinds.py, line: 70, function: place_order, is_package: false}, *59, *60]]
          naming_table: [[1009233109, *61], [1009233109, *59], [14194418, *62], [14194418, *59]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
