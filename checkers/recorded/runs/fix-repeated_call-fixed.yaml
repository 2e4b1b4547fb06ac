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
    progress: {coverage: &21 {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &13 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &14
        - &18 {slot: A, statement: &1 {Sql: [[SELECT stock FROM items WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &3 {Call: {name: POST /payments, text: 'stub: POST /payments cents=5'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *3, preamble: [], session: null, stage: Delivered, reply: {Value: replayed}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &16 [&20 [{id: &7 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &8 {actor: A, label: 487559215, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &5 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &6 {actor: B, label: 487559215, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &17 [&10 {slot: A, request: POST /repeated_call/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}, &9 {slot: B, request: POST /repeated_call/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}]
        endings: &11 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: 'null', stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798793397.4499538, length: 0.46524906158447266}
          changes: []
          calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: order-1, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_0d8e863f8cff3aa41fd8837b\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &12 [13989, 20038, 21254, 28117, 33255, 34931, 35859, 36573, 38651, 38713, 39623, 40725, 42025, 42517, 43169, 44691, 44985, 45473, 46091, 46305, 46451, 46759]
          delay_queues: []
          has_unread_keys: false
      - plan: &22 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &23
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: null, stage: Delivered, reply: {Value: replayed}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &25 [[{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &26 [*9, *10]
        endings: *11
        logs: {}
        state:
          clock: {start: 1798793397.936084, length: 0.4157130718231201}
          changes: []
          calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: order-1, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_080948f2a03c0ce5fe6ac0c7\"}"]}]
          violation: null
          keys: []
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
        endings: *11
        logs: {}
        state:
          clock: {start: 1798793398.3878353, length: 0.46242475509643555}
          changes: []
          calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: order-1, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_29b6d1784e7add0a0feafd14\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &30 {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps: &31
            - *18
            - {slot: A, statement: *3, preamble: [], session: null, stage: Delivered, reply: {Value: replayed}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            - {slot: B, statement: *3, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &32 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &33 [*20, [{id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *17
            endings: *11
            logs: {}
            state:
              clock: {start: 1798793399.0760906, length: 0.413893461227417}
              changes: []
              calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: order-1, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_44c153e041c458ab48d80034\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [null, true]
    progress: {coverage: *21, faults: 2, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - &28
        plan: *13
        fault: null
        steps: *14
        events: *15
        trace: *16
        reached: 0
        exchanges: *17
        endings: *11
        logs: {}
        state:
          clock: {start: 1798793403.9838161, length: 0.4775998592376709}
          changes: []
          calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: order-1, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_a9b84b4461129d35779def83\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: *22
        fault: null
        steps: *23
        events: *24
        trace: *25
        reached: 0
        exchanges: *26
        endings: *11
        logs: {}
        state:
          clock: {start: 1798793404.473133, length: 0.525249719619751}
          changes: []
          calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: order-1, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_a8017403144502298dee20dc\"}"]}]
          violation: null
          keys: []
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
        endings: *11
        logs: {}
        state:
          clock: {start: 1798793405.0255158, length: 0.7707545757293701}
          changes: []
          calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: order-1, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_31ba3f76e96a47b64ec84cca\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *18
          - *27
          events: [{Answered: 0}, {Answered: 1}, {Ended: A}]
          trace: [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
          reached: 0
          exchanges: [*10]
          endings: {A: *4}
          logs: {}
          state:
            clock: {start: 1798793405.847406, length: 0.30068445205688477}
            changes: []
            calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: order-1, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_67dfbf7443c22b9c7c875ee2\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run: *28
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: *13
            fault: {step: *8, kind: LostReply}
            steps:
            - *18
            - {slot: A, statement: *3, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: LoseReply, overlaps_job: false, follows_response: false}
            - *19
            - *29
            events: *15
            trace: [*20, [{id: *8, position: 0, pauses_before: 1, is_uncontended: false}, 1], [{id: *5, position: 1, pauses_before: 1, is_uncontended: true}, 2], [{id: *6, position: 1, pauses_before: 1, is_uncontended: true}, 3]]
            reached: 1
            exchanges:
            - slot: A
              request: POST /repeated_call/fixed
              status: 500
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!DOCTYPE HTML>\n<html lang=\"en\">\n    <head>\n        <meta charset=\"utf-8\">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: 500</p>\n        <p>Message: Internal Server Error.</p>\n        <p>Error code explanation: 500 - Server got itself in trouble.</p>\n    </body>\n</html>\n"
            - *9
            endings: {A: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}, B: *4}
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 186, in repeated_call\n    call(headers=fixed and {\"Idempotency-Key\": \"order-1\"})\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 71, in call\n    urllib.request.urlopen(request).close()\n    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/usr/lib/python3.11/urllib/request.py\", line 216, in urlopen\n    return opener.open(url, data, timeout)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/usr/lib/python3.11/urllib/request.py\", line 519, in open\n    response = self._open(req, data)\n               ^^^^^^^^^^^^^^^^^^^^^\n  File \"/usr/lib/python3.11/urllib/request.py\", line 536, in _open\n    result = self._call_chain(self.handle_open, protocol, protocol +\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/usr/lib/python3.11/urllib/request.py\", line 496, in _call_chain\n    result = func(*args)\n             ^^^^^^^^^^^\n  File \"/usr/lib/python3.11/urllib/request.py\", line 1377, in http_open\n    return self.do_open(http.client.HTTPConnection, req)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/usr/lib/python3.11/urllib/request.py\", line 1352, in do_open\n    r = h.getresponse()\n        ^^^^^^^^^^^^^^^\n  File \"/usr/lib/python3.11/http/client.py\", line 1386, in getresponse\n    response.begin()\n  File \"/usr/lib/python3.11/http/client.py\", line 325, in begin\n    version, status, reason = self._read_status()\n                              ^^^^^^^^^^^^^^^^^^^\n  File \"/usr/lib/python3.11/http/client.py\", line 294, in _read_status\n    raise RemoteDisconnected(\"Remote end closed connection without\"\nhttp.client.RemoteDisconnected: Remote end closed connection without response\n127.0.0.1 - - [01/Jan/2027 08:50:06] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:50:06] \"POST /repeated_call/fixed HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793406.1967204, length: 0.7033798694610596}
              changes: []
              calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: order-1, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_655278e73c0810861556a060\"}"]}]
              violation: null
              keys: []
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
            plan: *30
            fault: null
            steps: *31
            events: *32
            trace: *33
            reached: 1
            exchanges: *17
            endings: *11
            logs: {}
            state:
              clock: {start: 1798793406.9350302, length: 0.5680739879608154}
              changes: []
              calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: order-1, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_1629264432c0ff9f0037c4fe\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
