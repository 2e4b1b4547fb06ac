Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [counters, items, orders, quotas, tags]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {counters: ["1:id"], items: ["1:id"], orders: ["1:id"], quotas: ["1:id"], tags: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 8], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &15 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &16
        - &1 {slot: A, statement: &2 {Sql: [[SELECT id FROM items WHERE stock = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *1
        - &46 {slot: A, statement: &6 {Sql: [[UPDATE items SET stock = 0 WHERE id = 1 AND stock = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &60 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &8 {Rows: {columns: [id], first: [], count: 0}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &17 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &18 [&23 [{id: &10 {actor: A, label: 33928033, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &24 [{id: &35 {actor: A, label: 33928033, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &21 {actor: A, label: 4124871743, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: &9 {actor: B, label: 33928033, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &19 [&47 {slot: A, request: POST /second_lookup, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &52 {slot: B, request: POST /second_lookup, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &20 {A: &12 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &11 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798793251.0445166, length: 0.4649660587310791}
          changes: &13
          - table: &3
              name: items
              columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.items
              is_view: false
            row: ["1", "0", null]
            count: 1
          - table: *3
            row: ["1", "1", null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &14 [13286, 13721, 24324, 26535, 32769, 33387, 33813, 35135, 35569, 35657, 35895, 37753, 38971, 39067, 39823, 40681, 42247, 44153, 44599, 45229, 45255, 45519]
          delay_queues: []
          has_unread_keys: false
      - plan: &30 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &31
        - &5 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *5
        - &64 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &67 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &32 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: &33 [&50 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], &51 [{id: &25 {actor: B, label: 33928033, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &26 {actor: B, label: 4124871743, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &34 [&28 {slot: B, request: POST /second_lookup, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &27 {slot: A, request: POST /second_lookup, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &29 {A: *11, B: *12}
        logs: {}
        state:
          clock: {start: 1798793251.6281302, length: 0.4809143543243408}
          changes: *13
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: *15
        fault: null
        steps: *16
        events: *17
        trace: *18
        reached: 0
        exchanges: *19
        endings: *20
        logs: {}
        state:
          clock: {start: 1798793252.1999125, length: 0.44512367248535156}
          changes: *13
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*21], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *1
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &48 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &22 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *22
            - &36 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *23
            - *24
            - &58 [&37 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &59 [&38 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&39 {id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: [*27, *28]
            endings: *29
            logs: {}
            state:
              clock: {start: 1798793252.751964, length: 0.6331954002380371}
              changes: *13
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *30
          fault: null
          steps: *31
          events: *32
          trace: *33
          reached: 0
          exchanges: *34
          endings: *29
          logs: {}
          state:
            clock: {start: 1798793254.3934815, length: 0.6148302555084229}
            changes: *13
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *15
          fault: null
          steps: *16
          events: *17
          trace: *18
          reached: 0
          exchanges: *19
          endings: *20
          logs: {}
          state:
            clock: {start: 1798793255.981841, length: 0.46754908561706543}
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
            plan: &40 {order: [A, B], pauses: [*35], swaps_workers: false}
            fault: null
            steps: &41
            - *1
            - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *22
            - *22
            - *36
            events: &42 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &43
            - *23
            - [*37, 2]
            - [*38, 3]
            - [*39, 4]
            - [{id: *35, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: &44
            - &69
              slot: A
              request: POST /second_lookup
              status: 500
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!DOCTYPE HTML>\n<html lang=\"en\">\n    <head>\n        <meta charset=\"utf-8\">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: 500</p>\n        <p>Message: Internal Server Error.</p>\n        <p>Error code explanation: 500 - Server got itself in trouble.</p>\n    </body>\n</html>\n"
            - *28
            endings: &45 {A: &57 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}, B: *12}
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 129, in second_lookup\n    return sql(f\"UPDATE items SET stock = 0 WHERE id = {sql(find):d} AND stock = 1\") > 0\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\nTypeError: unsupported format string passed to NoneType.__format__\n127.0.0.1 - - [01/Jan/2027 08:47:34] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:47:34] \"POST /second_lookup HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793253.5018108, length: 0.8344321250915527}
              changes: *13
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *40
            fault: null
            steps: *41
            events: *42
            trace: *43
            reached: 1
            exchanges: *44
            endings: *45
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 129, in second_lookup\n    return sql(f\"UPDATE items SET stock = 0 WHERE id = {sql(find):d} AND stock = 1\") > 0\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\nTypeError: unsupported format string passed to NoneType.__format__\n127.0.0.1 - - [01/Jan/2027 08:47:36] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:47:36] \"POST /second_lookup HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793256.5079079, length: 0.49198007583618164}
              changes: *13
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          controls:
          - plan: {order: [A], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *1
            - *46
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
            trace: [[{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *35, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
            reached: 0
            exchanges: [*47]
            endings: {A: *12}
            logs: {}
            state:
              clock: {start: 1798793255.158721, length: 0.6900515556335449}
              changes: *13
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          has_late_job: false
          count: 1
      - {Window: [[error, 2], {opener: *10, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*26], swaps_workers: false}
            fault: null
            steps:
            - *5
            - *5
            - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *48, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &49 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *49
            - &53 {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *50
            - *51
            - &65 [&54 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &66 [&55 {id: *35, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&56 {id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: [*52, *47]
            endings: *20
            logs: {}
            state:
              clock: {start: 1798793257.0959263, length: 0.5797333717346191}
              changes: *13
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*25], swaps_workers: false}
            fault: null
            steps:
            - *5
            - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *49
            - *49
            - *53
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace:
            - *50
            - [*54, 2]
            - [*55, 3]
            - [*56, 4]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges:
            - &62
              slot: B
              request: POST /second_lookup
              status: 500
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!DOCTYPE HTML>\n<html lang=\"en\">\n    <head>\n        <meta charset=\"utf-8\">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: 500</p>\n        <p>Message: Internal Server Error.</p>\n        <p>Error code explanation: 500 - Server got itself in trouble.</p>\n    </body>\n</html>\n"
            - *47
            endings: &63 {A: *12, B: *57}
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 129, in second_lookup\n    return sql(f\"UPDATE items SET stock = 0 WHERE id = {sql(find):d} AND stock = 1\") > 0\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\nTypeError: unsupported format string passed to NoneType.__format__\n127.0.0.1 - - [01/Jan/2027 08:47:38] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:47:38] \"POST /second_lookup HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793257.780053, length: 0.6300606727600098}
              changes: *13
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*21, *26], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *1
            - *46
            - *22
            - *22
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *48, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace:
            - *23
            - *24
            - *58
            - *59
            - &61 [{id: *21, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *26, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *19
            endings: *20
            logs: {}
            state:
              clock: {start: 1798793258.4796567, length: 0.3505220413208008}
              changes: *13
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*21, *25], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *1
            - *46
            - *22
            - *60
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Paused: 4}, {Answered: 2}, {Ended: A}, {Answered: 4}, {Ended: B}]
            trace:
            - *23
            - *24
            - *58
            - *61
            - [{id: *25, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            reached: 2
            exchanges:
            - *47
            - *62
            endings: *63
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 129, in second_lookup\n    return sql(f\"UPDATE items SET stock = 0 WHERE id = {sql(find):d} AND stock = 1\") > 0\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\nTypeError: unsupported format string passed to NoneType.__format__\n127.0.0.1 - - [01/Jan/2027 08:47:39] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:47:39] \"POST /second_lookup HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793258.8846822, length: 0.48343396186828613}
              changes: *13
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*26, *21], swaps_workers: false}
            fault: null
            steps:
            - *5
            - *5
            - *64
            - *49
            - *49
            - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *48, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Ended: B}, {Answered: 5}, {Ended: A}]
            trace:
            - *50
            - *51
            - *65
            - *66
            - &68 [{id: *26, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *21, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *34
            endings: *29
            logs: {}
            state:
              clock: {start: 1798793260.416745, length: 0.44968152046203613}
              changes: *13
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 9
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*26, *35], swaps_workers: false}
            fault: null
            steps:
            - *5
            - *5
            - *64
            - *49
            - *67
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Paused: 4}, {Answered: 2}, {Ended: B}, {Answered: 4}, {Ended: A}]
            trace:
            - *50
            - *51
            - *65
            - *68
            - [{id: *35, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            reached: 2
            exchanges:
            - *28
            - *69
            endings: *45
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 129, in second_lookup\n    return sql(f\"UPDATE items SET stock = 0 WHERE id = {sql(find):d} AND stock = 1\") > 0\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\nTypeError: unsupported format string passed to NoneType.__format__\n127.0.0.1 - - [01/Jan/2027 08:47:41] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:47:41] \"POST /second_lookup HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793260.9735222, length: 0.902230978012085}
              changes: *13
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 10
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups:
    - - error
      - 2
      - window_end: SELECT id FROM items WHERE stock = 1
        sources:
          was_tried: true
          traces: [[*10, [&70 {file: rows.py, line: 38, function: sql, is_package: false}, {file: rows.py, line: 127, function: second_lookup, is_package: false}]], [*35, [*70, &71 {file: rows.py, line: 129, function: second_lookup, is_package: false}]]]
          naming_table: [[33928033, *71]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
