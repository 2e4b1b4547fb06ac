Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog:
    tables: [counters, events, jobs, lines, meta, orders, plans, seats, tags, users]
    indirect: [bump, one_seat]
    routines: [bump, one_seat]
    committing: [bump]
    compound: []
    notifying: []
    triggered: [seats]
    deferred: {}
    cascading: []
    neighbours: {}
    is_mutable: false
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [3, 12]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: &66 {order: [A, Worker, Worker, B], pauses: []}
        fault: null
        steps:
        - {slot: Worker1, statement: &1 {Sql: [['SELECT id FROM jobs WHERE NOT is_done ORDER BY id LIMIT 1 ', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["5"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &10 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &3 {Rows: {columns: [id], first: [], count: 0}}, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: A, statement: &4 {Sql: [[INSERT INTO jobs DEFAULT VALUES, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &11 {slot: Worker1, statement: &5 {Sql: [[UPDATE counters SET n = n + 1 WHERE id = $1 RETURNING n, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["5"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &12 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &13 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 3, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &14 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 4, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &15 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 5, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["6"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &16 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 7, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 8, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 9, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: B, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: Worker1, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["6"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 10, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 11, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 12, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Held, reply: Done, transaction: 13, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 14, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Held, reply: Done, transaction: 15, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 2}, {Ended: A}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 1}, {Answered: 10}, {Answered: 11}, {Answered: 13}, {Ended: B}, {Answered: 9}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 12}, {Answered: 21}]
        trace: &68
        - &39 [&95 {id: &30 {actor: A, label: 2975766251, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &27 [&96 {id: &52 {actor: Worker, label: 3825555528, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 3]
        - &28 [&97 {id: &53 {actor: Worker, label: 3797576296, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 4]
        - &29 [&98 {id: &54 {actor: Worker, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 5]
        - [&99 {id: &26 {actor: B, label: 2975766251, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 13]
        - &31 [&103 {id: &55 {actor: Worker, label: 3825555528, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 14]
        - &32 [&104 {id: &56 {actor: Worker, label: 3797576296, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 15]
        - &33 [&105 {id: &57 {actor: Worker, label: 860606716, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 16]
        reached: 0
        exchanges: []
        endings: &34 {A: &6 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *6}
        logs: {}
        state:
          clock: {start: 1798583523.646804, length: 6.732941389083862}
          changes:
          - &35 {table: &7 {name: counters, columns: [&8 {name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}
          - &36 {table: *7, row: ["1", "2"], count: 1}
          - {table: &9 {name: jobs, columns: [*8, {name: is_done, is_key: false, data_type: "", is_generated: false}], quoted: public.jobs, is_view: false}, row: ["5", t], count: 1}
          - {table: *9, row: ["6", t], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &37 [19154, 22523, 23597, 29454, 33189, 34705, 34985, 36323, 37441, 37617, 38027, 38811, 39079, 39511, 39529, 39781, 40039, 40615, 40673, 43039, 43241, 46147]
          delay_queues: []
          has_unread_keys: false
      - plan: &70 {order: [B, Worker, Worker, A], pauses: []}
        fault: null
        steps:
        - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["7"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *10
        - &41 {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *11
        - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["7"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *12
        - *13
        - *14
        - *15
        - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["8"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *16
        - *17
        - *18
        - &58 {slot: A, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *19
        - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["8"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *20
        - *21
        - *22
        - *23
        - *24
        - *25
        - &69 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 15, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: &71 [{Answered: 2}, {Ended: B}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 1}, {Answered: 10}, {Answered: 11}, {Answered: 13}, {Ended: A}, {Answered: 9}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 12}, {Answered: 21}, {Answered: 22}]
        trace: &72
        - &49 [{id: *26, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - *27
        - *28
        - *29
        - [&106 {id: *30, position: 3, pauses_before: 0, is_uncontended: false}, 13]
        - *31
        - *32
        - *33
        reached: 0
        exchanges: []
        endings: *34
        logs: {}
        state:
          clock: {start: 1798583530.467417, length: 6.328273296356201}
          changes:
          - *35
          - *36
          - {table: *9, row: ["7", t], count: 1}
          - {table: *9, row: ["8", t], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *37
          delay_queues: []
          has_unread_keys: false
      - plan: &133 {order: [A, Worker, Worker], pauses: []}
        fault: null
        steps:
        - &40 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["9"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *38
        - &42 {slot: Worker1, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["9"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 3, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 4, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 5, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Held, reply: Done, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 7, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &67 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 8, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: &134 [{Answered: 2}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 0}, {Answered: 10}, {Answered: 11}]
        trace: &135 [*39, *27, *28, *29]
        reached: 0
        exchanges: []
        endings: &136 {A: *6}
        logs: {}
        state:
          clock: {start: 1798583536.8268638, length: 2.4699015617370605}
          changes:
          - *35
          - &50 {table: *7, row: ["1", "1"], count: 1}
          - {table: *9, row: ["9", t], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *37
          delay_queues: []
          has_unread_keys: false
      - plan: &140 {order: [B, Worker, Worker], pauses: []}
        fault: null
        steps:
        - *40
        - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["10"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *41
        - *42
        - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["10"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *43
        - *44
        - *45
        - *46
        - *47
        - *48
        - &59 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Held, reply: Done, transaction: 8, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 0}, {Answered: 10}]
        trace: &141 [*49, *27, *28, *29]
        reached: 0
        exchanges: []
        endings: &142 {B: *6}
        logs: {}
        state:
          clock: {start: 1798583539.3225496, length: 2.0483052730560303}
          changes:
          - *35
          - *50
          - {table: *9, row: ["10", t], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *37
          delay_queues: []
          has_unread_keys: false
      - plan: &73 {order: [A, B, Worker, Worker], pauses: []}
        fault: null
        steps:
        - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["11"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *10
        - *38
        - *51
        - *11
        - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["11"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *12
        - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["12"], count: 1}}, transaction: 3, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &74 {slot: Worker1, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["12"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &75 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *14
        - *15
        - &76 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &87 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Held, reply: Done, transaction: 7, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *17
        - *18
        events: &88 [{Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 1}, {Answered: 15}, {Answered: 16}]
        trace: &77
        - *39
        - [{id: *26, position: 1, pauses_before: 0, is_uncontended: false}, 3]
        - &60 [{id: *52, position: 2, pauses_before: 0, is_uncontended: false}, 4]
        - &61 [{id: *53, position: 2, pauses_before: 0, is_uncontended: false}, 5]
        - &62 [{id: *54, position: 2, pauses_before: 0, is_uncontended: false}, 6]
        - &63 [{id: *55, position: 2, pauses_before: 0, is_uncontended: false}, 8]
        - &64 [{id: *56, position: 2, pauses_before: 0, is_uncontended: false}, 9]
        - &65 [{id: *57, position: 2, pauses_before: 0, is_uncontended: false}, 10]
        reached: 0
        exchanges: []
        endings: *34
        logs: {}
        state:
          clock: {start: 1798583541.4357266, length: 5.300337553024292}
          changes:
          - *35
          - *36
          - {table: *9, row: ["11", t], count: 1}
          - {table: *9, row: ["12", t], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *37
          delay_queues: []
          has_unread_keys: false
      - plan: &78 {order: [B, A, Worker, Worker], pauses: []}
        fault: null
        steps:
        - *40
        - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["13"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *41
        - *58
        - *42
        - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["13"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *43
        - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["14"], count: 1}}, transaction: 3, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &79 {slot: Worker1, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["14"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &80 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *45
        - *46
        - *47
        - *48
        - *59
        events: [{Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 0}, {Answered: 14}]
        trace: &81
        - *49
        - [{id: *30, position: 1, pauses_before: 0, is_uncontended: false}, 3]
        - *60
        - *61
        - *62
        - *63
        - *64
        - *65
        reached: 0
        exchanges: []
        endings: *34
        logs: {}
        state:
          clock: {start: 1798583546.7677627, length: 5.633213996887207}
          changes:
          - *35
          - *36
          - {table: *9, row: ["13", t], count: 1}
          - {table: *9, row: ["14", t], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *37
          delay_queues: []
          has_unread_keys: false
      - plan: *66
        fault: null
        steps:
        - *40
        - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["15"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *38
        - *42
        - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["15"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *43
        - *44
        - *45
        - *46
        - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["16"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *48
        - *67
        - &82 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 9, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *51
        - &83 {slot: Worker1, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["16"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &84 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &85 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 10, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &86 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 11, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &91 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 12, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &92 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Held, reply: Done, transaction: 13, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &93 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 14, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &94 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 15, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 2}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 0}, {Answered: 10}, {Answered: 11}, {Answered: 13}, {Ended: B}, {Answered: 9}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 12}, {Answered: 21}, {Answered: 22}]
        trace: *68
        reached: 0
        exchanges: []
        endings: *34
        logs: {}
        state:
          clock: {start: 1798583552.475776, length: 5.750164747238159}
          changes:
          - *35
          - *36
          - {table: *9, row: ["15", t], count: 1}
          - {table: *9, row: ["16", t], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *37
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, Worker, Worker, B], pauses: [*30]}
            fault: null
            steps:
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["17"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *10
            - *38
            - *51
            - *11
            - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["17"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *12
            - *13
            - *14
            - *15
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["18"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *16
            - *17
            - *18
            - *19
            - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["18"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            - *21
            - *22
            - *23
            - *24
            - *25
            - *69
            events: [{Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 1}, {Answered: 11}, {Answered: 12}, {Answered: 2}, {Ended: A}, {Answered: 10}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 13}, {Answered: 21}, {Answered: 22}]
            trace:
            - &109 [{id: *26, position: 3, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *52, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *54, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *30, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *55, position: 1, pauses_before: 1, is_uncontended: false}, 14]
            - [{id: *56, position: 1, pauses_before: 1, is_uncontended: false}, 15]
            - [{id: *57, position: 1, pauses_before: 1, is_uncontended: false}, 16]
            reached: 1
            exchanges: []
            endings: *34
            logs: {}
            state:
              clock: {start: 1798583560.718823, length: 3.760606527328491}
              changes:
              - *35
              - *36
              - {table: *9, row: ["17", t], count: 1}
              - {table: *9, row: ["18", t], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *37
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *70
          fault: null
          steps:
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["21"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *10
          - *41
          - *11
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["21"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *12
          - *13
          - *14
          - *15
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["22"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *16
          - *17
          - *18
          - *58
          - *19
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["22"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - *21
          - *22
          - *23
          - *24
          - *25
          - *69
          events: *71
          trace: *72
          reached: 0
          exchanges: []
          endings: *34
          logs: {}
          state:
            clock: {start: 1798583568.2215188, length: 5.901405334472656}
            changes:
            - *35
            - *36
            - {table: *9, row: ["21", t], count: 1}
            - {table: *9, row: ["22", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *37
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *73
          fault: null
          steps:
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["23"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *10
          - *38
          - *51
          - *11
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["23"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *12
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["24"], count: 1}}, transaction: 3, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *74
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["24"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *75
          - *14
          - *15
          - *76
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 7, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Held, reply: Done, transaction: 8, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *18
          - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 10, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 1}, {Answered: 16}, {Answered: 17}]
          trace: *77
          reached: 0
          exchanges: []
          endings: *34
          logs: {}
          state:
            clock: {start: 1798583574.1903722, length: 3.992492198944092}
            changes:
            - *35
            - *36
            - {table: *9, row: ["23", t], count: 1}
            - {table: *9, row: ["24", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *37
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *78
          fault: null
          steps:
          - *40
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["25"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *41
          - *58
          - *42
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["25"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *43
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["26"], count: 1}}, transaction: 3, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *79
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["26"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *80
          - *45
          - *46
          - &89 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &90 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Held, reply: Done, transaction: 7, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *67
          events: [{Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 0}, {Answered: 15}]
          trace: *81
          reached: 0
          exchanges: []
          endings: *34
          logs: {}
          state:
            clock: {start: 1798583578.2592907, length: 3.8501365184783936}
            changes:
            - *35
            - *36
            - {table: *9, row: ["25", t], count: 1}
            - {table: *9, row: ["26", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *37
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *66
          fault: null
          steps:
          - *40
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["27"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *38
          - *42
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["27"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *43
          - *44
          - *45
          - *46
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["28"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *48
          - *67
          - *82
          - *51
          - *83
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["28"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *84
          - *85
          - *86
          - &137 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Held, reply: Done, transaction: 12, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &138 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 13, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Held, reply: Done, transaction: 14, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 2}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 0}, {Answered: 10}, {Answered: 11}, {Answered: 13}, {Ended: B}, {Answered: 9}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 12}, {Answered: 20}]
          trace: *68
          reached: 0
          exchanges: []
          endings: *34
          logs: {}
          state:
            clock: {start: 1798583582.2956386, length: 4.62839412689209}
            changes:
            - *35
            - *36
            - {table: *9, row: ["27", t], count: 1}
            - {table: *9, row: ["28", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *37
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *73
          fault: null
          steps:
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["29"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *10
          - *38
          - *51
          - *11
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["29"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *12
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["30"], count: 1}}, transaction: 3, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *74
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["30"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *75
          - *14
          - *15
          - *76
          - *87
          - *17
          - *18
          events: *88
          trace: *77
          reached: 0
          exchanges: []
          endings: *34
          logs: {}
          state:
            clock: {start: 1798583587.0114532, length: 5.774385690689087}
            changes:
            - *35
            - *36
            - {table: *9, row: ["29", t], count: 1}
            - {table: *9, row: ["30", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *37
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *78
          fault: null
          steps:
          - *40
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["31"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *41
          - *58
          - *42
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["31"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *43
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["32"], count: 1}}, transaction: 3, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *79
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["32"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *80
          - *45
          - *46
          - *89
          - *90
          - *67
          - *82
          events: &139 [{Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 0}, {Answered: 15}, {Answered: 16}]
          trace: *81
          reached: 0
          exchanges: []
          endings: *34
          logs: {}
          state:
            clock: {start: 1798583592.8283858, length: 5.0164079666137695}
            changes:
            - *35
            - *36
            - {table: *9, row: ["31", t], count: 1}
            - {table: *9, row: ["32", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *37
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *70
          fault: null
          steps:
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["33"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *10
          - *41
          - *11
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["33"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *12
          - *13
          - *14
          - *15
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["34"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *16
          - *17
          - *18
          - *58
          - *19
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["34"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - *21
          - *22
          - *23
          - *24
          - *25
          - *69
          events: *71
          trace: *72
          reached: 0
          exchanges: []
          endings: *34
          logs: {}
          state:
            clock: {start: 1798583597.926995, length: 6.7225446701049805}
            changes:
            - *35
            - *36
            - {table: *9, row: ["33", t], count: 1}
            - {table: *9, row: ["34", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *37
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *66
          fault: null
          steps:
          - *40
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["35"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *41
          - *58
          - *42
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["35"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *43
          - *44
          - *45
          - *46
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["36"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *48
          - *67
          - *82
          - *83
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["36"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *84
          - *85
          - *86
          - *91
          - *92
          - *93
          - *94
          events: [{Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 0}, {Answered: 11}, {Answered: 12}, {Answered: 2}, {Ended: B}, {Answered: 10}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 13}, {Answered: 21}, {Answered: 22}]
          trace:
          - [*95, 3]
          - &100 [*96, 4]
          - &101 [*97, 5]
          - &102 [*98, 6]
          - [*99, 2]
          - *31
          - *32
          - *33
          reached: 0
          exchanges: []
          endings: *34
          logs: {}
          state:
            clock: {start: 1798583604.7248805, length: 3.768563747406006}
            changes:
            - *35
            - *36
            - {table: *9, row: ["35", t], count: 1}
            - {table: *9, row: ["36", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *37
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *66
          fault: null
          steps:
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["37"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *10
          - *38
          - *11
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["37"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *12
          - *13
          - *14
          - *15
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["38"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *16
          - *17
          - *18
          - *51
          - *19
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["38"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - *21
          - *22
          - *23
          - *24
          - *25
          - *69
          events: [{Answered: 2}, {Ended: A}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 1}, {Answered: 10}, {Answered: 11}, {Answered: 13}, {Ended: B}, {Answered: 9}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 12}, {Answered: 21}, {Answered: 22}]
          trace: *68
          reached: 0
          exchanges: []
          endings: *34
          logs: {}
          state:
            clock: {start: 1798583608.5344486, length: 6.874315500259399}
            changes:
            - *35
            - *36
            - {table: *9, row: ["37", t], count: 1}
            - {table: *9, row: ["38", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *37
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *66
          fault: null
          steps:
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["39"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *10
          - *38
          - *51
          - *11
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["39"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *12
          - *13
          - *14
          - *15
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["40"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *16
          - *17
          - *19
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["40"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 9, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          - *22
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Held, reply: Done, transaction: 12, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 13, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *25
          events: [{Answered: 2}, {Ended: A}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 1}, {Answered: 11}, {Answered: 3}, {Ended: B}, {Answered: 10}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 12}, {Answered: 20}, {Answered: 21}]
          trace:
          - *39
          - *100
          - *101
          - *102
          - [*99, 3]
          - [*103, 13]
          - [*104, 14]
          - [*105, 15]
          reached: 0
          exchanges: []
          endings: *34
          logs: {}
          state:
            clock: {start: 1798583615.4761703, length: 4.052366256713867}
            changes:
            - *35
            - *36
            - {table: *9, row: ["39", t], count: 1}
            - {table: *9, row: ["40", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *37
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *70
          fault: null
          steps:
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["41"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *10
          - *41
          - *58
          - *11
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["41"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *12
          - *13
          - *14
          - *15
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["42"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *16
          - *17
          - *18
          - *19
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["42"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - *21
          - *22
          - *23
          - *24
          - *25
          - *69
          events: [{Answered: 2}, {Ended: B}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 1}, {Answered: 11}, {Answered: 12}, {Answered: 3}, {Ended: A}, {Answered: 10}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 13}, {Answered: 21}, {Answered: 22}]
          trace:
          - *49
          - *100
          - *101
          - *102
          - [*106, 3]
          - *31
          - *32
          - *33
          reached: 0
          exchanges: []
          endings: *34
          logs: {}
          state:
            clock: {start: 1798583619.55899, length: 3.7726738452911377}
            changes:
            - *35
            - *36
            - {table: *9, row: ["41", t], count: 1}
            - {table: *9, row: ["42", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *37
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &110 {order: [A, Worker, Worker, B], pauses: [*52]}
            fault: null
            steps:
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &107 {Rows: {columns: [id], first: ["19"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *107, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - *51
            - *42
            - &112 {slot: Worker2, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: &108 {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["19"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &113 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &114 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 3, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &115 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 4, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &116 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 5, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["20"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &117 {slot: Worker2, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["20"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &118 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *48
            - *67
            - *82
            - &120 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 10, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *108, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *43
            - *86
            - *91
            - &121 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 13, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Held, reply: Done, transaction: 14, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *94
            - &122 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 16, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 2}, {Ended: A}, {Answered: 1}, {Paused: 4}, {Answered: 0}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 3}, {Ended: B}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 4}, {Answered: 19}, {Answered: 20}, {Answered: 21}, {Answered: 22}, {Answered: 23}, {Answered: 18}, {Answered: 25}, {Answered: 26}]
            trace:
            - *39
            - &123 [{id: *52, position: 2, pauses_before: 1, is_uncontended: false}, 5]
            - &124 [{id: *53, position: 2, pauses_before: 1, is_uncontended: false}, 6]
            - &125 [{id: *54, position: 2, pauses_before: 1, is_uncontended: false}, 7]
            - *109
            - &126 [{id: *55, position: 2, pauses_before: 1, is_uncontended: false}, 12]
            - &127 [{id: *56, position: 2, pauses_before: 1, is_uncontended: false}, 13]
            - &128 [{id: *57, position: 2, pauses_before: 1, is_uncontended: false}, 14]
            - &129 [{id: {actor: Worker, label: 3825555528, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&130 {id: {actor: Worker, label: 3797576296, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 19]
            - [&131 {id: {actor: Worker, label: 860606716, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 20]
            reached: 1
            exchanges: []
            endings: *34
            logs: {}
            state:
              clock: {start: 1798583564.553985, length: 3.589277982711792}
              changes:
              - *35
              - &132 {table: *7, row: ["1", "3"], count: 1}
              - {table: *9, row: ["19", t], count: 1}
              - {table: *9, row: ["20", t], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *37
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *110
            fault: null
            steps:
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &111 {Rows: {columns: [id], first: ["43"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *111, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - *51
            - *42
            - *112
            - {slot: Worker2, statement: &119 {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["43"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *113
            - *114
            - *115
            - *116
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["44"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *117
            - {slot: Worker2, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["44"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *118
            - *48
            - *67
            - *82
            - {slot: Worker1, statement: *119, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *43
            - *120
            - *86
            - *91
            - *121
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 14, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *94
            - *122
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 17, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 18, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 19, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 20, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 21, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 22, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 23, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 24, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 25, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 26, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 27, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 28, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 29, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 30, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 31, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 32, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 33, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 34, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 35, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 36, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 37, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 38, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 39, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 40, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 41, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 42, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 43, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 44, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 45, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 46, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 47, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 48, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 49, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 50, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 51, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 52, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 53, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 54, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 55, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 56, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 57, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 58, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 59, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 60, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 61, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 62, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 63, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 64, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 65, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 66, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 67, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 68, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Held, reply: Done, transaction: 69, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 70, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 71, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events:
            - {Answered: 2}
            - {Ended: A}
            - {Answered: 1}
            - {Paused: 4}
            - {Answered: 0}
            - {Answered: 5}
            - {Answered: 6}
            - {Answered: 7}
            - {Answered: 8}
            - {Answered: 9}
            - {Answered: 10}
            - {Answered: 3}
            - {Ended: B}
            - {Answered: 11}
            - {Answered: 12}
            - {Answered: 13}
            - {Answered: 14}
            - {Answered: 15}
            - {Answered: 16}
            - {Answered: 17}
            - {Answered: 4}
            - {Answered: 18}
            - {Answered: 19}
            - {Answered: 21}
            - {Answered: 22}
            - {Answered: 23}
            - {Answered: 20}
            - {Answered: 25}
            - {Answered: 26}
            - {Answered: 27}
            - {Answered: 28}
            - {Answered: 24}
            - {Answered: 30}
            - {Answered: 31}
            - {Answered: 29}
            - {Answered: 33}
            - {Answered: 34}
            - {Answered: 32}
            - {Answered: 36}
            - {Answered: 37}
            - {Answered: 35}
            - {Answered: 39}
            - {Answered: 40}
            - {Answered: 38}
            - {Answered: 42}
            - {Answered: 43}
            - {Answered: 41}
            - {Answered: 45}
            - {Answered: 44}
            - {Answered: 47}
            - {Answered: 48}
            - {Answered: 46}
            - {Answered: 50}
            - {Answered: 51}
            - {Answered: 49}
            - {Answered: 53}
            - {Answered: 54}
            - {Answered: 52}
            - {Answered: 56}
            - {Answered: 55}
            - {Answered: 58}
            - {Answered: 57}
            - {Answered: 60}
            - {Answered: 61}
            - {Answered: 62}
            - {Answered: 59}
            - {Answered: 64}
            - {Answered: 65}
            - {Answered: 63}
            - {Answered: 67}
            - {Answered: 68}
            - {Answered: 66}
            - {Answered: 70}
            - {Answered: 69}
            - {Answered: 72}
            - {Answered: 71}
            - {Answered: 74}
            - {Answered: 75}
            - {Answered: 73}
            - {Answered: 77}
            - {Answered: 78}
            - {Answered: 76}
            - {Answered: 80}
            - {Answered: 81}
            trace:
            - *39
            - *123
            - *124
            - *125
            - *109
            - *126
            - *127
            - *128
            - *129
            - [*130, 18]
            - [*131, 19]
            reached: 1
            exchanges: []
            endings: *34
            logs: {}
            state:
              clock: {start: 1798583623.380819, length: 7.811970949172974}
              changes:
              - *35
              - *132
              - {table: *9, row: ["43", t], count: 1}
              - {table: *9, row: ["44", t], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *37
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *73
          fault: null
          steps:
          - *40
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["53"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *38
          - *51
          - *42
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["53"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *43
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["54"], count: 1}}, transaction: 3, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *79
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["54"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *80
          - *45
          - *46
          - *89
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 7, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Held, reply: Done, transaction: 8, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *82
          - *120
          events: [{Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 0}, {Answered: 16}, {Answered: 17}]
          trace: *77
          reached: 0
          exchanges: []
          endings: *34
          logs: {}
          state:
            clock: {start: 1798583656.7654848, length: 6.395977973937988}
            changes:
            - *35
            - *36
            - {table: *9, row: ["53", t], count: 1}
            - {table: *9, row: ["54", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *37
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *133
          fault: null
          steps:
          - *40
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["55"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *38
          - *42
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["55"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *43
          - *44
          - *45
          - *46
          - *47
          - *48
          - *67
          events: *134
          trace: *135
          reached: 0
          exchanges: []
          endings: *136
          logs: {}
          state:
            clock: {start: 1798583663.2079918, length: 3.363544225692749}
            changes:
            - *35
            - *50
            - {table: *9, row: ["55", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *37
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *66
          fault: null
          steps:
          - *40
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["56"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *38
          - *42
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["56"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *43
          - *44
          - *45
          - *46
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["57"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *48
          - *67
          - *82
          - *51
          - *83
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["57"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *84
          - *85
          - *86
          - *137
          - *138
          - *93
          events: [{Answered: 2}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 0}, {Answered: 10}, {Answered: 11}, {Answered: 13}, {Ended: B}, {Answered: 9}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 12}, {Answered: 20}, {Answered: 21}]
          trace: *68
          reached: 0
          exchanges: []
          endings: *34
          logs: {}
          state:
            clock: {start: 1798583666.605422, length: 5.229930400848389}
            changes:
            - *35
            - *36
            - {table: *9, row: ["56", t], count: 1}
            - {table: *9, row: ["57", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *37
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *78
          fault: null
          steps:
          - *40
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["58"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *41
          - *58
          - *42
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["58"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *43
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["59"], count: 1}}, transaction: 3, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *79
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["59"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *80
          - *45
          - *46
          - *89
          - *90
          - *67
          - *82
          events: *139
          trace: *81
          reached: 0
          exchanges: []
          endings: *34
          logs: {}
          state:
            clock: {start: 1798583671.9068522, length: 5.978712320327759}
            changes:
            - *35
            - *36
            - {table: *9, row: ["58", t], count: 1}
            - {table: *9, row: ["59", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *37
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *140
          fault: null
          steps:
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["60"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *10
          - *41
          - *11
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["60"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *12
          - *13
          - *14
          - *15
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Held, reply: Done, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *16
          - *17
          events: [{Answered: 2}, {Ended: B}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 1}, {Answered: 10}, {Answered: 11}]
          trace: *141
          reached: 0
          exchanges: []
          endings: *142
          logs: {}
          state:
            clock: {start: 1798583677.9098568, length: 2.6587085723876953}
            changes:
            - *35
            - *50
            - {table: *9, row: ["60", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *37
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *70
          fault: null
          steps:
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["61"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *10
          - *41
          - *11
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["61"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *12
          - *13
          - *14
          - *15
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["62"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *16
          - *17
          - *18
          - *58
          - *19
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["62"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - *21
          - *22
          - *23
          - *24
          - *25
          - *69
          events: *71
          trace: *72
          reached: 0
          exchanges: []
          endings: *34
          logs: {}
          state:
            clock: {start: 1798583680.6315632, length: 5.88859224319458}
            changes:
            - *35
            - *36
            - {table: *9, row: ["61", t], count: 1}
            - {table: *9, row: ["62", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *37
            delay_queues: []
            has_unread_keys: false
    follow_ups: [[race, 2, {window_end: COMMIT, sources: {was_tried: true, traces: [[{actor: Worker, label: 3797576296, occurrence: 0}, [&143 {file: kinds.py, line: 196, function: worker, is_package: false}, {file: kinds.py, line: 252, function: null, is_package: false}]]], naming_table: [[3797576296, *143]]}, fix: Untried}]]
  unchecked: []
  aborted: null
