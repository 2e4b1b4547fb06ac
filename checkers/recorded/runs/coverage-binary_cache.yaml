Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [accounts, counters, orders, releases, seats, totals, turns]
    indirect: [one_seat]
    routines: [one_seat]
    committing: []
    compound: []
    notifying: []
    triggered: [seats]
    deferred: {seats: [public."One seat"]}
    unique: {accounts: ["1:id"], counters: ["1:id"], orders: ["1:id"], releases: ["1:id"], turns: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [[show, show], false]
    progress: {coverage: {run: [2, 2], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &9 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &10 {slot: A, statement: &1 {Redis: {name: EXISTS, text: 'EXISTS account:1', arguments: [!bytes 'account:1'], keys: [[EXISTS, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &11 {slot: A, statement: &3 {Sql: [[SELECT plan FROM accounts WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &4 {Rows: {columns: [plan], first: ["'free'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    \uFFFD \u0333\uFFFD\uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  Ifr\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 221, 9, 204, 179, 175, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &12 {slot: B, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &13 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &14 [&22 [{id: &6 {actor: A, label: 2476171513, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &51 [&23 {id: &28 {actor: A, label: 1248188062, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], &52 [&81 {id: &21 {actor: A, label: 119499633, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: &5 {actor: B, label: 2476171513, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &7 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798746302.6737933, length: 0.6662671566009521}
          changes: []
          calls: []
          violation: null
          keys: [[[0, !bytes 'account:1'], "\\x001101dd09ccb3afcdda41ffffffff04084966726565"]]
          persistent_keys: [[0, !bytes 'account:1']]
          expired_keys: []
          ports: &8 [12270, 12749, 19182, 23477, 33149, 33705, 34377, 34397, 35017, 35397, 37087, 37495, 37509, 37681, 38883, 39663, 39765, 40113, 42605, 43377, 45787, 46077]
          delay_queues: []
          has_unread_keys: false
      - plan: &15 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &16 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET account:1    \uFFFD\uFFFD\uFFFD\uFFFD\uFFFD\uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 227, 195, 249, 179, 175, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &18 {slot: A, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: &20 [&26 [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&27 {id: &24 {actor: B, label: 1248188062, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &25 {actor: B, label: 119499633, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], &60 [&72 {id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *7
        logs: {}
        state:
          clock: {start: 1798746303.3653178, length: 0.6397044658660889}
          changes: []
          calls: []
          violation: null
          keys: [[[0, !bytes 'account:1'], "\\x001101e3c3f9b3afcdda41ffffffff04084966726565"]]
          persistent_keys: [[0, !bytes 'account:1']]
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: *9
        fault: null
        steps:
        - *10
        - *11
        - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    \uFFFDY\uFFFD\uFFFD\uFFFD\uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 213, 89, 151, 179, 175, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *12
        events: *13
        trace: *14
        reached: 0
        exchanges: []
        endings: *7
        logs: {}
        state:
          clock: {start: 1798746301.6150973, length: 0.9651896953582764}
          changes: []
          calls: []
          violation: null
          keys: [[[0, !bytes 'account:1'], "\\x001101d55997b3afcdda41ffffffff04084966726565"]]
          persistent_keys: [[0, !bytes 'account:1']]
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *15
          fault: null
          steps:
          - *16
          - *17
          - {slot: B, statement: {Redis: {name: SET, text: "SET account:1    9 {\uFFFD\uFFFD\uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 57, 9, 123, 180, 175, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *18
          events: *19
          trace: *20
          reached: 0
          exchanges: []
          endings: *7
          logs: {}
          state:
            clock: {start: 1798746305.317462, length: 0.6805276870727539}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'account:1'], "\\x00110139097bb4afcdda41ffffffff04084966726565"]]
            persistent_keys: [[0, !bytes 'account:1']]
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &83 {order: [A, B], pauses: [*21], swaps_workers: false}
            fault: null
            steps:
            - *10
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &79 {slot: A, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    \uFFFD&-\uFFFD\uFFFD\uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 250, 38, 45, 180, 175, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET account:1    \uFFFDIL\uFFFD\uFFFD\uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 144, 73, 76, 180, 175, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *22
            - &80 [*23, 2]
            - [{id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &89 [&85 {id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: *7
            logs: {}
            state:
              clock: {start: 1798746304.2515674, length: 1.0089409351348877}
              changes: []
              calls: []
              violation: null
              keys: [[[0, !bytes 'account:1'], "\\x001101fa262db4afcdda41ffffffff04084966726565"]]
              persistent_keys: [[0, !bytes 'account:1']]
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
            plan: {order: [B, A], pauses: [*25], swaps_workers: false}
            fault: null
            steps:
            - *16
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET account:1    \uFFFDq\uFFFD\uFFFD\uFFFD\uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 159, 113, 183, 180, 175, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *3, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    \uFFFD\uFFFD\u0674\uFFFD\uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  Ifr\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 232, 245, 217, 180, 175, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *26
            - [*27, 2]
            - [&96 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - &104 [&97 {id: *28, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &105 [&98 {id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: *7
            logs: {}
            state:
              clock: {start: 1798746306.106221, length: 1.3423974514007568}
              changes: []
              calls: []
              violation: null
              keys: [[[0, !bytes 'account:1'], "\\x0011019f71b7b4afcdda41ffffffff04084966726565"]]
              persistent_keys: [[0, !bytes 'account:1']]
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
  - operations: [[upgrade, upgrade], false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *9
        fault: null
        steps: &40
        - &43 {slot: A, statement: &29 {Sql: [[UPDATE accounts SET plan = 'gold' WHERE id = 1, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &30 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &31 {Redis: {name: DEL, text: 'DEL account:1', arguments: [!bytes 'account:1'], keys: [[DEL, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - &44 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *29, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *30, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: *31, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &41 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &42
        - &46 [{id: &36 {actor: A, label: 3729002321, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &37 {actor: A, label: 4276202776, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &38 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &53 [&82 {id: &33 {actor: B, label: 3729002321, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &54 [{id: &34 {actor: B, label: 4276202776, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &55 [{id: &35 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *7
        logs: {}
        state:
          clock: {start: 1798746308.9541366, length: 1.1662304401397705}
          changes: &39
          - table: &32
              name: accounts
              columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: plan, is_key: false, data_type: "", is_generated: false}, {name: data, is_key: false, data_type: "", is_generated: false}]
              quoted: public.accounts
              is_view: false
            row: ["1", free, "\\x00"]
            count: -1
          - table: *32
            row: ["1", gold, "\\x00"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: *15
        fault: null
        steps:
        - &47 {slot: B, statement: *29, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *30, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &56 {slot: B, statement: *31, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *29, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *30, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: *31, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &57 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - &50 [&69 {id: *33, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &58 [&70 {id: *34, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &59 [&71 {id: *35, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *36, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *37, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *38, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *7
        logs: {}
        state:
          clock: {start: 1798746310.1835861, length: 1.0496671199798584}
          changes: *39
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: *9
        fault: null
        steps: *40
        events: *41
        trace: *42
        reached: 0
        exchanges: []
        endings: *7
        logs: {}
        state:
          clock: {start: 1798746307.510131, length: 1.3461644649505615}
          changes: *39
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
            plan: {order: [A, B], pauses: [*37], swaps_workers: false}
            fault: null
            steps:
            - *43
            - {slot: B, statement: *29, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *30, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *31, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *44
            - *45
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 2}, {Waited: 1}, {Answered: 2}, {Answered: 3}, {Answered: 1}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
            trace:
            - *46
            - &91 [&84 {id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - [{id: *37, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *38, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *34, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *35, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *7
            logs: {}
            state:
              clock: {start: 1798746311.4966123, length: 0.8145575523376465}
              changes: *39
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
      - Schedule:
          run:
            plan: &94 {order: [B, A], pauses: [*34], swaps_workers: false}
            fault: null
            steps:
            - *47
            - {slot: A, statement: *29, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *30, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &68 {slot: B, statement: *31, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *48
            - *49
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 2}, {Waited: 1}, {Answered: 2}, {Answered: 3}, {Answered: 1}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace:
            - *50
            - [{id: *36, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - &99 [{id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &106 [&100 {id: *35, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *37, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *38, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *7
            logs: {}
            state:
              clock: {start: 1798746333.0381954, length: 0.9541528224945068}
              changes: *39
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
          count: 2
    follow_ups: []
  - operations: [[show, upgrade], false]
    progress: {coverage: {run: [4, 8], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *9
        fault: null
        steps:
        - *10
        - *11
        - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    \uFFFD@m\uFFFD\uFFFD\uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 255, 64, 109, 182, 175, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &64 {slot: B, statement: *29, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *30, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &65 {slot: B, statement: *31, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &66 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *41
        trace: &67
        - *22
        - *51
        - *52
        - *53
        - *54
        - *55
        reached: 0
        exchanges: []
        endings: *7
        logs: {}
        state:
          clock: {start: 1798746313.407595, length: 0.9792430400848389}
          changes: *39
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: *15
        fault: null
        steps:
        - *47
        - *56
        - *48
        - &61 {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &62 {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &90 {Rows: {columns: [plan], first: ["'gold'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    \uFFFD\uFFFD\u0DAF\uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  Igold", arguments: [!bytes 'account:1', [0, 17, 1, 223, 220, 224, 182, 175, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 103, 111, 108, 100]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *57
        trace: &63
        - *50
        - *58
        - *59
        - *60
        - &73 [{id: *28, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &74 [{id: *21, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *7
        logs: {}
        state:
          clock: {start: 1798746314.4358554, length: 1.148608922958374}
          changes: *39
          calls: []
          violation: null
          keys: [[[0, !bytes 'account:1'], "\\x001101dfdce0b6afcdda41ffffffff040849676f6c64"]]
          persistent_keys: [[0, !bytes 'account:1']]
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *15
          fault: null
          steps:
          - *47
          - *56
          - *48
          - *61
          - *62
          - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    C\uFFFDz\uFFFD\uFFFD\uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  Ig\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 67, 199, 122, 183, 175, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 103, 111, 108, 100]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *57
          trace: *63
          reached: 0
          exchanges: []
          endings: *7
          logs: {}
          state:
            clock: {start: 1798746316.48195, length: 1.4777195453643799}
            changes: *39
            calls: []
            violation: null
            keys: [[[0, !bytes 'account:1'], "\\x00110143c77ab7afcdda41ffffffff040849676f6c64"]]
            persistent_keys: [[0, !bytes 'account:1']]
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *9
          fault: null
          steps:
          - *10
          - *11
          - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    \uFFFD \uFFFD\uFFFD\uFFFD\uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 130, 29, 168, 183, 175, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *64
          - *65
          - *66
          events: *41
          trace: *67
          reached: 0
          exchanges: []
          endings: *7
          logs: {}
          state:
            clock: {start: 1798746318.045516, length: 1.0145652294158936}
            changes: *39
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *15
          fault: null
          steps:
          - *47
          - *56
          - *48
          - *61
          - *62
          - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    0\uFFFD#\uFFFD\uFFFD\uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  Ig\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 48, 187, 35, 184, 175, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 103, 111, 108, 100]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *57
          trace: *63
          reached: 0
          exchanges: []
          endings: *7
          logs: {}
          state:
            clock: {start: 1798746319.1434047, length: 1.456739902496338}
            changes: *39
            calls: []
            violation: null
            keys: [[[0, !bytes 'account:1'], "\\x00110130bb23b8afcdda41ffffffff040849676f6c64"]]
            persistent_keys: [[0, !bytes 'account:1']]
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *9
          fault: null
          steps:
          - *10
          - *11
          - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    \uFFFD\uFFFDR\uFFFD\uFFFD\uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 191, 241, 82, 184, 175, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *64
          - *65
          - *66
          events: *41
          trace: *67
          reached: 0
          exchanges: []
          endings: *7
          logs: {}
          state:
            clock: {start: 1798746320.697944, length: 1.3326029777526855}
            changes: *39
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *15
          fault: null
          steps:
          - *10
          - &75 {slot: B, statement: *29, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *30, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *68
          - &76 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *62
          - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    \uFFFD \u02B8\uFFFD\uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  Igo\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 238, 9, 202, 184, 175, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 103, 111, 108, 100]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &77 [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: A}]
          trace: &78
          - &95 [*69, 1]
          - &102 [*70, 2]
          - [*71, 3]
          - [*72, 0]
          - *73
          - *74
          reached: 0
          exchanges: []
          endings: *7
          logs: {}
          state:
            clock: {start: 1798746322.087957, length: 1.0936832427978516}
            changes: *39
            calls: []
            violation: null
            keys: [[[0, !bytes 'account:1'], "\\x001101ee09cab8afcdda41ffffffff040849676f6c64"]]
            persistent_keys: [[0, !bytes 'account:1']]
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *15
          fault: null
          steps:
          - *47
          - *56
          - *48
          - *61
          - *62
          - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    {\uFFFDE\uFFFD\uFFFD\uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  Ig\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 123, 136, 69, 185, 175, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 103, 111, 108, 100]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *57
          trace: *63
          reached: 0
          exchanges: []
          endings: *7
          logs: {}
          state:
            clock: {start: 1798746323.2387552, length: 1.8708550930023193}
            changes: *39
            calls: []
            violation: null
            keys: [[[0, !bytes 'account:1'], "\\x0011017b8845b9afcdda41ffffffff040849676f6c64"]]
            persistent_keys: [[0, !bytes 'account:1']]
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *15
          fault: null
          steps:
          - *10
          - *75
          - *68
          - *76
          - *62
          - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    \uFFFD\u024B\uFFFD\uFFFD\uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  Igo\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 193, 201, 139, 185, 175, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 103, 111, 108, 100]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *77
          trace: *78
          reached: 0
          exchanges: []
          endings: *7
          logs: {}
          state:
            clock: {start: 1798746325.19917, length: 1.0260543823242188}
            changes: *39
            calls: []
            violation: null
            keys: [[[0, !bytes 'account:1'], "\\x001101c1c98bb9afcdda41ffffffff040849676f6c64"]]
            persistent_keys: [[0, !bytes 'account:1']]
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *9
          fault: null
          steps:
          - *10
          - *75
          - *79
          - {slot: A, statement: {Redis: {name: SET, text: "SET account:1     \uFFFD\u01B9\uFFFD\uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  Ifr\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 17, 198, 198, 185, 175, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *65
          - *76
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace:
          - *22
          - *80
          - [*81, 3]
          - [*82, 1]
          - *54
          - *55
          reached: 0
          exchanges: []
          endings: *7
          logs: {}
          state:
            clock: {start: 1798746326.2795627, length: 0.9291131496429443}
            changes: *39
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *83
            fault: null
            steps:
            - *10
            - *11
            - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    \uFFFDR \uFFFD\uFFFD\uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 206, 82, 17, 183, 175, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *64
            - &86 {slot: B, statement: *31, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *66
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *22
            - *51
            - [*84, 3]
            - &87 [&92 {id: *34, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &88 [&93 {id: *35, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [*85, 2]
            reached: 1
            exchanges: []
            endings: *7
            logs: {}
            state:
              clock: {start: 1798746315.6962097, length: 0.7173914909362793}
              changes: *39
              calls: []
              violation: null
              keys: [[[0, !bytes 'account:1'], "\\x001101ce5211b7afcdda41ffffffff04084966726565"]]
              persistent_keys: [[0, !bytes 'account:1']]
              expired_keys: []
              ports: *8
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *83
            fault: null
            steps:
            - *10
            - *11
            - {slot: B, statement: *29, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *30, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    [ \uFFFD\uFFFD\uFFFD\uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 91, 7, 255, 185, 175, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *86
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 3}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *22
            - *51
            - [*84, 2]
            - *87
            - *88
            - *89
            reached: 1
            exchanges: []
            endings: *7
            logs: {}
            state:
              clock: {start: 1798746327.2505698, length: 0.9140946865081787}
              changes: *39
              calls: []
              violation: null
              keys: [[[0, !bytes 'account:1'], "\\x0011015b07ffb9afcdda41ffffffff04084966726565"]]
              persistent_keys: [[0, !bytes 'account:1']]
              expired_keys: []
              ports: *8
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[cache, 1], {opener: *28, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*28], swaps_workers: false}
            fault: null
            steps:
            - *10
            - *75
            - {slot: A, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *90, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *45
            - *76
            - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    \uFFFD\uFFFD}\uFFFD\uFFFD\uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  Ig\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 152, 221, 125, 186, 175, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 103, 111, 108, 100]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace:
            - *22
            - *91
            - [*92, 3]
            - [*93, 4]
            - [{id: *28, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [*85, 5]
            reached: 1
            exchanges: []
            endings: *7
            logs: {}
            state:
              clock: {start: 1798746329.0114539, length: 1.016643762588501}
              changes: *39
              calls: []
              violation: null
              keys: [[[0, !bytes 'account:1'], "\\x00110198dd7dbaafcdda41ffffffff040849676f6c64"]]
              persistent_keys: [[0, !bytes 'account:1']]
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
            plan: *94
            fault: null
            steps:
            - *10
            - *75
            - {slot: B, statement: *31, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &101 {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    b  \uFFFD\uFFFD\uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 98, 18, 11, 188, 175, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *76
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
            trace:
            - *95
            - &103 [*96, 0]
            - [*97, 3]
            - [*98, 4]
            - *99
            - [*100, 5]
            reached: 1
            exchanges: []
            endings: *7
            logs: {}
            state:
              clock: {start: 1798746335.1888015, length: 1.0602641105651855}
              changes: *39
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
            plan: {order: [B, A], pauses: [*35], swaps_workers: false}
            fault: null
            steps:
            - *10
            - *75
            - *68
            - *76
            - *101
            - {slot: A, statement: {Redis: {name: SET, text: "SET account:1     \uFFFDa\uFFFD\uFFFD\uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  If\u2026", arguments: [!bytes 'account:1', [0, 17, 1, 28, 236, 97, 188, 175, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *95
            - *102
            - *103
            - *104
            - *105
            - *106
            reached: 1
            exchanges: []
            endings: *7
            logs: {}
            state:
              clock: {start: 1798746336.318071, length: 1.2555108070373535}
              changes: *39
              calls: []
              violation: null
              keys: [[[0, !bytes 'account:1'], "\\x0011011cec61bcafcdda41ffffffff04084966726565"]]
              persistent_keys: [[0, !bytes 'account:1']]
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
            plan: {order: [A, B], pauses: [*21, *35], swaps_workers: false}
            fault: null
            steps:
            - *10
            - *75
            - *79
            - {slot: A, statement: {Redis: {name: SET, text: "SET account:1    7 \uBF2F\uFFFD\uFFFDA\uFFFD\uFFFD\uFFFD\uFFFD  Ifree", arguments: [!bytes 'account:1', [0, 17, 1, 55, 28, 235, 188, 175, 205, 218, 65, 255, 255, 255, 255, 4, 8, 73, 102, 114, 101, 101]], keys: [[SET, !bytes 'account:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *86
            - *76
            events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Paused: 5}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace:
            - *22
            - *80
            - *91
            - *87
            - [{id: *21, position: 0, pauses_before: 2, is_uncontended: false}, 3]
            - [{id: *35, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: []
            endings: *7
            logs: {}
            state:
              clock: {start: 1798746338.505634, length: 1.2864785194396973}
              changes: *39
              calls: []
              violation: null
              keys: [[[0, !bytes 'account:1'], "\\x001101371cebbcafcdda41ffffffff04084966726565"]]
              persistent_keys: [[0, !bytes 'account:1']]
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
  independent: []
  aborted: null
