Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 8], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &13 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &14
        - &25 {slot: A, statement: &1 {Redis: {name: WATCH, text: WATCH stock, arguments: [!bytes 'stock'], keys: [[WATCH, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &2 {Redis: {name: GET, text: GET stock, arguments: [!bytes 'stock'], keys: [[GET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: &3 {Redis: {name: EXEC, text: MULTI; SET stock 0; EXEC, arguments: [!bytes 'stock', [48]], keys: [[SET, !bytes 'stock']], script_hash: null, parts: [SET]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: &4 {Redis: {name: UNWATCH, text: UNWATCH, arguments: [], keys: [[UNWATCH, []]], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &16
        - &31 [{id: &7 {actor: A, label: 3734453543, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &32 [&37 {id: &8 {actor: A, label: 548722868, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&33 {id: &51 {actor: A, label: 2692277649, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&34 {id: &5 {actor: B, label: 3734453543, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &35 [{id: &6 {actor: B, label: 548722868, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &36 [{id: &75 {actor: B, label: 791110644, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &17 [&60 {slot: A, request: POST /watch_once, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &76 {slot: B, request: POST /watch_once, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &18 {A: &10 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &9 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798808337.0282128, length: 0.061501264572143555}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &11 [{key: [0, !bytes 'stock'], old: "1", new: "0", has_ttl: false}]
          expired_keys: []
          ports: &12 [18102, 18113, 21961, 28719, 33631, 34563, 35261, 36875, 39973, 41023, 41971, 42851, 43645, 44393, 44855, 45107, 45657, 45937, 45987, 46035, 46239, 46679]
          delay_queues: []
          has_unread_keys: false
      - plan: &19 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &20
        - &39 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &22
        - &45 [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &68 [&46 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&47 {id: &52 {actor: B, label: 2692277649, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&48 {id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &49 [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &50 [{id: &66 {actor: A, label: 791110644, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &23 [&53 {slot: B, request: POST /watch_once, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &67 {slot: A, request: POST /watch_once, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &24 {A: *9, B: *10}
        logs: {}
        state:
          clock: {start: 1798808337.0960662, length: 0.07266044616699219}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *11
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: *13
        fault: null
        steps: *14
        events: *15
        trace: *16
        reached: 0
        exchanges: *17
        endings: *18
        logs: {}
        state:
          clock: {start: 1798808337.176079, length: 0.06503510475158691}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *11
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *19
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *24
          logs: {}
          state:
            clock: {start: 1798808337.4883726, length: 0.06487321853637695}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *11
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *13
          fault: null
          steps: *14
          events: *15
          trace: *16
          reached: 0
          exchanges: *17
          endings: *18
          logs: {}
          state:
            clock: {start: 1798808338.2560072, length: 0.07206916809082031}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *11
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *24
          logs: {}
          state:
            clock: {start: 1798808338.3436935, length: 0.06712865829467773}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *11
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *13
          fault: null
          steps:
          - *25
          - *26
          - *27
          - *28
          - *29
          - *30
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace:
          - *31
          - *32
          - &38 [*33, 3]
          - [*34, 2]
          - *35
          - *36
          reached: 0
          exchanges: *17
          endings: *18
          logs: {}
          state:
            clock: {start: 1798808338.418543, length: 0.0518946647644043}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *11
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *13
          fault: null
          steps: *14
          events: *15
          trace: *16
          reached: 0
          exchanges: *17
          endings: *18
          logs: {}
          state:
            clock: {start: 1798808338.4756782, length: 1.1541874408721924}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *11
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *13
          fault: null
          steps:
          - *25
          - *27
          - *26
          - *28
          - *29
          - *30
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace:
          - *31
          - [*37, 2]
          - *38
          - [*34, 1]
          - *35
          - *36
          reached: 0
          exchanges: *17
          endings: *18
          logs: {}
          state:
            clock: {start: 1798808339.6560564, length: 0.1042470932006836}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *11
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps:
          - *39
          - *40
          - *41
          - *42
          - *43
          - *44
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}]
          trace:
          - *45
          - [*46, 2]
          - [*47, 3]
          - [*48, 1]
          - *49
          - *50
          reached: 0
          exchanges: *23
          endings: *24
          logs: {}
          state:
            clock: {start: 1798808339.7720046, length: 0.0704810619354248}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *11
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &54 {order: [A, B], pauses: [*51], swaps_workers: false}
            fault: null
            steps: &55
            - *25
            - *26
            - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *27
            - &61 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &62 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &56 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &57
            - *31
            - *32
            - &77 [&63 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &78 [&64 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&65 {id: *52, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *51, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: &58
            - &85
              slot: A
              request: POST /watch_once
              status: 500
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!DOCTYPE HTML>\n<html lang=\"en\">\n    <head>\n        <meta charset=\"utf-8\">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: 500</p>\n        <p>Message: Internal Server Error.</p>\n        <p>Error code explanation: 500 - Server got itself in trouble.</p>\n    </body>\n</html>\n"
            - *53
            endings: &59 {A: &69 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}, B: *10}
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/fixtures/apps/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/fixes/keys.py\", line 114, in watch_once\n    pipe.set(\"stock\", stock - 1).execute()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 2233, in execute\n    response = conn.retry.call_with_retry(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 2234, in <lambda>\n    lambda: execute(conn, stack, raise_on_error),\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 2060, in _execute_transaction\n    raise WatchError(\"Watched variable changed.\")\nredis.exceptions.WatchError: Watched variable changed.\n127.0.0.1 - - [01/Jan/2027 12:58:57] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 12:58:57] \"POST /watch_once HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798808337.255992, length: 0.22214961051940918}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *11
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *54
            fault: null
            steps: *55
            events: *56
            trace: *57
            reached: 1
            exchanges: *58
            endings: *59
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/fixtures/apps/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/fixes/keys.py\", line 114, in watch_once\n    pipe.set(\"stock\", stock - 1).execute()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 2233, in execute\n    response = conn.retry.call_with_retry(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 2234, in <lambda>\n    lambda: execute(conn, stack, raise_on_error),\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 2060, in _execute_transaction\n    raise WatchError(\"Watched variable changed.\")\nredis.exceptions.WatchError: Watched variable changed.\n127.0.0.1 - - [01/Jan/2027 12:58:59] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 12:58:59] \"POST /watch_once HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798808339.857666, length: 0.23028159141540527}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *11
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          controls:
          - plan: {order: [A], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - *25
            - *26
            - *28
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
            trace: [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *51, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
            reached: 0
            exchanges: [*60]
            endings: {A: *10}
            logs: {}
            state:
              clock: {start: 1798808337.560001, length: 0.06841635704040527}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *11
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          has_late_job: false
          count: 1
      - {Window: [[error, 1], {opener: *8, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps:
            - *25
            - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *27
            - *61
            - *62
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace:
            - *31
            - [*63, 2]
            - [*64, 3]
            - [*65, 4]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *66, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: [*67, *53]
            endings: *24
            logs: {}
            state:
              clock: {start: 1798808340.1722496, length: 0.06717753410339355}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *11
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*52], swaps_workers: false}
            fault: null
            steps:
            - *39
            - *41
            - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *40
            - &70 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &71 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *45
            - *68
            - &83 [&72 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &84 [&73 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&74 {id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *52, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges:
            - &79
              slot: B
              request: POST /watch_once
              status: 500
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!DOCTYPE HTML>\n<html lang=\"en\">\n    <head>\n        <meta charset=\"utf-8\">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: 500</p>\n        <p>Message: Internal Server Error.</p>\n        <p>Error code explanation: 500 - Server got itself in trouble.</p>\n    </body>\n</html>\n"
            - *60
            endings: &80 {A: *10, B: *69}
            logs: &81
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/fixtures/apps/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/fixes/keys.py\", line 114, in watch_once\n    pipe.set(\"stock\", stock - 1).execute()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 2233, in execute\n    response = conn.retry.call_with_retry(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 2234, in <lambda>\n    lambda: execute(conn, stack, raise_on_error),\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 2060, in _execute_transaction\n    raise WatchError(\"Watched variable changed.\")\nredis.exceptions.WatchError: Watched variable changed.\n127.0.0.1 - - [01/Jan/2027 12:59:00] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 12:59:00] \"POST /watch_once HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798808340.248479, length: 0.22742915153503418}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *11
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*6], swaps_workers: false}
            fault: null
            steps:
            - *39
            - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *40
            - *70
            - *71
            - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *45
            - [*72, 2]
            - [*73, 3]
            - [*74, 4]
            - [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *75, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: [*76, *60]
            endings: *18
            logs: {}
            state:
              clock: {start: 1798808340.4874306, length: 0.05684161186218262}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *11
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*51, *52], swaps_workers: false}
            fault: null
            steps:
            - *25
            - *26
            - *28
            - *27
            - *61
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace:
            - *31
            - *32
            - *77
            - *78
            - &82 [{id: *51, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *52, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges:
            - *60
            - *79
            endings: *80
            logs: *81
            state:
              clock: {start: 1798808340.5563748, length: 0.21964430809020996}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *11
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*51, *6], swaps_workers: false}
            fault: null
            steps: *14
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Paused: 4}, {Answered: 2}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
            trace:
            - *31
            - *32
            - *77
            - *82
            - [{id: *6, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: *75, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *17
            endings: *18
            logs: {}
            state:
              clock: {start: 1798808340.7858353, length: 0.057675838470458984}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *11
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*52, *51], swaps_workers: false}
            fault: null
            steps:
            - *39
            - *41
            - *42
            - *40
            - *70
            - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Ended: B}, {Answered: 5}, {Ended: A}]
            trace:
            - *45
            - *68
            - *83
            - *84
            - &86 [{id: *52, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *51, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges:
            - *53
            - *85
            endings: *59
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/fixtures/apps/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/fixes/keys.py\", line 114, in watch_once\n    pipe.set(\"stock\", stock - 1).execute()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 2233, in execute\n    response = conn.retry.call_with_retry(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 2234, in <lambda>\n    lambda: execute(conn, stack, raise_on_error),\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 2060, in _execute_transaction\n    raise WatchError(\"Watched variable changed.\")\nredis.exceptions.WatchError: Watched variable changed.\n127.0.0.1 - - [01/Jan/2027 12:59:01] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 12:59:01] \"POST /watch_once HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798808341.1444652, length: 0.21460175514221191}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *11
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 9
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*52, *8], swaps_workers: false}
            fault: null
            steps: *20
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Paused: 4}, {Answered: 2}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace:
            - *45
            - *68
            - *83
            - *86
            - [{id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: *66, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *23
            endings: *24
            logs: {}
            state:
              clock: {start: 1798808341.3672154, length: 0.056491851806640625}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *11
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 10
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: [[error, 1, {window_end: 'redis: MULTI; SET stock 0; EXEC', sources: {was_tried: true, traces: [[*8, [{file: keys.py, line: 110, function: watch_once, is_package: false}]], [*51, [{file: keys.py, line: 114, function: watch_once, is_package: false}]]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
