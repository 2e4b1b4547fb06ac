Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
  catalog:
    tables: [accounts, counters, orders, releases, seats, totals, turns]
    indirect: [one_seat]
    routines: [one_seat]
    committing: []
    compound: []
    notifying: []
    triggered: [seats]
    deferred: {seats: [public."One seat"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  pairs:
  - cast: [[show, show], false]
    progress: {coverage: {run: [2, 2], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - &9 {slot: A, statement: &1 {Redis: {name: EXISTS, text: 'EXISTS account:1', arguments: [!bytes 'account:1'], keys: [[EXISTS, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &10 {slot: A, statement: &3 {Sql: [[SELECT plan FROM accounts WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &4 {Rows: {columns: [plan], first: ["'free'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    `!\u079F \uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  Ifr\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 96, 33, 222, 159, 16, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: B, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &18 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &19 [&51 [&20 {id: &6 {actor: A, label: 2476171513, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &52 [&21 {id: &11 {actor: A, label: 1248188062, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], &53 [&74 {id: &12 {actor: A, label: 119499633, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: &5 {actor: B, label: 2476171513, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &7 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798583407.159242, length: 0.48631930351257324}
          changes: []
          calls: []
          violation: null
          keys: [[[0, !bytes 'account:1'], "\\x0011016021de9f10cdda41ffffffff04084966726565"]]
          expired_keys: []
          ports: &8 [12486, 16075, 20793, 28033, 33065, 33625, 34481, 35937, 36111, 37169, 37633, 38341, 38709, 38987, 39349, 39411, 40085, 40159, 44863, 45083, 45313, 45715]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &13 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &14 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET account:1    \uFFFD  \uFFFD \uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 202, 24, 22, 160, 16, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: [&23 [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&24 {id: &15 {actor: B, label: 1248188062, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &16 {actor: B, label: 119499633, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], &61 [&83 {id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *7
        logs: {}
        state:
          clock: {start: 1798583407.6826913, length: 0.8405826091766357}
          changes: []
          calls: []
          violation: null
          keys: [[[0, !bytes 'account:1'], "\\x001101ca1816a010cdda41ffffffff04084966726565"]]
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *9
        - *10
        - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    , K\uFFFD \uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 44, 14, 75, 160, 16, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &39 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
        trace: &62 [[{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: &40 {A: *2}
        logs: {}
        state:
          clock: {start: 1798583408.5652058, length: 0.6529886722564697}
          changes: []
          calls: []
          violation: null
          keys: [[[0, !bytes 'account:1'], "\\x0011012c0e4ba010cdda41ffffffff04084966726565"]]
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *13
        - *14
        - {slot: B, statement: {Redis: {name: SET, text: "SET account:1    \uFFFD\uC220 \uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  Ifree", arguments: [!bytes 'account:1', [0, 17, 1, 221, 236, 136, 160, 16, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &44 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
        trace: [[{id: *5, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: &45 {B: *2}
        logs: {}
        state:
          clock: {start: 1798583409.2464046, length: 0.9366979598999023}
          changes: []
          calls: []
          violation: null
          keys: [[[0, !bytes 'account:1'], "\\x001101ddec88a010cdda41ffffffff04084966726565"]]
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - *9
        - *10
        - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    \uFFFD\u0436\uFFFD \uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  Ifr\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 137, 208, 182, 160, 16, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *17
        events: *18
        trace: *19
        reached: 0
        exchanges: []
        endings: *7
        logs: {}
        state:
          clock: {start: 1798583410.2262821, length: 0.7321536540985107}
          changes: []
          calls: []
          violation: null
          keys: [[[0, !bytes 'account:1'], "\\x00110189d0b6a010cdda41ffffffff04084966726565"]]
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &86 {order: [A, B], pauses: [*12]}
            fault: null
            steps:
            - *13
            - &22 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &72 {slot: A, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    \uFFFD \uFFFD\uFFFD \uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 214, 30, 254, 160, 16, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET account:1    oe \uFFFD \uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 111, 101, 23, 161, 16, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - [*20, 1]
            - &73 [*21, 2]
            - [{id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &92 [&88 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: *7
            logs: {}
            state:
              clock: {start: 1798583411.3533018, length: 1.0647594928741455}
              changes: []
              calls: []
              violation: null
              keys: [[[0, !bytes 'account:1'], "\\x001101d61efea010cdda41ffffffff04084966726565"]]
              expired_keys: []
              ports: *8
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*16]}
            fault: null
            steps:
            - *13
            - *22
            - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET account:1    \uFFFD\uFFFD;\uFFFD \uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 218, 231, 59, 161, 16, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *3, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    \uFFFDBV\uFFFD \uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 213, 66, 86, 161, 16, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *23
            - [*24, 2]
            - [&98 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - &105 [&99 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &106 [&100 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: *7
            logs: {}
            state:
              clock: {start: 1798583412.5234177, length: 0.8851962089538574}
              changes: []
              calls: []
              violation: null
              keys: [[[0, !bytes 'account:1'], "\\x001101dae73ba110cdda41ffffffff04084966726565"]]
              expired_keys: []
              ports: *8
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  - cast: [[upgrade, upgrade], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &46
        - &36 {slot: A, statement: &25 {Sql: [[UPDATE accounts SET plan = 'gold' WHERE id = 1, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &26 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: A, statement: &27 {Redis: {name: DEL, text: 'DEL account:1', arguments: [!bytes 'account:1'], keys: [[DEL, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *25, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *26, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: B, statement: *27, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &47 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &48
        - [&50 {id: &32 {actor: A, label: 3729002321, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &33 {actor: A, label: 4276202776, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &34 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &54 [&75 {id: &29 {actor: B, label: 3729002321, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &55 [{id: &30 {actor: B, label: 4276202776, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &56 [{id: &31 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *7
        logs: {}
        state:
          clock: {start: 1798583417.162743, length: 1.240558385848999}
          changes: &35
          - table: &28
              name: accounts
              columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: plan, is_key: false, data_type: "", is_generated: false}, {name: data, is_key: false, data_type: "", is_generated: false}]
              quoted: public.accounts
              is_view: false
            row: ["1", free, "\\x00"]
            count: -1
          - table: *28
            row: ["1", gold, "\\x00"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &41 {slot: B, statement: *25, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *26, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *27, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *25, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *26, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *27, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &57 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - &58 [&80 {id: *29, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &59 [&81 {id: *30, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &60 [&82 {id: *31, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *32, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *33, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *34, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *7
        logs: {}
        state:
          clock: {start: 1798583418.4628322, length: 0.8499670028686523}
          changes: *35
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *36
        - *37
        - *38
        events: *39
        trace: [[{id: *32, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *33, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *34, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: *40
        logs: {}
        state:
          clock: {start: 1798583419.3344226, length: 0.3889029026031494}
          changes: *35
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps: &63
        - *41
        - *42
        - *43
        events: *44
        trace: &64 [[{id: *29, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *30, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *31, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: *45
        logs: {}
        state:
          clock: {start: 1798583419.7507257, length: 0.4366466999053955}
          changes: *35
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *46
        events: *47
        trace: *48
        reached: 0
        exchanges: []
        endings: *7
        logs: {}
        state:
          clock: {start: 1798583420.2134368, length: 0.9117105007171631}
          changes: *35
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*33]}
            fault: null
            steps:
            - *41
            - {slot: A, statement: *25, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *26, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *27, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *49
            - *43
            events: [{Answered: 1}, {Paused: 2}, {Waited: 0}, {Answered: 2}, {Answered: 3}, {Answered: 0}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
            trace:
            - [*50, 1]
            - [&87 {id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [{id: *33, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *30, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *31, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *7
            logs: {}
            state:
              clock: {start: 1798583421.4353004, length: 0.6445779800415039}
              changes: *35
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *8
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  - cast: [[show, upgrade], false]
    progress: {coverage: {run: [4, 8], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - *9
        - *10
        - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    V\uFFFDQ\uFFFD \uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 86, 185, 81, 164, 16, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &65 {slot: B, statement: *25, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *26, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &66 {slot: B, statement: *27, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &67 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *47
        trace: &68
        - *51
        - *52
        - *53
        - *54
        - *55
        - *56
        reached: 0
        exchanges: []
        endings: *7
        logs: {}
        state:
          clock: {start: 1798583424.5527134, length: 1.5035295486450195}
          changes: *35
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - *41
        - *42
        - *43
        - &69 {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &70 {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &93 {Rows: {columns: [plan], first: ["'gold'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    ~T\u06E4 \uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  Igo\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 126, 84, 219, 164, 16, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 103, 111, 108, 100]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *57
        trace: &71
        - *58
        - *59
        - *60
        - *61
        - &84 [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &85 [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *7
        logs: {}
        state:
          clock: {start: 1798583426.1170864, length: 1.3685779571533203}
          changes: *35
          calls: []
          violation: null
          keys: [[[0, !bytes 'account:1'], "\\x0011017e54dba410cdda41ffffffff040849676f6c64"]]
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *9
        - *10
        - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    d\uFFFD \uFFFD \uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 100, 230, 15, 165, 16, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *39
        trace: *62
        reached: 0
        exchanges: []
        endings: *40
        logs: {}
        state:
          clock: {start: 1798583427.565103, length: 0.7358353137969971}
          changes: []
          calls: []
          violation: null
          keys: [[[0, !bytes 'account:1'], "\\x00110164e60fa510cdda41ffffffff04084966726565"]]
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps: *63
        events: *44
        trace: *64
        reached: 0
        exchanges: []
        endings: *45
        logs: {}
        state:
          clock: {start: 1798583428.315408, length: 0.5244481563568115}
          changes: *35
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - *9
        - *10
        - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    \uFFFDV[\uFFFD \uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 151, 86, 91, 165, 16, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *65
        - *66
        - *67
        events: *47
        trace: *68
        reached: 0
        exchanges: []
        endings: *7
        logs: {}
        state:
          clock: {start: 1798583428.884282, length: 1.263575792312622}
          changes: *35
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *41
          - *42
          - *43
          - *69
          - *70
          - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    \uFFFD\uFFFD \uFFFD \uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  Ig\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 177, 195, 6, 166, 16, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 103, 111, 108, 100]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *57
          trace: *71
          reached: 0
          exchanges: []
          endings: *7
          logs: {}
          state:
            clock: {start: 1798583431.1426566, length: 0.9749090671539307}
            changes: *35
            calls: []
            violation: null
            keys: [[[0, !bytes 'account:1'], "\\x001101b1c306a610cdda41ffffffff040849676f6c64"]]
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *9
          - *10
          - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    h\uFFFD<\uFFFD \uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 104, 176, 60, 166, 16, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *65
          - *66
          - *67
          events: *47
          trace: *68
          reached: 0
          exchanges: []
          endings: *7
          logs: {}
          state:
            clock: {start: 1798583432.1826537, length: 1.3755557537078857}
            changes: *35
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *41
          - *42
          - *43
          - *69
          - *70
          - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    &5\uFFFD\uFFFD \uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  Ig\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 38, 53, 175, 166, 16, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 103, 111, 108, 100]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *57
          trace: *71
          reached: 0
          exchanges: []
          endings: *7
          logs: {}
          state:
            clock: {start: 1798583433.57132, length: 1.17372727394104}
            changes: *35
            calls: []
            violation: null
            keys: [[[0, !bytes 'account:1'], "\\x0011012635afa610cdda41ffffffff040849676f6c64"]]
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *9
          - &76 {slot: B, statement: *25, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *26, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *72
          - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    \uFFFD \u0526 \uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  Ifr\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 157, 18, 212, 166, 16, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *66
          - &77 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: &78 [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace: &79
          - *51
          - *73
          - [*74, 3]
          - [*75, 1]
          - *55
          - *56
          reached: 0
          exchanges: []
          endings: *7
          logs: {}
          state:
            clock: {start: 1798583434.776848, length: 0.6186072826385498}
            changes: *35
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *9
          - *10
          - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    \u06E5 \uFFFD \uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  Ifr\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 219, 165, 4, 167, 16, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *65
          - *66
          - *67
          events: *47
          trace: *68
          reached: 0
          exchanges: []
          endings: *7
          logs: {}
          state:
            clock: {start: 1798583435.4552853, length: 2.446075439453125}
            changes: *35
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *9
          - *76
          - *72
          - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    \uFFFDK\uFFFD\uFFFD \uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 228, 75, 173, 167, 16, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *66
          - *77
          events: *78
          trace: *79
          reached: 0
          exchanges: []
          endings: *7
          logs: {}
          state:
            clock: {start: 1798583437.9666712, length: 0.7984046936035156}
            changes: *35
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *9
          - *76
          - &101 {slot: B, statement: *27, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *77
          - *70
          - {slot: A, statement: {Redis: {name: SET, text: "SET account:1     \uFFFD\uFFFD\uFFFD \uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  Ig\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 28, 237, 237, 167, 16, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 103, 111, 108, 100]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: A}]
          trace:
          - &97 [*80, 1]
          - &103 [*81, 2]
          - [*82, 3]
          - [*83, 0]
          - *84
          - *85
          reached: 0
          exchanges: []
          endings: *7
          logs: {}
          state:
            clock: {start: 1798583438.8078282, length: 0.925180196762085}
            changes: *35
            calls: []
            violation: null
            keys: [[[0, !bytes 'account:1'], "\\x0011011cededa710cdda41ffffffff040849676f6c64"]]
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *86
            fault: null
            steps:
            - *9
            - *10
            - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    u\u9C65 \uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  Ifree", arguments: [!bytes 'account:1', [0, 17, 1, 117, 233, 177, 165, 16, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *65
            - &89 {slot: B, statement: *27, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *67
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *51
            - *52
            - &108 [*87, 3]
            - &90 [&95 {id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &91 [&96 {id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [*88, 2]
            reached: 1
            exchanges: []
            endings: *7
            logs: {}
            state:
              clock: {start: 1798583430.2414277, length: 0.8483867645263672}
              changes: *35
              calls: []
              violation: null
              keys: [[[0, !bytes 'account:1'], "\\x00110175e9b1a510cdda41ffffffff04084966726565"]]
              expired_keys: []
              ports: *8
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *86
            fault: null
            steps:
            - *9
            - *76
            - *72
            - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    \uFFFDr \uFFFD \uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 205, 114, 25, 168, 16, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *89
            - *77
            events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *51
            - *73
            - &94 [*87, 1]
            - *90
            - *91
            - *92
            reached: 1
            exchanges: []
            endings: *7
            logs: {}
            state:
              clock: {start: 1798583439.7690537, length: 0.8030691146850586}
              changes: *35
              calls: []
              violation: null
              keys: [[[0, !bytes 'account:1'], "\\x001101cd7219a810cdda41ffffffff04084966726565"]]
              expired_keys: []
              ports: *8
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11]}
            fault: null
            steps:
            - *9
            - *76
            - {slot: A, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *93, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *49
            - *77
            - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    O S\uFFFD \uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  Ig\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 79, 6, 83, 168, 16, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 103, 111, 108, 100]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace:
            - *51
            - *94
            - [*95, 3]
            - [*96, 4]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [*88, 5]
            reached: 1
            exchanges: []
            endings: *7
            logs: {}
            state:
              clock: {start: 1798583440.646413, length: 0.6609346866607666}
              changes: *35
              calls: []
              violation: null
              keys: [[[0, !bytes 'account:1'], "\\x0011014f0653a810cdda41ffffffff040849676f6c64"]]
              expired_keys: []
              ports: *8
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*30]}
            fault: null
            steps:
            - *9
            - *76
            - {slot: B, statement: *27, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &102 {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    \uFFFD\uFFFD\uFFFD\uFFFD \uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 249, 189, 146, 168, 16, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *77
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
            trace:
            - *97
            - &104 [*98, 0]
            - [*99, 3]
            - [*100, 4]
            - [{id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&107 {id: *31, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *7
            logs: {}
            state:
              clock: {start: 1798583441.3416455, length: 0.9875679016113281}
              changes: *35
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *8
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*31]}
            fault: null
            steps:
            - *9
            - *76
            - *101
            - *77
            - *102
            - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    \uFFFD\uFFFD\u07E8 \uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  Ifr\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 149, 210, 223, 168, 16, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *97
            - *103
            - *104
            - *105
            - *106
            - [*107, 3]
            reached: 1
            exchanges: []
            endings: *7
            logs: {}
            state:
              clock: {start: 1798583442.3628814, length: 1.2862663269042969}
              changes: *35
              calls: []
              violation: null
              keys: [[[0, !bytes 'account:1'], "\\x00110195d2dfa810cdda41ffffffff04084966726565"]]
              expired_keys: []
              ports: *8
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*12, *31]}
            fault: null
            steps:
            - *9
            - *10
            - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    b18\uFFFD \uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 98, 49, 56, 169, 16, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *65
            - *89
            - *67
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace:
            - *51
            - *52
            - *108
            - *90
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *31, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: []
            endings: *7
            logs: {}
            state:
              clock: {start: 1798583444.4457324, length: 0.6421566009521484}
              changes: *35
              calls: []
              violation: null
              keys: [[[0, !bytes 'account:1'], "\\x001101623138a910cdda41ffffffff04084966726565"]]
              expired_keys: []
              ports: *8
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: [[cache, 1, {window_end: null, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  aborted: null
