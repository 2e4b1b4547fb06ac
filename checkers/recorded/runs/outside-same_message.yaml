Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, codes, events, items, senders], indirect: [event_count, has_room], routines: [has_room], committing: [], compound: [], notifying: [], triggered: [bookings], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [2, 4], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    evidence:
      serial:
      - plan: &20 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &21
        - {slot: A, statement: &1 {Sql: [[SELECT n + 1 FROM items WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Rows: {columns: ["?column?"], first: ["11"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &2 {Sql: [[UPDATE items SET n = n + 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &8 {Redis: {name: EXEC, text: MULTI; PUBLISH shop 11; PUBLISH mail sold; EXEC, arguments: [!bytes 'shop', [49, 49], !bytes 'mail', !bytes 'sold'], keys: &4 [[PUBLISH, !bytes 'shop'], [PUBLISH, !bytes 'mail']], script_hash: null, parts: [PUBLISH, PUBLISH]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &9 {Rows: {columns: ["?column?"], first: ["12"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &10 {Redis: {name: EXEC, text: MULTI; PUBLISH shop 12; PUBLISH mail sold; EXEC, arguments: [!bytes 'shop', [49, 50], !bytes 'mail', !bytes 'sold'], keys: *4, script_hash: null, parts: [PUBLISH, PUBLISH]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &23
        - [&29 {id: &14 {actor: A, label: 299664201, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &15 {actor: A, label: 4062648547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &16 {actor: A, label: 2463815763, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &11 {actor: B, label: 299664201, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &12 {actor: B, label: 4062648547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &13 {actor: B, label: 2463815763, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &17 {A: &5 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *5}
        logs: {}
        state:
          clock: {start: 1798602653.2054815, length: 0.7250614166259766}
          changes: &18
          - table: &6 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}, {name: is_done, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "10", f]
            count: -1
          - table: *6
            row: ["1", "12", f]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &19 [21764, 23914, 25783, 29651, 33613, 33803, 34185, 35125, 36395, 37123, 37777, 37861, 39191, 39999, 40117, 40237, 40923, 41081, 43315, 44327, 45493, 45529]
          delay_queues: []
          has_unread_keys: false
      - plan: &24 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &25
        - &28 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *10, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &26 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &27
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *17
        logs: {}
        state:
          clock: {start: 1798602653.947515, length: 0.8032453060150146}
          changes: *18
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      - plan: *20
        fault: null
        steps: *21
        events: *22
        trace: *23
        reached: 0
        exchanges: []
        endings: *17
        logs: {}
        state:
          clock: {start: 1798602652.554184, length: 0.6270387172698975}
          changes: *18
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *24
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: []
          endings: *17
          logs: {}
          state:
            clock: {start: 1798602655.428651, length: 0.6302666664123535}
            changes: *18
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *28
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *8, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *8, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace:
            - [*29, 1]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1798602654.8499978, length: 0.5629177093505859}
              changes: *18
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 6
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
