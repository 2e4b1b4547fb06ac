Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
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
    progress: {coverage: {run: [4, 1], missed: [0, 0], pending: [2, 15]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &22 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &23
        - &28 {slot: A, statement: &2 {Sql: [[SELECT pg_try_advisory_lock(1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [pg_try_advisory_lock], first: ["'t'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &4 {Sql: [[SELECT stock FROM products WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &9 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &10 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: &57 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &11 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &25
        - &35 [&58 {id: &14 {actor: A, label: 3337949674, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &36 [&59 {id: &15 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &27 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &37 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &12 {actor: B, label: 3337949674, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &13 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &26 {A: &17 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &16 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "sold out\n"}}
        logs: {}
        state:
          clock: {start: 1799460295.9677606, length: 6.686863899230957}
          changes:
          - table: &18
              name: orders
              columns: [&5 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, &65 {name: buyer, is_key: false, data_type: "", is_generated: false}, &6 {name: created_at, is_key: false, data_type: "", is_generated: false}, &7 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2027-01-09 02:04:58.423042", null]
            count: 1
          - &19
            table: &8
              name: products
              columns: [*5, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, *6, *7]
              quoted: public.products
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
          ports: &21 [22474, 23224, 25195, 26242, 33987, 35603, 36219, 38585, 39077, 39323, 41119, 42243, 42463, 42749, 42851, 43881, 44643, 44681, 45361, 45613, 46051, 46099]
          delay_queues: []
          has_unread_keys: false
      - plan: &38 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &39
        - &44 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: B, statement: {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &40 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &41
        - &52 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &53 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &43 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &54 {actor: B, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &42 {A: *16, B: *17}
        logs: {}
        state:
          clock: {start: 1799460302.7421088, length: 7.850375652313232}
          changes:
          - table: *18
            row: ["3", "1", "2", "2027-01-09 02:05:04.936805", null]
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
          clock: {start: 1799460290.399751, length: 5.372276782989502}
          changes:
          - table: *18
            row: ["1", "1", "1", "2027-01-09 02:04:52.631543", null]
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
            plan: &55 {order: [A, B], pauses: [*27], swaps_workers: false}
            fault: null
            steps:
            - *28
            - *29
            - *30
            - &31 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &47 {Rows: {columns: [pg_try_advisory_lock], first: ["'f'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *31
            - *31
            - *31
            - *32
            - *33
            - *34
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Polled: B}, {Answered: 2}, {Answered: 8}, {Ended: A}, {Answered: 7}, {Answered: 9}, {Ended: B}]
            trace:
            - *35
            - *36
            - [&60 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &61 [{id: {actor: B, label: 3337949674, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &62 [{id: {actor: B, label: 3337949674, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &63 [{id: {actor: B, label: 3337949674, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *27, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *37, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: &64 {actor: B, label: 3337949674, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: []
            endings: *26
            logs: {}
            state:
              clock: {start: 1799460310.7279987, length: 5.208115816116333}
              changes:
              - table: *18
                row: ["4", "1", "1", "2027-01-09 02:05:14.650853", null]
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
          count: 4
      - Reference:
          plan: *38
          fault: null
          steps: *39
          events: *40
          trace: *41
          reached: 0
          exchanges: []
          endings: *42
          logs: {}
          state:
            clock: {start: 1799460331.5751345, length: 6.6047961711883545}
            changes:
            - table: *18
              row: ["8", "1", "2", "2027-01-09 02:05:34.358468", null]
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
            plan: {order: [B, A], pauses: [*43], swaps_workers: false}
            fault: null
            steps:
            - *44
            - *45
            - *46
            - &48 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *47, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *48
            - *48
            - *48
            - *49
            - *50
            - *51
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Polled: A}, {Answered: 2}, {Answered: 8}, {Ended: B}, {Answered: 7}, {Answered: 9}, {Ended: A}]
            trace:
            - *52
            - *53
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: {actor: A, label: 3337949674, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: {actor: A, label: 3337949674, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: {actor: A, label: 3337949674, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *43, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *54, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: {actor: A, label: 3337949674, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: []
            endings: *42
            logs: {}
            state:
              clock: {start: 1799460326.6191955, length: 4.820797443389893}
              changes:
              - table: *18
                row: ["7", "1", "2", "2027-01-09 02:05:29.6631", null]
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
      - SqlTrial: {statement: SELECT pg_try_advisory_lock(1), run: {plan: *55, fault: null, steps: [&56 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *47, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, *49, &66 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, &67 {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, *56, *56, *56, *56, *56, *56, *56, *56, *56, {slot: B, statement: {Sql: [[INSERT INTO bookings (buyer) VALUES ($1), ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, &68 {slot: A, statement: *57, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}], events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}, {Answered: 3}, {Answered: 14}, {Ended: A}], trace: [&69 [*58, 1], &70 [*59, 2], &71 [*60, 0], *61, *62, *63, [{id: *64, position: 1, pauses_before: 1, is_uncontended: false}, 7], [{id: {actor: B, label: 3337949674, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 8], [{id: {actor: B, label: 3337949674, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 9], [{id: {actor: B, label: 3337949674, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 10], [{id: {actor: B, label: 3337949674, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 11], [{id: {actor: B, label: 3337949674, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 12], [{id: {actor: B, label: 3606431794, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: false}, 13], &72 [{id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 3], [&73 {id: *37, position: 0, pauses_before: 1, is_uncontended: true}, 14]], reached: 1, exchanges: [], endings: {A: *17, B: *17}, logs: {}, state: {clock: {start: 1799460341.8590353, length: 5.300980806350708}, changes: [{table: {name: bookings, columns: [*5, {name: room, is_key: false, data_type: "", is_generated: false}, {name: first_day, is_key: false, data_type: "", is_generated: false}, {name: last_day, is_key: false, data_type: "", is_generated: false}, *65], quoted: public.bookings, is_view: false}, row: ["1", null, null, null, "2"], count: 1}, {table: *18, row: ["10", "1", "1", "2027-01-09 02:05:46.416869", null], count: 1}, *19, *20], calls: [], violation: null, keys: [], expired_keys: [], ports: *21, delay_queues: [], has_unread_keys: false}, lock_watch: {conditions: {keys: [], expiring: [], is_real_time: false, sql_denial: {acquire: 3337949674, failure: Timeout}}, states: []}}, replay: null}
      - SqlTrial: {statement: SELECT pg_try_advisory_lock(1), run: {plan: *55, fault: null, steps: [{slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Error: {message: column "locklab_source_probe" does not exist, conflict: null}}, transaction: null, request: null, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}, *49, *66, *67, *68], events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}], trace: [*69, *70, *71, *72, [*73, 4]], reached: 1, exchanges: [], endings: {A: *17, B: {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "Traceback (most recent call last):\n  File \"/locklab/checkers/fixtures/apps/trylocks/shop.py\", line 122, in <module>\n    main(*sys.argv[1:])\n  File \"/locklab/checkers/fixtures/apps/trylocks/shop.py\", line 108, in main\n    is_locked = globals()[lock]()\n                ^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/trylocks/shop.py\", line 47, in advisory\n    return poll(lambda: sql(\"SELECT pg_try_advisory_lock(1)\"), tries)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/trylocks/shop.py\", line 40, in poll\n    if attempt():\n       ^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/trylocks/shop.py\", line 47, in <lambda>\n    return poll(lambda: sql(\"SELECT pg_try_advisory_lock(1)\"), tries)\n                        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/trylocks/shop.py\", line 33, in sql\n    cursor.execute(statement, values or None)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UndefinedColumn: column \"locklab_source_probe\" does not exist\nLINE 1: SELECT pg_try_advisory_lock(1)\n               ^\n"}}, logs: {}, state: {clock: {start: 1799460347.2248495, length: 4.212669610977173}, changes: [{table: *18, row: ["11", "1", "1", "2027-01-09 02:05:50.55107", null], count: 1}, *19, *20], calls: [], violation: null, keys: [], expired_keys: [], ports: *21, delay_queues: [], has_unread_keys: false}, lock_watch: {conditions: {keys: [], expiring: [], is_real_time: false, sql_denial: {acquire: 3337949674, failure: Error}}, states: []}}, replay: null}
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
