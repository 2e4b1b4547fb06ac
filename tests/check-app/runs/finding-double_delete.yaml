Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
  catalog: {tables: [accounts, admins, invoices, outbox, posts, retry_log, sessions, settings, tags, totals], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [[double_delete, double_delete], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    evidence:
      serial:
      - plan: &12 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &13
        - &19 {slot: A, statement: &1 {Sql: [[SELECT id FROM posts WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &3 {Sql: [[DELETE FROM posts WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [id], first: [], count: 0}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &14 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &15 [&20 [{id: &7 {actor: A, label: 2117773625, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &18 {actor: A, label: 543133801, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &6 {actor: B, label: 2117773625, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &16 [&22 {slot: A, request: POST /double_delete, status: 200, location: null, is_dropped: false, body: []}, {slot: B, request: POST /double_delete, status: 404, location: null, is_dropped: false, body: []}]
        endings: &17 {A: &9 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &8 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798592337.0020566, length: 1.9906740188598633}
          changes: &10 [{table: {name: posts, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: state, is_key: false, data_type: "", is_generated: false}, {name: version, is_key: false, data_type: "", is_generated: false}], quoted: public.posts, is_view: false}, row: ["1", paid, "1"], count: -1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &11 [12316, 20143, 24842, 27651, 34455, 34691, 35137, 35829, 36321, 38341, 38607, 38799, 39079, 39401, 42821, 43045, 43495, 43701, 44169, 44657, 45107, 45233]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [[{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &21 {actor: B, label: 543133801, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [&23 {slot: B, request: POST /double_delete, status: 200, location: null, is_dropped: false, body: []}, {slot: A, request: POST /double_delete, status: 404, location: null, is_dropped: false, body: []}]
        endings: {A: *8, B: *9}
        logs: {}
        state:
          clock: {start: 1798592339.2246406, length: 2.3993489742279053}
          changes: *10
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: *12
        fault: null
        steps: *13
        events: *14
        trace: *15
        reached: 0
        exchanges: *16
        endings: *17
        logs: {}
        state:
          clock: {start: 1798592329.0027068, length: 3.2388768196105957}
          changes: *10
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &24 {order: [A, B], pauses: [*18], swaps_workers: false}
            fault: null
            steps: &25
            - *19
            - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &26 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &27 [*20, [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &28 [*22, *23]
            endings: &29 {A: *9, B: *9}
            logs: {}
            state:
              clock: {start: 1798592342.363403, length: 2.416952133178711}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *24
            fault: null
            steps: *25
            events: *26
            trace: *27
            reached: 1
            exchanges: *28
            endings: *29
            logs: {}
            state:
              clock: {start: 1798592345.2904332, length: 2.714277505874634}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          - plan: *24
            fault: null
            steps: *25
            events: *26
            trace: *27
            reached: 1
            exchanges: *28
            endings: *29
            logs: {}
            state:
              clock: {start: 1798592348.4394765, length: 2.2586305141448975}
              changes: *10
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
    follow_ups: [[race, 1, {window_end: DELETE FROM posts WHERE id = 1, sources: {was_tried: true, traces: [[*18, [&30 {file: server.py, line: 147, function: double_delete, is_package: false}, {file: server.py, line: 207, function: do_POST, is_package: false}]]], naming_table: [[543133801, *30]]}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
