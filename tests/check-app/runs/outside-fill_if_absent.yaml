Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, events, items], indirect: [has_room], routines: [has_room], committing: [], compound: [], notifying: [], triggered: [bookings], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [3, 4], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &21
        - &15 {slot: A, statement: &4 {Sql: [[UPDATE items SET n = 20 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &16 {slot: A, statement: &6 {Redis: {name: DEL, text: 'DEL price:1', arguments: [!bytes 'price:1'], keys: [[DEL, !bytes 'price:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &2 {Redis: {name: GET, text: 'GET price:1', arguments: [!bytes 'price:1'], keys: [[GET, !bytes 'price:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: &3 {Sql: [[SELECT n FROM items WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &57 {Rows: {columns: [n], first: ["20"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: {Redis: {name: SET, text: 'SET price:1 20 NX EX 3600', arguments: [!bytes 'price:1', [50, 48], [78, 88], [69, 88], !bytes "3600"], keys: [[SET, !bytes 'price:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &23
        - [&31 {id: &10 {actor: A, label: 2210916134, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&32 {id: &11 {actor: A, label: 3305517998, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&33 {id: &7 {actor: B, label: 1078469507, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]
        - &34 [{id: &8 {actor: B, label: 2677614085, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &35 [{id: &9 {actor: B, label: 234251647, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: []
        endings: &24 {A: &17 {has_succeeded: true, exit: {Code: 0}, stdout: "0\n", stderr: ""}, B: &12 {has_succeeded: true, exit: {Code: 0}, stdout: "OK\n", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798583168.5567608, length: 0.9522085189819336}
          changes: &13
          - table: &1 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}, {name: is_done, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "10", f]
            count: -1
          - table: *1
            row: ["1", "20", f]
            count: 1
          calls: []
          violation: null
          keys: [[[0, !bytes 'price:1'], "20"]]
          expired_keys: []
          ports: &14 [18330, 20928, 24181, 28929, 32783, 33645, 34757, 35853, 35993, 37217, 37221, 37573, 39177, 39379, 39491, 40239, 41037, 42719, 43473, 43575, 44213, 45565]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &25
        - &18 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &47 {Rows: {columns: [n], first: ["10"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: &39 {Redis: {name: SET, text: 'SET price:1 10 NX EX 3600', arguments: [!bytes 'price:1', [49, 48], [78, 88], [69, 88], !bytes "3600"], keys: [[SET, !bytes 'price:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: A, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: A, statement: *6, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &26 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &27
        - &41 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &42 [&49 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&43 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&44 {id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &45 [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: []
        endings: &28 {A: {has_succeeded: true, exit: {Code: 0}, stdout: "1\n", stderr: ""}, B: *12}
        logs: {}
        state:
          clock: {start: 1798583169.5586216, length: 0.922835111618042}
          changes: *13
          calls: []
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
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}]
        trace: [[{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: {A: *17}
        logs: {}
        state:
          clock: {start: 1798583170.5335557, length: 0.3318629264831543}
          changes: *13
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *18
        - *19
        - *20
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
        trace: [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: {B: *12}
        logs: {}
        state:
          clock: {start: 1798583170.8791084, length: 0.6225934028625488}
          changes: []
          calls: []
          violation: null
          keys: [[[0, !bytes 'price:1'], "10"]]
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *21
        events: *22
        trace: *23
        reached: 0
        exchanges: []
        endings: *24
        logs: {}
        state:
          clock: {start: 1798583171.5671866, length: 0.9519760608673096}
          changes: *13
          calls: []
          violation: null
          keys: [[[0, !bytes 'price:1'], "20"]]
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: []
          endings: *28
          logs: {}
          state:
            clock: {start: 1798583173.7639713, length: 0.8767518997192383}
            changes: *13
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *21
          events: *22
          trace: *23
          reached: 0
          exchanges: []
          endings: *24
          logs: {}
          state:
            clock: {start: 1798583174.6902514, length: 1.027357816696167}
            changes: *13
            calls: []
            violation: null
            keys: [[[0, !bytes 'price:1'], "20"]]
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: []
          endings: *28
          logs: {}
          state:
            clock: {start: 1798583175.7440674, length: 0.8735544681549072}
            changes: *13
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: &36
          - *18
          - &46 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - *30
          events: &37 [{Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}]
          trace: &38
          - &56 [*31, 1]
          - [*32, 2]
          - [*33, 0]
          - *34
          - *35
          reached: 0
          exchanges: []
          endings: *24
          logs: {}
          state:
            clock: {start: 1798583176.6578932, length: 0.6959669589996338}
            changes: *13
            calls: []
            violation: null
            keys: [[[0, !bytes 'price:1'], "20"]]
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *21
          events: *22
          trace: *23
          reached: 0
          exchanges: []
          endings: *24
          logs: {}
          state:
            clock: {start: 1798583177.3765247, length: 1.738419532775879}
            changes: *13
            calls: []
            violation: null
            keys: [[[0, !bytes 'price:1'], "20"]]
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *36
          events: *37
          trace: *38
          reached: 0
          exchanges: []
          endings: *24
          logs: {}
          state:
            clock: {start: 1798583179.1631424, length: 1.0501925945281982}
            changes: *13
            calls: []
            violation: null
            keys: [[[0, !bytes 'price:1'], "20"]]
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *18
          - *19
          - {slot: A, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &48 {slot: B, statement: *39, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *40
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Ended: A}]
          trace:
          - *41
          - *42
          - [*43, 3]
          - [*44, 2]
          - *45
          reached: 0
          exchanges: []
          endings: *28
          logs: {}
          state:
            clock: {start: 1798583180.2628758, length: 0.5719759464263916}
            changes: *13
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &50 {order: [B, A], pauses: [*9]}
            fault: null
            steps:
            - *18
            - *46
            - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *47, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *48
            - &52 {slot: A, statement: *6, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *41
            - [*49, 2]
            - &58 [&53 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - &54 [&59 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&55 {id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: *24
            logs: {}
            state:
              clock: {start: 1798583172.922735, length: 0.8073601722717285}
              changes: *13
              calls: []
              violation: null
              keys: [[[0, !bytes 'price:1'], "10"]]
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *50
            fault: null
            steps:
            - *18
            - *19
            - *20
            - *51
            - *52
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *41
            - *42
            - [*53, 3]
            - *54
            - [*55, 2]
            reached: 1
            exchanges: []
            endings: *24
            logs: {}
            state:
              clock: {start: 1798583180.8751988, length: 0.852189302444458}
              changes: *13
              calls: []
              violation: null
              keys: [[[0, !bytes 'price:1'], "10"]]
              expired_keys: []
              ports: *14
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
            - *18
            - *46
            - {slot: A, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            - *30
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *56
            - [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: []
            endings: *28
            logs: {}
            state:
              clock: {start: 1798583181.7749565, length: 1.1367948055267334}
              changes: *13
              calls: []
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
          count: 3
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*8]}
            fault: null
            steps:
            - *18
            - *46
            - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *57, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Ended: B}]
            trace:
            - *41
            - *58
            - [*59, 3]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [*55, 4]
            reached: 1
            exchanges: []
            endings: *24
            logs: {}
            state:
              clock: {start: 1798583182.9680982, length: 0.7057657241821289}
              changes: *13
              calls: []
              violation: null
              keys: [[[0, !bytes 'price:1'], "20"]]
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups: [[cache, 1, {window_end: null, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  aborted: null
