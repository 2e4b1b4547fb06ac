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
        - &30 {slot: A, statement: &10 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1 AND stock > 0, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: &62 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &11 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &25
        - &35 [&63 {id: &14 {actor: A, label: 3337949674, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &36 [&64 {id: &15 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &67 [{id: &27 {actor: A, label: 1157021578, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &37 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &12 {actor: B, label: 3337949674, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &13 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &26 {A: &17 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &16 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "sold out\n"}}
        logs: {}
        state:
          clock: {start: 1799460291.274442, length: 4.405690670013428}
          changes:
          - table: &18
              name: orders
              columns: [&5 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &6 {name: created_at, is_key: false, data_type: "", is_generated: false}, &7 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2027-01-09 02:04:52.507334", null]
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
          ports: &21 [21093, 22739, 29598, 29709, 33283, 33719, 34011, 34531, 35013, 35449, 35795, 39919, 40031, 40475, 40693, 40873, 42455, 42779, 43263, 43355, 44609, 46043]
          delay_queues: []
          has_unread_keys: false
      - plan: &38 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &39
        - &44 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: B, statement: &56 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &40 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &41
        - &52 [&88 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &53 [&89 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &43 {actor: B, label: 1157021578, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &54 {actor: B, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &42 {A: *16, B: *17}
        logs: {}
        state:
          clock: {start: 1799460295.7980545, length: 6.242061376571655}
          changes:
          - table: *18
            row: ["3", "1", "2", "2027-01-09 02:04:58.022985", null]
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
          clock: {start: 1799460287.3634164, length: 3.7958593368530273}
          changes:
          - table: *18
            row: ["1", "1", "1", "2027-01-09 02:04:48.609637", null]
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
            - &57 [&65 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &58 [&68 {id: {actor: B, label: 3337949674, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &59 [&69 {id: {actor: B, label: 3337949674, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &60 [&70 {id: {actor: B, label: 3337949674, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *27, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *37, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: &61 {actor: B, label: 3337949674, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: []
            endings: *26
            logs: {}
            state:
              clock: {start: 1799460302.1697783, length: 4.522500514984131}
              changes:
              - table: *18
                row: ["4", "1", "1", "2027-01-09 02:05:04.68876", null]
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
            clock: {start: 1799460324.4177132, length: 6.5646162033081055}
            changes:
            - table: *18
              row: ["8", "1", "2", "2027-01-09 02:05:26.955756", null]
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
            plan: &85 {order: [B, A], pauses: [*43], swaps_workers: false}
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
            - [&90 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &91 [{id: {actor: A, label: 3337949674, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &92 [{id: {actor: A, label: 3337949674, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &93 [{id: {actor: A, label: 3337949674, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *43, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *54, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: &94 {actor: A, label: 3337949674, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: []
            endings: *42
            logs: {}
            state:
              clock: {start: 1799460318.8312538, length: 5.506257057189941}
              changes:
              - table: *18
                row: ["7", "1", "2", "2027-01-09 02:05:21.974578", null]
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
      - SqlTrial: {statement: SELECT pg_try_advisory_lock(1), run: {plan: *55, fault: null, steps: [*28, *29, {slot: A, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &86 {Written: {matched: 0, changed: 0}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, *31, *31, *31, *31, *31, *31, *31, *31, *31, *31, &80 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, &81 {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, &82 {slot: B, statement: *56, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}], events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: B}, {Answered: 2}, {Ended: A}], trace: [*35, *36, *57, *58, *59, *60, [&71 {id: *61, position: 1, pauses_before: 1, is_uncontended: false}, 7], [&72 {id: {actor: B, label: 3337949674, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 8], [&73 {id: {actor: B, label: 3337949674, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 9], [&74 {id: {actor: B, label: 3337949674, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 10], [&75 {id: {actor: B, label: 3337949674, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 11], [&76 {id: {actor: B, label: 3337949674, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 12], [&77 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 13], [&83 {id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 14], [&84 {id: *54, position: 1, pauses_before: 1, is_uncontended: false}, 15], [&66 {id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 2]], reached: 1, exchanges: [], endings: *42, logs: {}, state: {clock: {start: 1799460335.8511705, length: 4.464339733123779}, changes: [{table: *18, row: ["10", "1", "2", "2027-01-09 02:05:39.249799", null], count: 1}, *19, *20], calls: [], violation: null, keys: [], expired_keys: [], ports: *21, delay_queues: [], has_unread_keys: false}, lock_watch: &79 {conditions: {keys: [], expiring: [], is_real_time: false, sql_denial: {acquire: 3337949674, failure: Timeout}}, states: []}}, replay: null}
      - SqlTrial: {statement: SELECT pg_try_advisory_lock(1), run: {plan: *55, fault: null, steps: [{slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Error: {message: column "locklab_source_probe" does not exist, conflict: null}}, transaction: null, request: null, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}, *49, {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: A, statement: *62, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}], events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}], trace: [[*63, 1], [*64, 2], [*65, 0], [*66, 3], [&78 {id: *37, position: 0, pauses_before: 1, is_uncontended: true}, 4]], reached: 1, exchanges: [], endings: {A: *17, B: {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "Traceback (most recent call last):\n  File \"/locklab/checkers/fixtures/apps/trylocks/shop.py\", line 122, in <module>\n    main(*sys.argv[1:])\n  File \"/locklab/checkers/fixtures/apps/trylocks/shop.py\", line 108, in main\n    is_locked = globals()[lock]()\n                ^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/trylocks/shop.py\", line 47, in advisory\n    return poll(lambda: sql(\"SELECT pg_try_advisory_lock(1)\"), tries)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/trylocks/shop.py\", line 40, in poll\n    if attempt():\n       ^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/trylocks/shop.py\", line 47, in <lambda>\n    return poll(lambda: sql(\"SELECT pg_try_advisory_lock(1)\"), tries)\n                        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/trylocks/shop.py\", line 33, in sql\n    cursor.execute(statement, values or None)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UndefinedColumn: column \"locklab_source_probe\" does not exist\nLINE 1: SELECT pg_try_advisory_lock(1)\n               ^\n"}}, logs: {}, state: {clock: {start: 1799460340.3670547, length: 4.174228191375732}, changes: [{table: *18, row: ["11", "1", "1", "2027-01-09 02:05:43.899016", null], count: 1}, *19, *20], calls: [], violation: null, keys: [], expired_keys: [], ports: *21, delay_queues: [], has_unread_keys: false}, lock_watch: {conditions: {keys: [], expiring: [], is_real_time: false, sql_denial: {acquire: 3337949674, failure: Error}}, states: []}}, replay: null}
      - SqlTrial: {statement: SELECT pg_try_advisory_lock(1), run: {plan: {order: [A, B], pauses: [*37], swaps_workers: false}, fault: null, steps: [*28, *29, *30, *33, *31, *31, *31, *31, *31, *31, *31, *31, *31, *31, *34], events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: B}, {Answered: 3}, {Ended: A}], trace: [*35, *36, *67, [*65, 4], [*68, 5], [*69, 6], [*70, 7], [*71, 8], [*72, 9], [*73, 10], [*74, 11], [*75, 12], [*76, 13], [*77, 14], [*78, 3]], reached: 1, exchanges: [], endings: *26, logs: {}, state: {clock: {start: 1799460344.6392884, length: 4.689803600311279}, changes: [{table: *18, row: ["12", "1", "1", "2027-01-09 02:05:48.590974", null], count: 1}, *19, *20], calls: [], violation: null, keys: [], expired_keys: [], ports: *21, delay_queues: [], has_unread_keys: false}, lock_watch: *79}, replay: null}
      - SqlTrial: {statement: SELECT pg_try_advisory_lock(1), run: {plan: {order: [A, B], pauses: [*15], swaps_workers: false}, fault: null, steps: [*28, {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, *31, *31, *31, *31, *31, *31, *31, *31, *31, *31, *80, *81, *82], events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: B}, {Answered: 1}, {Ended: A}], trace: [*35, [*65, 2], [*68, 3], [*69, 4], [*70, 5], [*71, 6], [*72, 7], [*73, 8], [*74, 9], [*75, 10], [*76, 11], [*77, 12], [*83, 13], [*84, 14], [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 1]], reached: 1, exchanges: [], endings: *42, logs: {}, state: {clock: {start: 1799460349.4399614, length: 4.848544597625732}, changes: [{table: *18, row: ["13", "1", "2", "2027-01-09 02:05:52.955574", null], count: 1}, *19, *20], calls: [], violation: null, keys: [], expired_keys: [], ports: *21, delay_queues: [], has_unread_keys: false}, lock_watch: *79}, replay: null}
      - SqlTrial: {statement: SELECT pg_try_advisory_lock(1), run: {plan: *85, fault: null, steps: [&87 {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *47, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, *32, *80, {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *86, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, *87, *87, *87, *87, *87, *87, *87, *87, *87, *29, *30, *33], events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: A}, {Answered: 3}, {Ended: B}], trace: [[*88, 1], [*89, 2], [*90, 0], *91, *92, *93, [{id: *94, position: 1, pauses_before: 1, is_uncontended: false}, 7], [{id: {actor: A, label: 3337949674, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 8], [{id: {actor: A, label: 3337949674, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 9], [{id: {actor: A, label: 3337949674, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 10], [{id: {actor: A, label: 3337949674, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 11], [{id: {actor: A, label: 3337949674, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 12], [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 13], [{id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 14], [{id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 15], [{id: *43, position: 0, pauses_before: 1, is_uncontended: true}, 3]], reached: 1, exchanges: [], endings: *26, logs: {}, state: {clock: {start: 1799460354.347051, length: 5.765111923217773}, changes: [{table: *18, row: ["14", "1", "1", "2027-01-09 02:05:58.681805", null], count: 1}, *19, *20], calls: [], violation: null, keys: [], expired_keys: [], ports: *21, delay_queues: [], has_unread_keys: false}, lock_watch: *79}, replay: null}
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
