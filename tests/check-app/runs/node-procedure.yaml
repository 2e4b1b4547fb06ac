Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, orders, products, redemptions], indirect: [buy], routines: [buy], committing: [], compound: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &23
        - &17 {slot: A, statement: {Sql: [[SELECT buy(1) AS ok, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [ok], first: ["'t'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: A, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[SELECT buy(2) AS ok, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &6 {Rows: {columns: [ok], first: ["'f'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &25 [&33 [{id: &9 {actor: A, label: 2389622005, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &10 {actor: A, label: 681891983, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &7 {actor: B, label: 2389622005, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &8 {actor: B, label: 681891983, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &26 [&19 {slot: A, request: 'GET /procedure?buyer=1', status: 200, location: null, is_dropped: false, body: []}, {slot: B, request: 'GET /procedure?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &27 {A: &12 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &11 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798583578.4106154, length: 0.2363138198852539}
          changes:
          - table: &13
              name: orders
              columns: [&1 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &2 {name: created_at, is_key: false, data_type: "", is_generated: false}, &3 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2026-12-29 22:32:58.496127", null]
            count: 1
          - &14
            table: &4
              name: products
              columns: [*1, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, *2, *3]
              quoted: public.products
              is_view: false
            row: ["1", "0", "0", null, null]
            count: 1
          - &15
            table: *4
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &16 [15842, 16268, 17917, 27520, 34749, 34775, 35767, 36957, 37285, 37595, 37611, 38641, 39443, 39963, 41117, 42601, 43603, 44363, 46055, 46277, 46541, 46767]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &53
        - &20 {slot: B, statement: {Sql: [[SELECT buy(2) AS ok, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: B, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[SELECT buy(1) AS ok, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: A, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &28 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &29 [&42 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &54 [&22 {slot: B, request: 'GET /procedure?buyer=2', status: 200, location: null, is_dropped: false, body: []}, &30 {slot: A, request: 'GET /procedure?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &31 {A: *11, B: *12}
        logs: {}
        state:
          clock: {start: 1798583578.6761582, length: 0.24862432479858398}
          changes:
          - table: *13
            row: ["3", "1", "2", "2026-12-29 22:32:58.774292", null]
            count: 1
          - *14
          - *15
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps: &43
        - *17
        - *18
        events: &44 [{Answered: 0}, {Answered: 1}, {Ended: A}]
        trace: &45 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &46 [*19]
        endings: &47 {A: *12}
        logs: {}
        state:
          clock: {start: 1798583578.9420538, length: 0.11520624160766602}
          changes:
          - table: *13
            row: ["4", "1", "1", "2026-12-29 22:32:59.019929", null]
            count: 1
          - *14
          - *15
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps: &48
        - *20
        - *21
        events: &49 [{Answered: 0}, {Answered: 1}, {Ended: B}]
        trace: &50 [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &51 [*22]
        endings: &52 {B: *12}
        logs: {}
        state:
          clock: {start: 1798583579.0912182, length: 0.08882427215576172}
          changes:
          - table: *13
            row: ["5", "1", "2", "2026-12-29 22:32:59.158349", null]
            count: 1
          - *14
          - *15
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *23
        events: *24
        trace: *25
        reached: 0
        exchanges: *26
        endings: *27
        logs: {}
        state:
          clock: {start: 1798583579.2052038, length: 0.20583033561706543}
          changes:
          - table: *13
            row: ["6", "1", "1", "2026-12-29 22:32:59.250172", null]
            count: 1
          - *14
          - *15
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *27
          logs: {}
          state:
            clock: {start: 1798583579.6459355, length: 0.14473772048950195}
            changes:
            - table: *13
              row: ["9", "1", "1", "2026-12-29 22:32:59.692609", null]
              count: 1
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *27
          logs: {}
          state:
            clock: {start: 1798583579.8252678, length: 0.13048887252807617}
            changes:
            - table: *13
              row: ["10", "1", "1", "2026-12-29 22:32:59.89052", null]
              count: 1
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *27
          logs: {}
          state:
            clock: {start: 1798583579.990623, length: 1.3420345783233643}
            changes:
            - table: *13
              row: ["11", "1", "1", "2026-12-29 22:33:00.067829", null]
              count: 1
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *27
          logs: {}
          state:
            clock: {start: 1798583581.3635316, length: 0.2070016860961914}
            changes:
            - table: *13
              row: ["12", "1", "1", "2026-12-29 22:33:01.46788", null]
              count: 1
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - {slot: B, statement: {Sql: [[SELECT buy(2) AS ok, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[SELECT buy(1) AS ok, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *28
          trace: *29
          reached: 0
          exchanges: [*30, *22]
          endings: *31
          logs: {}
          state:
            clock: {start: 1798583581.6267285, length: 0.18544721603393555}
            changes:
            - table: *13
              row: ["13", "1", "2", "2026-12-29 22:33:01.758211", null]
              count: 1
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &34 {order: [A, B], pauses: [*10]}
            fault: null
            steps: &35
            - *17
            - *18
            - {slot: B, statement: {Sql: [[SELECT buy(2) AS ok, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *32
            events: &36 [{Answered: 0}, {Paused: 1}, {Waited: 2}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: &37 [*33, [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1], [{id: *8, position: 1, pauses_before: 1, is_uncontended: true}, 3]]
            reached: 1
            exchanges: &38 [*19, *22]
            endings: &39 {A: *12, B: *12}
            logs: {}
            state:
              clock: {start: 1798583579.4462044, length: 0.186812162399292}
              changes:
              - table: *13
                row: ["7", "1", "1", "2026-12-29 22:32:59.524352", null]
                count: 1
              - table: *13
                row: ["8", "1", "2", "2026-12-29 22:32:59.590262", null]
                count: 1
              - &40
                table: *4
                row: ["1", "-1", "0", null, null]
                count: 1
              - *15
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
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
            exchanges: *38
            endings: *39
            logs: {}
            state:
              clock: {start: 1798583581.8441162, length: 0.422609806060791}
              changes:
              - table: *13
                row: ["14", "1", "1", "2026-12-29 22:33:01.933035", null]
                count: 1
              - table: *13
                row: ["15", "1", "2", "2026-12-29 22:33:02.148523", null]
                count: 1
              - *40
              - *15
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*8]}
            fault: null
            steps:
            - *20
            - *21
            - {slot: A, statement: {Sql: [[SELECT buy(1) AS ok, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *41
            events: [{Answered: 0}, {Paused: 1}, {Waited: 2}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: [*42, [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1], [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 3]]
            reached: 1
            exchanges: [*22, *19]
            endings: *39
            logs: {}
            state:
              clock: {start: 1798583582.353657, length: 0.26635146141052246}
              changes:
              - table: *13
                row: ["16", "1", "2", "2026-12-29 22:33:02.469718", null]
                count: 1
              - table: *13
                row: ["17", "1", "1", "2026-12-29 22:33:02.546138", null]
                count: 1
              - *40
              - *15
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: {order: [A], pauses: []}
          fault: null
          steps: *43
          events: *44
          trace: *45
          reached: 0
          exchanges: *46
          endings: *47
          logs: {}
          state:
            clock: {start: 1798583583.0736494, length: 0.10116434097290039}
            changes:
            - table: *13
              row: ["19", "1", "1", "2026-12-29 22:33:03.15501", null]
              count: 1
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *27
          logs: {}
          state:
            clock: {start: 1798583583.2043564, length: 0.27301621437072754}
            changes:
            - table: *13
              row: ["20", "1", "1", "2026-12-29 22:33:03.251488", null]
              count: 1
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B], pauses: []}
          fault: null
          steps: *48
          events: *49
          trace: *50
          reached: 0
          exchanges: *51
          endings: *52
          logs: {}
          state:
            clock: {start: 1798583583.503278, length: 0.06569862365722656}
            changes:
            - table: *13
              row: ["21", "1", "2", "2026-12-29 22:33:03.548882", null]
              count: 1
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *53
          events: *28
          trace: *29
          reached: 0
          exchanges: *54
          endings: *31
          logs: {}
          state:
            clock: {start: 1798583583.5991664, length: 0.20215868949890137}
            changes:
            - table: *13
              row: ["22", "1", "2", "2026-12-29 22:33:03.669168", null]
              count: 1
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
    follow_ups: [[race, 1, {window_end: COMMIT (implicit), sources: {was_tried: true, traces: [], naming_table: []}, fix: {Tried: [Serializable, {Verified: {schedules: 2, errors: [Serialization]}}]}}]]
  unchecked: []
  aborted: null
