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
    progress: {coverage: {run: [3, 0], missed: [0, 0], pending: [1, 6]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'50f46f61d12c489aba18ade57d5350a9'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &2 {Sql: [[SELECT max(id) FROM orders, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max], first: ["103"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["103", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'643d82ab8a8c491b9321791af7357476'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max], first: ["104"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["104", "2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &14 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &15
        - [&16 {id: &10 {actor: A, label: 1009233109, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&17 {id: &11 {actor: A, label: 14194418, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &12 {actor: A, label: 3036781581, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &7 {actor: B, label: 1009233109, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &8 {actor: B, label: 14194418, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &9 {actor: B, label: 3036781581, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "order 103\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "order 104\n", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798582651.919277, length: 2.3108069896698}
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
            row: ["103", "1", "50f46f61d12c489aba18ade57d5350a9"]
            count: 1
          - table: *6
            row: ["104", "2", "643d82ab8a8c491b9321791af7357476"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &13 [12931, 12952, 17918, 18241, 32943, 33827, 33905, 33969, 34007, 34037, 35891, 36705, 37663, 38783, 39979, 40973, 41715, 41977, 42347, 42509, 45629, 46391]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'6af690951ab7447a808687c8103b4089'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max], first: ["105"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["105", "2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'672318c73cdf46cc85b3fdf4f7d120ed'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max], first: ["106"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["106", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &21
        - &18 [&22 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &19 [&23 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&24 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&25 {id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &26 [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &27 [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "order 106\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "order 105\n", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798582654.2562716, length: 2.5777947902679443}
          changes:
          - table: *3
            row: ["5", "105", "2"]
            count: 1
          - table: *3
            row: ["6", "106", "1"]
            count: 1
          - table: *6
            row: ["105", "2", "6af690951ab7447a808687c8103b4089"]
            count: 1
          - table: *6
            row: ["106", "1", "672318c73cdf46cc85b3fdf4f7d120ed"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'6e02ad4494b044148c54835ad520df03'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max], first: ["107"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["107", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
        trace: [[{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "order 107\n", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798582656.8515012, length: 1.5068104267120361}
          changes:
          - table: *3
            row: ["7", "107", "1"]
            count: 1
          - table: *6
            row: ["107", "1", "6e02ad4494b044148c54835ad520df03"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'511675f54957414ba96781f3839bf746'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max], first: ["108"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["108", "2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
        trace: [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: {B: {has_succeeded: true, exit: {Code: 0}, stdout: "order 108\n", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798582658.3807573, length: 1.4524168968200684}
          changes:
          - table: *3
            row: ["8", "108", "2"]
            count: 1
          - table: *6
            row: ["108", "2", "511675f54957414ba96781f3839bf746"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'9d956966efc84d429bd8f5174fe249a8'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max], first: ["109"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["109", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'e19170ccb87d478999f60a701e37a525'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max], first: ["110"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["110", "2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *14
        trace: *15
        reached: 0
        exchanges: []
        endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "order 109\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "order 110\n", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798582659.8597934, length: 2.2429306507110596}
          changes:
          - table: *3
            row: ["10", "110", "2"]
            count: 1
          - table: *3
            row: ["9", "109", "1"]
            count: 1
          - table: *6
            row: ["109", "1", "9d956966efc84d429bd8f5174fe249a8"]
            count: 1
          - table: *6
            row: ["110", "2", e19170ccb87d478999f60a701e37a525]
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
            plan: {order: [A, B], pauses: [*12]}
            fault: null
            steps:
            - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'2259811dcc584d1eb14868f445a52003'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'a9b4393fbf2146c59762fecd0bac5bbc'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max], first: ["111"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["111", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max], first: ["112"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["112", "2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - &29 [*16, 1]
            - [*17, 2]
            - &30 [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [&31 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&32 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&33 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "order 111\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "order 112\n", stderr: ""}}
            logs: {}
            state:
              clock: {start: 1798582663.1675706, length: 2.0011372566223145}
              changes:
              - table: *3
                row: ["11", "112", "2"]
                count: 1
              - table: *3
                row: ["12", "111", "1"]
                count: 1
              - table: *6
                row: ["111", "1", a9b4393fbf2146c59762fecd0bac5bbc]
                count: 1
              - table: *6
                row: ["112", "2", "2259811dcc584d1eb14868f445a52003"]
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
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*9]}
            fault: null
            steps:
            - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'34b99adfe07f4aed945983ce7287291d'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max], first: ["113"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["113", "2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'c156c871ef2347a488962cf9eb639ac2'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max], first: ["114"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["114", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *18
            - *19
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: []
            endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "order 114\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "order 113\n", stderr: ""}}
            logs: {}
            state:
              clock: {start: 1798582665.1973805, length: 1.7634544372558594}
              changes:
              - table: *3
                row: ["13", "114", "1"]
                count: 1
              - table: *3
                row: ["14", "113", "2"]
                count: 1
              - table: *6
                row: ["113", "2", "34b99adfe07f4aed945983ce7287291d"]
                count: 1
              - table: *6
                row: ["114", "1", c156c871ef2347a488962cf9eb639ac2]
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
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'eafc35fa5e5146489bd0b55ae3afc64d'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max], first: ["117"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["117", "2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'f7cffa344e6a40d7b424aace397cd9fa'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max], first: ["118"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["118", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *20
          trace: *21
          reached: 0
          exchanges: []
          endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "order 118\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "order 117\n", stderr: ""}}
          logs: {}
          state:
            clock: {start: 1798582668.9506462, length: 3.2518703937530518}
            changes:
            - table: *3
              row: ["17", "117", "2"]
              count: 1
            - table: *3
              row: ["18", "118", "1"]
              count: 1
            - table: *6
              row: ["117", "2", eafc35fa5e5146489bd0b55ae3afc64d]
              count: 1
            - table: *6
              row: ["118", "1", f7cffa344e6a40d7b424aace397cd9fa]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'cef51c11c4824cd28a0b01fbe2956e31'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max], first: ["119"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["119", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'a895465a43ec489986f4fe68369fb8c9'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max], first: ["120"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["120", "2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *14
          trace: *15
          reached: 0
          exchanges: []
          endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "order 119\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "order 120\n", stderr: ""}}
          logs: {}
          state:
            clock: {start: 1798582672.23713, length: 2.3297154903411865}
            changes:
            - table: *3
              row: ["19", "119", "1"]
              count: 1
            - table: *3
              row: ["20", "120", "2"]
              count: 1
            - table: *6
              row: ["119", "1", cef51c11c4824cd28a0b01fbe2956e31]
              count: 1
            - table: *6
              row: ["120", "2", a895465a43ec489986f4fe68369fb8c9]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'d53104ac8c894665873b56343af10b64'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max], first: ["121"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["121", "2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'6af2a4e0b8d94a73843ad0e4b3078f48'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max], first: ["122"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["122", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *20
          trace: *21
          reached: 0
          exchanges: []
          endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "order 122\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "order 121\n", stderr: ""}}
          logs: {}
          state:
            clock: {start: 1798582674.5881217, length: 2.240288496017456}
            changes:
            - table: *3
              row: ["21", "121", "2"]
              count: 1
            - table: *3
              row: ["22", "122", "1"]
              count: 1
            - table: *6
              row: ["121", "2", d53104ac8c894665873b56343af10b64]
              count: 1
            - table: *6
              row: ["122", "1", "6af2a4e0b8d94a73843ad0e4b3078f48"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'35aef338d90b4e77b38b5791fb93581a'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max], first: ["123"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["123", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'0202815f00a749c89ebd458a2c8705c2'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max], first: ["124"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["124", "2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *14
          trace: *15
          reached: 0
          exchanges: []
          endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "order 123\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "order 124\n", stderr: ""}}
          logs: {}
          state:
            clock: {start: 1798582676.939825, length: 1.4158365726470947}
            changes:
            - table: *3
              row: ["23", "123", "1"]
              count: 1
            - table: *3
              row: ["24", "124", "2"]
              count: 1
            - table: *6
              row: ["123", "1", "35aef338d90b4e77b38b5791fb93581a"]
              count: 1
            - table: *6
              row: ["124", "2", "0202815f00a749c89ebd458a2c8705c2"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'f12708a4cd804ca2ac1fef4023da87e8'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max], first: ["125"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["125", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'16fc426c47c8423bbc0847ea2ab52e40'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max], first: ["126"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["126", "2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *14
          trace: *15
          reached: 0
          exchanges: []
          endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "order 125\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "order 126\n", stderr: ""}}
          logs: {}
          state:
            clock: {start: 1798582678.3786838, length: 3.6656925678253174}
            changes:
            - table: *3
              row: ["25", "125", "1"]
              count: 1
            - table: *3
              row: ["26", "126", "2"]
              count: 1
            - table: *6
              row: ["125", "1", f12708a4cd804ca2ac1fef4023da87e8]
              count: 1
            - table: *6
              row: ["126", "2", "16fc426c47c8423bbc0847ea2ab52e40"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'34f862a7e6b04d4995c63b59023a3a5b'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max], first: ["127"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["127", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'fd4c37a74de94b7f98a703508ea10e09'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max], first: ["128"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["128", "2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *14
          trace: *15
          reached: 0
          exchanges: []
          endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "order 127\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "order 128\n", stderr: ""}}
          logs: {}
          state:
            clock: {start: 1798582682.0615869, length: 1.6870267391204834}
            changes:
            - table: *3
              row: ["27", "127", "1"]
              count: 1
            - table: *3
              row: ["28", "128", "2"]
              count: 1
            - table: *6
              row: ["127", "1", "34f862a7e6b04d4995c63b59023a3a5b"]
              count: 1
            - table: *6
              row: ["128", "2", fd4c37a74de94b7f98a703508ea10e09]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'e7c9076051b0490eb7ea0dcec14b5c64'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'958c9c90200e46898d73a23245e0e0a0'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [max], first: ["129"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["129", "2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [max], first: ["130"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["130", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: A}]
          trace:
          - [*22, 1]
          - [*23, 2]
          - [*24, 3]
          - [*25, 0]
          - *26
          - *27
          reached: 0
          exchanges: []
          endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "order 130\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "order 129\n", stderr: ""}}
          logs: {}
          state:
            clock: {start: 1798582683.7770462, length: 1.4826457500457764}
            changes:
            - table: *3
              row: ["29", "129", "2"]
              count: 1
            - table: *3
              row: ["30", "130", "1"]
              count: 1
            - table: *6
              row: ["129", "2", "958c9c90200e46898d73a23245e0e0a0"]
              count: 1
            - table: *6
              row: ["130", "1", e7c9076051b0490eb7ea0dcec14b5c64]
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
            plan: &35 {order: [A, B], pauses: [*11]}
            fault: null
            steps:
            - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'a0bf6433c67f42b893ee1d6d4736deff'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'704923e33bd949a1bae2256f852135fa'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &28 {Rows: {columns: [max], first: ["116"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *28, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["116", "2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["116", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &37 [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace: &38
            - *29
            - *30
            - [*31, 3]
            - [*32, 4]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [*33, 5]
            reached: 1
            exchanges: []
            endings: {A: &34 {has_succeeded: true, exit: {Code: 0}, stdout: "order 116\n", stderr: ""}, B: *34}
            logs: {}
            state:
              clock: {start: 1798582666.980381, length: 1.9381046295166016}
              changes:
              - table: *3
                row: ["15", "116", "2"]
                count: 1
              - table: *3
                row: ["16", "116", "1"]
                count: 1
              - table: *6
                row: ["115", "1", "704923e33bd949a1bae2256f852135fa"]
                count: 1
              - table: *6
                row: ["116", "2", a0bf6433c67f42b893ee1d6d4736deff]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays:
          - plan: *35
            fault: null
            steps:
            - {slot: B, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["2", "'157b3246781948bbb6f1dc2e84647760'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO orders (buyer, token) VALUES ($1, $2) RETURNING id', ["1", "'81667407cf164bf8976aa73e4dc5d057'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &36 {Rows: {columns: [max], first: ["132"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *36, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["132", "2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO lines (order_id, buyer) VALUES ($1, $2)', ["132", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *37
            trace: *38
            reached: 1
            exchanges: []
            endings: {A: &39 {has_succeeded: true, exit: {Code: 0}, stdout: "order 132\n", stderr: ""}, B: *39}
            logs: {}
            state:
              clock: {start: 1798582685.3518894, length: 1.7204499244689941}
              changes:
              - table: *3
                row: ["31", "132", "2"]
                count: 1
              - table: *3
                row: ["32", "132", "1"]
                count: 1
              - table: *6
                row: ["131", "1", "81667407cf164bf8976aa73e4dc5d057"]
                count: 1
              - table: *6
                row: ["132", "2", "157b3246781948bbb6f1dc2e84647760"]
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
    follow_ups:
    - - race
      - 3
      - window_end: SELECT max(id) FROM orders
        sources:
          was_tried: true
          traces:
          - [{actor: A, label: 14194418, occurrence: 0}, [&40 {file: kinds.py, line: 41, function: one, is_package: false}, &44 {file: kinds.py, line: 70, function: place_order, is_package: false}, &41 {file: kinds.py, line: 76, function: wrong_parent, is_package: false}, &42 {file: kinds.py, line: 252, function: null, is_package: false}]]
          - [{actor: A, label: 1009233109, occurrence: 0}, [*40, &43 {file: kinds.py, line: 68, function: place_order, is_package: false}, *41, *42]]
          naming_table: [[1009233109, *43], [1009233109, *41], [14194418, *44], [14194418, *41]]
        fix: Untried
  unchecked: []
  aborted: null
