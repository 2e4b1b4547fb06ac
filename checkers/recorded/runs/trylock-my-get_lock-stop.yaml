Checked:
  testbed: {versions: [MariaDB 10.11.19, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [bookings, orders, products, redemptions]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {bookings: ["1:id"], orders: ["1:id"], products: ["1:id"], redemptions: ["1:id"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [2, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &22 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &23
        - &40 {slot: A, statement: &2 {Sql: [['SELECT GET_LOCK(''stock'', 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: ['GET_LOCK(''stock'', 2)'], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &4 {Sql: [[SELECT stock FROM products WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &9 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &10 {Sql: [[UPDATE products SET stock = 0 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &30 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &11 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &25
        - [&31 {id: &14 {actor: A, label: 393733931, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&32 {id: &15 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &27 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &33 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &12 {actor: B, label: 393733931, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &13 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &26 {A: &17 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &16 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "sold out\n"}}
        logs: {}
        state:
          clock: {start: 1799460557.0631142, length: 4.445938348770142}
          changes:
          - table: &18
              name: orders
              columns: [&5 {name: id, is_key: true, data_type: int, is_generated: false}, {name: product_id, is_key: false, data_type: int, is_generated: false}, {name: buyer, is_key: false, data_type: int, is_generated: false}, &6 {name: created_at, is_key: false, data_type: timestamp, is_generated: false}, &7 {name: updated_at, is_key: false, data_type: timestamp, is_generated: false}]
              quoted: "`locklab`.`orders`"
              is_view: false
            row: ["2", "1", "1", "2027-01-09 02:09:18.742095", null]
            count: 1
          - &19
            table: &8
              name: products
              columns: [*5, {name: stock, is_key: false, data_type: int, is_generated: false}, {name: lock_version, is_key: false, data_type: int, is_generated: false}, *6, *7]
              quoted: "`locklab`.`products`"
              is_view: false
            row: ["1", "0", "0", null, null]
            count: 1
          - &20
            table: *8
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &21 [13150, 13730, 14044, 17560, 33205, 33893, 34595, 34761, 35501, 35949, 36183, 36979, 37451, 39365, 40065, 41023, 42539, 44117, 45849, 46125, 46161, 46271]
          delay_queues: []
          has_unread_keys: false
      - plan: &34 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &35
        - &28 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &42 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &36 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &37
        - [&43 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&44 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &39 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &45 {actor: B, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &38 {A: *16, B: *17}
        logs: {}
        state:
          clock: {start: 1799460561.709121, length: 2.988098621368408}
          changes:
          - table: *18
            row: ["3", "1", "2", "2027-01-09 02:09:22.860578", null]
            count: 1
          - *19
          - *20
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      - plan: *22
        fault: null
        steps: *23
        events: *24
        trace: *25
        reached: 0
        exchanges: []
        endings: *26
        logs: {}
        state:
          clock: {start: 1799460552.7076755, length: 4.102667331695557}
          changes:
          - table: *18
            row: ["1", "1", "1", "2027-01-09 02:09:14.424378", null]
            count: 1
          - *19
          - *20
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &46 {order: [A, B], pauses: [*27], swaps_workers: false}
            fault: null
            steps:
            - *28
            - *29
            - &47 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &48 {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &49 {slot: A, statement: *30, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 0}, {Answered: 3}, {Answered: 4}, {Answered: 0}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace:
            - &50 [*31, 1]
            - &51 [*32, 2]
            - &52 [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - &53 [{id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &54 [{id: *33, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *26
            logs: {}
            state:
              clock: {start: 1799460564.8997915, length: 3.3316256999969482}
              changes:
              - table: *18
                row: ["4", "1", "1", "2027-01-09 02:09:27.301011", null]
                count: 1
              - *19
              - *20
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Reference:
          plan: *34
          fault: null
          steps: *35
          events: *36
          trace: *37
          reached: 0
          exchanges: []
          endings: *38
          logs: {}
          state:
            clock: {start: 1799460579.7706726, length: 5.72762131690979}
            changes:
            - table: *18
              row: ["8", "1", "2", "2027-01-09 02:09:42.075014", null]
              count: 1
            - *19
            - *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*39], swaps_workers: false}
            fault: null
            steps:
            - *40
            - *41
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *42, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 0}, {Answered: 3}, {Answered: 4}, {Answered: 0}, {Ended: B}, {Answered: 5}, {Ended: A}]
            trace:
            - [*43, 1]
            - [*44, 2]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [{id: *39, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *45, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *38
            logs: {}
            state:
              clock: {start: 1799460576.0533285, length: 3.559539556503296}
              changes:
              - table: *18
                row: ["7", "1", "2", "2027-01-09 02:09:38.477078", null]
                count: 1
              - *19
              - *20
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - SqlTrial: {statement: 'SELECT GET_LOCK(''stock'', 2)', run: {plan: *46, fault: null, steps: [{slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ['GET_LOCK(''stock'', 2)'], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, *29, *47, *48, *49], events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 0}, {Answered: 0}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}], trace: &55 [*50, *51, *52, *53, *54], reached: 1, exchanges: [], endings: {A: *17, B: {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "busy\n"}}, logs: {}, state: {clock: {start: 1799460585.932364, length: 7.035906076431274}, changes: [{table: *18, row: ["9", "1", "1", "2027-01-09 02:09:51.912872", null], count: 1}, *19, *20], calls: [], violation: null, keys: [], expired_keys: [], ports: *21, delay_queues: [], has_unread_keys: false}, lock_watch: {conditions: {keys: [], expiring: [], is_real_time: false, sql_denial: {acquire: 393733931, failure: Timeout}}, states: []}}, replay: null}
      - SqlTrial: {statement: 'SELECT GET_LOCK(''stock'', 2)', run: {plan: *46, fault: null, steps: [{slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: null, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}, *29, *47, *48, *49], events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}], trace: *55, reached: 1, exchanges: [], endings: {A: *17, B: {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "Traceback (most recent call last):\n  File \"/locklab/checkers/fixtures/apps/trylocks/shop.py\", line 122, in <module>\n    main(*sys.argv[1:])\n  File \"/locklab/checkers/fixtures/apps/trylocks/shop.py\", line 108, in main\n    is_locked = globals()[lock]()\n                ^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/trylocks/shop.py\", line 60, in get_lock\n    return sql(\"SELECT GET_LOCK(%s, %s)\", \"stock\", 2) == 1\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/trylocks/shop.py\", line 33, in sql\n    cursor.execute(statement, values or None)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 170, in execute\n    result = self._query(query)\n             ^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/cursors.py\", line 335, in _query\n    conn.query(q)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 591, in query\n    self._affected_rows = self._read_query_result(unbuffered=unbuffered)\n                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 867, in _read_query_result\n    result.read()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 1300, in read\n    first_packet = self.connection._read_packet()\n                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/connections.py\", line 820, in _read_packet\n    packet.raise_for_error()\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/protocol.py\", line 219, in raise_for_error\n    err.raise_mysql_exception(self._data)\n  File \"/locklab/.venv/lib/python3.11/site-packages/pymysql/err.py\", line 154, in raise_mysql_exception\n    raise errorclass(errno, errval, sqlstate=sqlstate)\npymysql.err.OperationalError: (1644, 'locklab_source_probe')\n"}}, logs: {}, state: {clock: {start: 1799460593.179431, length: 3.733140230178833}, changes: [{table: *18, row: ["10", "1", "1", "2027-01-09 02:09:56.471565", null], count: 1}, *19, *20], calls: [], violation: null, keys: [], expired_keys: [], ports: *21, delay_queues: [], has_unread_keys: false}, lock_watch: {conditions: {keys: [], expiring: [], is_real_time: false, sql_denial: {acquire: 393733931, failure: Error}}, states: []}}, replay: null}
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
