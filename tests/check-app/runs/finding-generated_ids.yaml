Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
  catalog: {tables: [accounts, admins, invoices, outbox, posts, retry_log, sessions, settings, tags, totals], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [[deliver, deliver], false]
    progress: &59 {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    evidence:
      serial:
      - plan: &17 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &18
        - &23 {slot: A, statement: &2 {Sql: [[SELECT state FROM posts WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [state], first: ["'paid'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: &6 {Sql: [[UPDATE posts SET state = $1 WHERE id = 1, ["'shipped'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &7 {Sql: [[INSERT INTO outbox DEFAULT VALUES, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &8 {Rows: {columns: [state], first: ["'shipped'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &20 [&27 [&31 {id: &10 {actor: A, label: 3645718315, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &52 [&28 {id: &40 {actor: A, label: 1347880846, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&29 {id: &43 {actor: A, label: 2710565376, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], &60 [&30 {id: &9 {actor: B, label: 3645718315, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &21 [&44 {slot: A, request: POST /deliver, status: 200, location: null, is_dropped: false, body: []}, {slot: B, request: POST /deliver, status: 409, location: null, is_dropped: false, body: []}]
        endings: &22 {A: &12 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &11 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798594587.7474887, length: 0.08717584609985352}
          changes:
          - {table: &13 {name: outbox, columns: [&3 {name: id, is_key: true, data_type: "", is_generated: false}, {name: sent_by, is_key: false, data_type: "", is_generated: false}], quoted: public.outbox, is_view: false}, row: ["2", null], count: 1}
          - &14
            table: &4
              name: posts
              columns: [*3, {name: state, is_key: false, data_type: "", is_generated: false}, {name: version, is_key: false, data_type: "", is_generated: false}]
              quoted: public.posts
              is_view: false
            row: ["1", paid, "1"]
            count: -1
          - &15
            table: *4
            row: ["1", shipped, "1"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &16 [21048, 23285, 25355, 25975, 33289, 34159, 34365, 34521, 34675, 34795, 37037, 37327, 37539, 38729, 39309, 41957, 41971, 43121, 43451, 43949, 45159, 45377]
          delay_queues: []
          has_unread_keys: false
      - plan: &34 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &35
        - &61 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &36 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: &37 [&65 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], &66 [&84 {id: &41 {actor: B, label: 1347880846, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &42 {actor: B, label: 2710565376, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], &67 [&86 {id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &38 [&45 {slot: B, request: POST /deliver, status: 200, location: null, is_dropped: false, body: []}, &108 {slot: A, request: POST /deliver, status: 409, location: null, is_dropped: false, body: []}]
        endings: &39 {A: *11, B: *12}
        logs: {}
        state:
          clock: {start: 1798594587.8485506, length: 0.05653834342956543}
          changes:
          - {table: *13, row: ["3", null], count: 1}
          - *14
          - *15
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      - plan: *17
        fault: null
        steps: *18
        events: *19
        trace: *20
        reached: 0
        exchanges: *21
        endings: *22
        logs: {}
        state:
          clock: {start: 1798594583.4103703, length: 0.10386896133422852}
          changes:
          - {table: *13, row: ["1", null], count: 1}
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
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594588.0104406, length: 0.08637189865112305}
            changes:
            - {table: *13, row: ["6", null], count: 1}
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
          plan: *17
          fault: null
          steps:
          - *23
          - *24
          - *25
          - *26
          events: &76 [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
          trace: [*27, &32 [*28, 2], &33 [*29, 3], &78 [*30, 1]]
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594588.1112225, length: 0.07320642471313477}
            changes:
            - {table: *13, row: ["7", null], count: 1}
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
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594588.1993523, length: 1.1922869682312012}
            changes:
            - {table: *13, row: ["8", null], count: 1}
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
          plan: *17
          fault: null
          steps:
          - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 0}, {Ended: B}]
          trace: [[*31, 1], *32, *33, [*30, 0]]
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594589.4003718, length: 0.0941934585571289}
            changes:
            - {table: *13, row: ["9", null], count: 1}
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
          plan: *34
          fault: null
          steps: *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798594589.5053253, length: 0.0688333511352539}
            changes:
            - {table: *13, row: ["10", null], count: 1}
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
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594589.59556, length: 0.10966968536376953}
            changes:
            - {table: *13, row: ["11", null], count: 1}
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
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594589.7168272, length: 0.08007025718688965}
            changes:
            - {table: *13, row: ["12", null], count: 1}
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
          plan: *34
          fault: null
          steps: *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798594589.8156676, length: 0.1134195327758789}
            changes:
            - {table: *13, row: ["13", null], count: 1}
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
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594589.947866, length: 0.07454991340637207}
            changes:
            - {table: *13, row: ["14", null], count: 1}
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
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594590.0442286, length: 0.0716552734375}
            changes:
            - {table: *13, row: ["15", null], count: 1}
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
          plan: *34
          fault: null
          steps: *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798594590.1287627, length: 0.06092333793640137}
            changes:
            - {table: *13, row: ["16", null], count: 1}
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
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594590.2088761, length: 0.08548283576965332}
            changes:
            - {table: *13, row: ["17", null], count: 1}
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
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594590.3077018, length: 0.06490898132324219}
            changes:
            - {table: *13, row: ["18", null], count: 1}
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
          plan: *34
          fault: null
          steps: *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798594590.3870802, length: 0.07872343063354492}
            changes:
            - {table: *13, row: ["19", null], count: 1}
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
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594590.4835916, length: 0.09414148330688477}
            changes:
            - {table: *13, row: ["20", null], count: 1}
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
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594590.5870636, length: 0.04853057861328125}
            changes:
            - {table: *13, row: ["21", null], count: 1}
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
          plan: *34
          fault: null
          steps: *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798594590.6444523, length: 0.04693722724914551}
            changes:
            - {table: *13, row: ["22", null], count: 1}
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
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594590.7004755, length: 0.05847430229187012}
            changes:
            - {table: *13, row: ["23", null], count: 1}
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
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594590.7780554, length: 0.10556387901306152}
            changes:
            - {table: *13, row: ["24", null], count: 1}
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
          plan: *34
          fault: null
          steps: *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798594590.9031549, length: 0.08026719093322754}
            changes:
            - {table: *13, row: ["25", null], count: 1}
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
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594590.9976497, length: 0.06526446342468262}
            changes:
            - {table: *13, row: ["26", null], count: 1}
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
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594591.0738728, length: 0.06487369537353516}
            changes:
            - {table: *13, row: ["27", null], count: 1}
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
          plan: *34
          fault: null
          steps: *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798594591.1483145, length: 0.07134008407592773}
            changes:
            - {table: *13, row: ["28", null], count: 1}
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
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594591.2380967, length: 0.13550329208374023}
            changes:
            - {table: *13, row: ["29", null], count: 1}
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
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594591.4021912, length: 0.1215674877166748}
            changes:
            - {table: *13, row: ["30", null], count: 1}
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
          plan: *34
          fault: null
          steps: *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798594591.5564826, length: 0.16486001014709473}
            changes:
            - {table: *13, row: ["31", null], count: 1}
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
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594591.7684321, length: 0.09982514381408691}
            changes:
            - {table: *13, row: ["32", null], count: 1}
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
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594591.8965313, length: 0.09890961647033691}
            changes:
            - {table: *13, row: ["33", null], count: 1}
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
          plan: *34
          fault: null
          steps: *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798594592.022714, length: 0.143296480178833}
            changes:
            - {table: *13, row: ["34", null], count: 1}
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
            plan: &46 {order: [A, B], pauses: [*40], swaps_workers: false}
            fault: null
            steps: &47
            - *23
            - *25
            - &90 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *26
            events: &48 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &49
            - *27
            - &91 [&53 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &92 [{id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &94 [{id: *40, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - &113 [&54 {id: *43, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &50 [*44, *45]
            endings: &51 {A: *12, B: *12}
            logs: {}
            state:
              clock: {start: 1798594587.9200683, length: 0.06920170783996582}
              changes:
              - {table: *13, row: ["4", null], count: 1}
              - {table: *13, row: ["5", null], count: 1}
              - *14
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
          - plan: *46
            fault: null
            steps: *47
            events: *48
            trace: *49
            reached: 1
            exchanges: *50
            endings: *51
            logs: {}
            state:
              clock: {start: 1798594592.1825883, length: 0.12764835357666016}
              changes:
              - {table: *13, row: ["35", null], count: 1}
              - {table: *13, row: ["36", null], count: 1}
              - *14
              - *15
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          - plan: *46
            fault: null
            steps: *47
            events: *48
            trace: *49
            reached: 1
            exchanges: *50
            endings: *51
            logs: {}
            state:
              clock: {start: 1798594592.3220541, length: 0.13210582733154297}
              changes:
              - {table: *13, row: ["37", null], count: 1}
              - {table: *13, row: ["38", null], count: 1}
              - *14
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
            plan: {order: [A, B], pauses: [*43], swaps_workers: false}
            fault: null
            steps: *18
            events: &101 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [*27, *52, &102 [*53, 3], [*54, 2]]
            reached: 1
            exchanges: *21
            endings: *22
            logs: {}
            state:
              clock: {start: 1798594592.4836776, length: 0.08214306831359863}
              changes:
              - {table: *13, row: ["39", null], count: 1}
              - *14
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
    follow_ups:
    - &122
      - race
      - 1
      - window_end: UPDATE posts SET state = 'shipped' WHERE id = 1
        sources:
          was_tried: true
          traces:
          - [*10, [&104 {file: server.py, line: 44, function: one, is_package: false}, &57 {file: server.py, line: 169, function: close_order, is_package: false}, &55 {file: server.py, line: 176, function: deliver, is_package: false}, &56 {file: server.py, line: 261, function: do_POST, is_package: false}]]
          - [*40, [&58 {file: server.py, line: 171, function: close_order, is_package: false}, *55, *56]]
          naming_table: &106 [[3645718315, *57], [1347880846, *58]]
        fix: Untried
  - cast: [[cancel, cancel], false]
    progress: *59
    evidence:
      serial:
      - plan: *17
        fault: null
        steps: &70
        - *23
        - &74 {slot: A, statement: &62 {Sql: [[UPDATE posts SET state = $1 WHERE id = 1, ["'cancelled'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &75 {slot: A, statement: &63 {Sql: [[INSERT INTO retry_log DEFAULT VALUES, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &73 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &64 {Rows: {columns: [state], first: ["'cancelled'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *19
        trace: &71 [*27, *52, [&77 {id: &95 {actor: A, label: 2513733918, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], *60]
        reached: 0
        exchanges: &72 [&96 {slot: A, request: POST /cancel, status: 200, location: null, is_dropped: false, body: []}, &107 {slot: B, request: POST /cancel, status: 409, location: null, is_dropped: false, body: []}]
        endings: *22
        logs: {}
        state:
          clock: {start: 1798594596.9304204, length: 0.08152270317077637}
          changes:
          - &68
            table: *4
            row: ["1", cancelled, "1"]
            count: 1
          - *14
          - {table: &69 {name: retry_log, columns: [*3], quoted: public.retry_log, is_view: false}, row: ["2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      - plan: *34
        fault: null
        steps: &88
        - *61
        - &82 {slot: B, statement: *62, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &83 {slot: B, statement: *63, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &81 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *64, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *36
        trace: &89 [*65, *66, [&85 {id: &93 {actor: B, label: 2513733918, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], *67]
        reached: 0
        exchanges: &87 [&97 {slot: B, request: POST /cancel, status: 200, location: null, is_dropped: false, body: []}, {slot: A, request: POST /cancel, status: 409, location: null, is_dropped: false, body: []}]
        endings: *39
        logs: {}
        state:
          clock: {start: 1798594597.0253584, length: 0.07699942588806152}
          changes:
          - *68
          - *14
          - {table: *69, row: ["3"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      - plan: *17
        fault: null
        steps: *70
        events: *19
        trace: *71
        reached: 0
        exchanges: *72
        endings: *22
        logs: {}
        state:
          clock: {start: 1798594592.6866903, length: 0.08524727821350098}
          changes:
          - *68
          - *14
          - {table: *69, row: ["1"], count: 1}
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
          plan: *17
          fault: null
          steps: *70
          events: *19
          trace: *71
          reached: 0
          exchanges: *72
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594597.2273085, length: 0.06438302993774414}
            changes:
            - *68
            - *14
            - {table: *69, row: ["6"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: &79
          - *23
          - *73
          - *74
          - *75
          events: *76
          trace: &80 [*27, *32, [*77, 3], *78]
          reached: 0
          exchanges: *72
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594597.305249, length: 0.048650503158569336}
            changes:
            - *68
            - *14
            - {table: *69, row: ["7"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: *70
          events: *19
          trace: *71
          reached: 0
          exchanges: *72
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594597.3655508, length: 1.170600175857544}
            changes:
            - *68
            - *14
            - {table: *69, row: ["8"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: *79
          events: *76
          trace: *80
          reached: 0
          exchanges: *72
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594598.551356, length: 0.04880332946777344}
            changes:
            - *68
            - *14
            - {table: *69, row: ["9"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *34
          fault: null
          steps:
          - *61
          - *81
          - *82
          - *83
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
          trace: [*65, [*84, 2], [*85, 3], [*86, 1]]
          reached: 0
          exchanges: *87
          endings: *39
          logs: {}
          state:
            clock: {start: 1798594598.6133776, length: 0.04882383346557617}
            changes:
            - *68
            - *14
            - {table: *69, row: ["10"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: *70
          events: *19
          trace: *71
          reached: 0
          exchanges: *72
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594598.6787937, length: 0.0672006607055664}
            changes:
            - *68
            - *14
            - {table: *69, row: ["11"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: *70
          events: *19
          trace: *71
          reached: 0
          exchanges: *72
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594598.758505, length: 0.06835031509399414}
            changes:
            - *68
            - *14
            - {table: *69, row: ["12"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *34
          fault: null
          steps: *88
          events: *36
          trace: *89
          reached: 0
          exchanges: *87
          endings: *39
          logs: {}
          state:
            clock: {start: 1798594598.8397768, length: 0.07058262825012207}
            changes:
            - *68
            - *14
            - {table: *69, row: ["13"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: *70
          events: *19
          trace: *71
          reached: 0
          exchanges: *72
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594598.922789, length: 0.06894588470458984}
            changes:
            - *68
            - *14
            - {table: *69, row: ["14"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: *70
          events: *19
          trace: *71
          reached: 0
          exchanges: *72
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594599.0019755, length: 0.06186318397521973}
            changes:
            - *68
            - *14
            - {table: *69, row: ["15"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *34
          fault: null
          steps: *88
          events: *36
          trace: *89
          reached: 0
          exchanges: *87
          endings: *39
          logs: {}
          state:
            clock: {start: 1798594599.0753613, length: 0.06844186782836914}
            changes:
            - *68
            - *14
            - {table: *69, row: ["16"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: *70
          events: *19
          trace: *71
          reached: 0
          exchanges: *72
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594599.1545749, length: 0.08090448379516602}
            changes:
            - *68
            - *14
            - {table: *69, row: ["17"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: *70
          events: *19
          trace: *71
          reached: 0
          exchanges: *72
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594599.2487757, length: 0.0642843246459961}
            changes:
            - *68
            - *14
            - {table: *69, row: ["18"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *34
          fault: null
          steps: *88
          events: *36
          trace: *89
          reached: 0
          exchanges: *87
          endings: *39
          logs: {}
          state:
            clock: {start: 1798594599.3248088, length: 0.06828141212463379}
            changes:
            - *68
            - *14
            - {table: *69, row: ["19"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: *70
          events: *19
          trace: *71
          reached: 0
          exchanges: *72
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594599.4038632, length: 0.05312371253967285}
            changes:
            - *68
            - *14
            - {table: *69, row: ["20"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: *70
          events: *19
          trace: *71
          reached: 0
          exchanges: *72
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594599.4710188, length: 0.07637858390808105}
            changes:
            - *68
            - *14
            - {table: *69, row: ["21"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *34
          fault: null
          steps: *88
          events: *36
          trace: *89
          reached: 0
          exchanges: *87
          endings: *39
          logs: {}
          state:
            clock: {start: 1798594599.558804, length: 0.07659077644348145}
            changes:
            - *68
            - *14
            - {table: *69, row: ["22"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: *70
          events: *19
          trace: *71
          reached: 0
          exchanges: *72
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594599.6471305, length: 0.07188892364501953}
            changes:
            - *68
            - *14
            - {table: *69, row: ["23"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: *70
          events: *19
          trace: *71
          reached: 0
          exchanges: *72
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594599.733419, length: 0.06517195701599121}
            changes:
            - *68
            - *14
            - {table: *69, row: ["24"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *34
          fault: null
          steps: *88
          events: *36
          trace: *89
          reached: 0
          exchanges: *87
          endings: *39
          logs: {}
          state:
            clock: {start: 1798594599.8103085, length: 0.06485581398010254}
            changes:
            - *68
            - *14
            - {table: *69, row: ["25"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: *70
          events: *19
          trace: *71
          reached: 0
          exchanges: *72
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594599.8863878, length: 0.06261396408081055}
            changes:
            - *68
            - *14
            - {table: *69, row: ["26"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: *70
          events: *19
          trace: *71
          reached: 0
          exchanges: *72
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594599.9613674, length: 0.05679750442504883}
            changes:
            - *68
            - *14
            - {table: *69, row: ["27"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *34
          fault: null
          steps: *88
          events: *36
          trace: *89
          reached: 0
          exchanges: *87
          endings: *39
          logs: {}
          state:
            clock: {start: 1798594600.030811, length: 0.06140422821044922}
            changes:
            - *68
            - *14
            - {table: *69, row: ["28"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: *70
          events: *19
          trace: *71
          reached: 0
          exchanges: *72
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594600.1041625, length: 0.05672812461853027}
            changes:
            - *68
            - *14
            - {table: *69, row: ["29"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: *70
          events: *19
          trace: *71
          reached: 0
          exchanges: *72
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594600.1730735, length: 0.07863211631774902}
            changes:
            - *68
            - *14
            - {table: *69, row: ["30"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *34
          fault: null
          steps: *88
          events: *36
          trace: *89
          reached: 0
          exchanges: *87
          endings: *39
          logs: {}
          state:
            clock: {start: 1798594600.2620883, length: 0.05015969276428223}
            changes:
            - *68
            - *14
            - {table: *69, row: ["31"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: *70
          events: *19
          trace: *71
          reached: 0
          exchanges: *72
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594600.3255053, length: 0.07161927223205566}
            changes:
            - *68
            - *14
            - {table: *69, row: ["32"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: *70
          events: *19
          trace: *71
          reached: 0
          exchanges: *72
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594600.4113102, length: 0.0722658634185791}
            changes:
            - *68
            - *14
            - {table: *69, row: ["33"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *34
          fault: null
          steps: *88
          events: *36
          trace: *89
          reached: 0
          exchanges: *87
          endings: *39
          logs: {}
          state:
            clock: {start: 1798594600.4957035, length: 0.07129645347595215}
            changes:
            - *68
            - *14
            - {table: *69, row: ["34"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *46
            fault: null
            steps: &98
            - *23
            - *74
            - *90
            - &110 {slot: B, statement: *62, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &111 {slot: B, statement: *63, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *75
            events: *48
            trace: &99
            - *27
            - *91
            - *92
            - &112 [{id: *93, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - *94
            - [&103 {id: *95, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &100 [*96, *97]
            endings: *51
            logs: {}
            state:
              clock: {start: 1798594597.134078, length: 0.0800621509552002}
              changes:
              - *68
              - *14
              - {table: *69, row: ["4"], count: 1}
              - {table: *69, row: ["5"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *46
            fault: null
            steps: *98
            events: *48
            trace: *99
            reached: 1
            exchanges: *100
            endings: *51
            logs: {}
            state:
              clock: {start: 1798594600.5809817, length: 0.08375382423400879}
              changes:
              - *68
              - *14
              - {table: *69, row: ["35"], count: 1}
              - {table: *69, row: ["36"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          - plan: *46
            fault: null
            steps: *98
            events: *48
            trace: *99
            reached: 1
            exchanges: *100
            endings: *51
            logs: {}
            state:
              clock: {start: 1798594600.6746314, length: 0.08491635322570801}
              changes:
              - *68
              - *14
              - {table: *69, row: ["37"], count: 1}
              - {table: *69, row: ["38"], count: 1}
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
            plan: {order: [A, B], pauses: [*95], swaps_workers: false}
            fault: null
            steps: *70
            events: *101
            trace: [*27, *52, *102, [*103, 2]]
            reached: 1
            exchanges: *72
            endings: *22
            logs: {}
            state:
              clock: {start: 1798594600.77094, length: 0.07292342185974121}
              changes:
              - *68
              - *14
              - {table: *69, row: ["39"], count: 1}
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
    follow_ups:
    - - race
      - 1
      - window_end: UPDATE posts SET state = 'cancelled' WHERE id = 1
        sources:
          was_tried: true
          traces:
          - [*10, &123 [*104, *57, &105 {file: server.py, line: 180, function: cancel, is_package: false}, *56]]
          - [*40, &124 [*58, *105, *56]]
          naming_table: *106
        fix: Untried
  - cast: [[deliver, cancel], false]
    progress: *59
    evidence:
      serial:
      - plan: *17
        fault: null
        steps: *18
        events: *19
        trace: *20
        reached: 0
        exchanges: &109 [*44, *107]
        endings: *22
        logs: {}
        state:
          clock: {start: 1798594600.9386072, length: 0.07265949249267578}
          changes:
          - {table: *13, row: ["102", null], count: 1}
          - *14
          - *15
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      - plan: *34
        fault: null
        steps: *88
        events: *36
        trace: *89
        reached: 0
        exchanges: [*97, *108]
        endings: *39
        logs: {}
        state:
          clock: {start: 1798594601.0218024, length: 0.07127761840820312}
          changes:
          - *68
          - *14
          - {table: *69, row: ["41"], count: 1}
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
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *109
          endings: *22
          logs: {}
          state:
            clock: {start: 1798594601.200986, length: 0.06317806243896484}
            changes:
            - {table: *13, row: ["104", null], count: 1}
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
            plan: *46
            fault: null
            steps: &114
            - *23
            - *25
            - *90
            - *110
            - *111
            - *26
            events: *48
            trace: &115
            - *27
            - *91
            - *92
            - *112
            - *94
            - *113
            reached: 1
            exchanges: &116 [*44, *97]
            endings: *51
            logs: {}
            state:
              clock: {start: 1798594601.1071796, length: 0.08251285552978516}
              changes:
              - {table: *13, row: ["103", null], count: 1}
              - *14
              - *15
              - {table: *69, row: ["42"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *46
            fault: null
            steps: *114
            events: *48
            trace: *115
            reached: 1
            exchanges: *116
            endings: *51
            logs: {}
            state:
              clock: {start: 1798594601.276396, length: 0.07343053817749023}
              changes:
              - {table: *13, row: ["105", null], count: 1}
              - *14
              - *15
              - {table: *69, row: ["43"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          - plan: *46
            fault: null
            steps: *114
            events: *48
            trace: *115
            reached: 1
            exchanges: *116
            endings: *51
            logs: {}
            state:
              clock: {start: 1798594601.3569915, length: 0.07593631744384766}
              changes:
              - {table: *13, row: ["106", null], count: 1}
              - *14
              - *15
              - {table: *69, row: ["44"], count: 1}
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
            plan: &117 {order: [B, A], pauses: [*41], swaps_workers: false}
            fault: null
            steps: &118
            - *61
            - *82
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *83
            events: &119 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace: &120
            - *65
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *41, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *93, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &121 [*97, *44]
            endings: *51
            logs: {}
            state:
              clock: {start: 1798594601.4442847, length: 0.07987618446350098}
              changes:
              - {table: *13, row: ["107", null], count: 1}
              - *68
              - *14
              - {table: *69, row: ["45"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *117
            fault: null
            steps: *118
            events: *119
            trace: *120
            reached: 1
            exchanges: *121
            endings: *51
            logs: {}
            state:
              clock: {start: 1798594601.5334501, length: 0.08045697212219238}
              changes:
              - {table: *13, row: ["108", null], count: 1}
              - *68
              - *14
              - {table: *69, row: ["46"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          - plan: *117
            fault: null
            steps: *118
            events: *119
            trace: *120
            reached: 1
            exchanges: *121
            endings: *51
            logs: {}
            state:
              clock: {start: 1798594601.6220856, length: 0.07871389389038086}
              changes:
              - {table: *13, row: ["109", null], count: 1}
              - *68
              - *14
              - {table: *69, row: ["47"], count: 1}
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
    follow_ups:
    - *122
    - - race
      - 2
      - window_end: null
        sources:
          was_tried: true
          traces:
          - [*9, *123]
          - [*41, *124]
          naming_table: *106
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
