Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /cache_hash], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/cache_hash"
    headers: [[host, !bytes "127.0.0.1:20399"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &6 {Redis: {name: HGETALL, text: HGETALL rates, arguments: [!bytes 'rates'], keys: [[HGETALL, !bytes 'rates']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &16 {Call: {name: GET /rates, text: 'stub: GET /rates'}}, preamble: [], session: null, stage: Delivered, reply: Done, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &17 {Redis: {name: HSET, text: HSET rates eur 2, arguments: [!bytes 'rates', !bytes 'eur', [50]], keys: [[HSET, !bytes 'rates']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &18 {Redis: {name: EXPIRE, text: EXPIRE rates 600, arguments: [!bytes 'rates', !bytes "600"], keys: [[EXPIRE, !bytes 'rates']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: &7 {Redis: {name: RPUSH, text: RPUSH quotes 2, arguments: [!bytes 'quotes', [50]], keys: [[RPUSH, !bytes 'quotes']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &8 {actor: A, label: 678659578, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &9 {actor: A, label: 735368211, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &10 {actor: A, label: 4123213293, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &11 {actor: A, label: 1971214026, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &12 {actor: A, label: 1974629661, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      reached: 0
      exchanges: [&13 {slot: A, request: POST /cache_hash, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"eur\":2,\"cached\":false}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: []
        calls: []
        violation: null
        keys: []
        key_changes: [{key: [0, !bytes 'quotes'], old: null, new: ["2"], has_ttl: false}, &15 {key: [0, !bytes 'rates'], old: null, new: {eur: "2"}, has_ttl: true}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /cache_hash, POST /cache_hash], false]
    progress: {coverage: {run: [4, 4], missed: [0, 0], pending: [0, 6]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &29 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &30
        - *1
        - *2
        - *3
        - *4
        - *5
        - &41 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: eur 2}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &31 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &32
        - &43 [&34 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &62 [&35 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &74 [&36 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&37 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&38 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&39 {id: &19 {actor: B, label: 678659578, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &40 [{id: &20 {actor: B, label: 1974629661, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &33 [*13, {slot: B, request: POST /cache_hash, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"eur\":2,\"cached\":true}"}]
        endings: &21 {A: &14 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *14}
        logs: {}
        state:
          clock: {start: 1798776553.6878738, length: 0.04594898223876953}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &22 [{key: [0, !bytes 'quotes'], old: null, new: ["2", "2"], has_ttl: false}, *15]
          expired_keys: []
          ports: &23 [13674, 14983, 15908, 23459, 33339, 33383, 33619, 34017, 34037, 34529, 34827, 35569, 37229, 39913, 42799, 42809, 43087, 43107, 43667, 44069, 44719, 45727]
          delay_queues: []
          has_unread_keys: false
      - plan: &24 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &25
        - &48 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: B, statement: *16, preamble: [], session: null, stage: Delivered, reply: Done, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: B, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &52 {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &53 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: eur 2}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &26 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace: &27
        - &55 [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&56 {id: &63 {actor: B, label: 735368211, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&57 {id: &64 {actor: B, label: 4123213293, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&58 {id: &65 {actor: B, label: 1971214026, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&59 {id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&60 {id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &61 [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &28 [&66 {slot: B, request: POST /cache_hash, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"eur\":2,\"cached\":false}"}, {slot: A, request: POST /cache_hash, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"eur\":2,\"cached\":true}"}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798776553.7429023, length: 0.06368255615234375}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *22
          expired_keys: []
          ports: *23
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
          exchanges: *28
          endings: *21
          logs: {}
          state:
            clock: {start: 1798776553.906437, length: 0.054920196533203125}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *22
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *29
          fault: null
          steps: *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *21
          logs: {}
          state:
            clock: {start: 1798776553.9750073, length: 0.03878331184387207}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *22
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *29
          fault: null
          steps: *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *21
          logs: {}
          state:
            clock: {start: 1798776554.8829122, length: 0.037398338317871094}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *22
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: *28
          endings: *21
          logs: {}
          state:
            clock: {start: 1798776554.9728034, length: 0.05795550346374512}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *22
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *29
          fault: null
          steps:
          - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: eur 2}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *2
          - {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 0}, {Answered: 6}, {Ended: B}]
          trace:
          - [*34, 1]
          - &44 [*35, 2]
          - &45 [*36, 3]
          - &46 [*37, 4]
          - &47 [*38, 5]
          - [*39, 0]
          - *40
          reached: 0
          exchanges: *33
          endings: *21
          logs: {}
          state:
            clock: {start: 1798776555.0459604, length: 0.04002666473388672}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *22
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *29
          fault: null
          steps: *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *21
          logs: {}
          state:
            clock: {start: 1798776555.0972679, length: 1.140376091003418}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *22
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *29
          fault: null
          steps:
          - *1
          - *41
          - *2
          - *3
          - *4
          - *5
          - *42
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Ended: B}]
          trace:
          - *43
          - *44
          - *45
          - *46
          - *47
          - [*39, 1]
          - *40
          reached: 0
          exchanges: *33
          endings: *21
          logs: {}
          state:
            clock: {start: 1798776556.2526696, length: 0.045293569564819336}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *22
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps:
          - *48
          - *49
          - *50
          - *51
          - *52
          - *53
          - *54
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Ended: A}]
          trace:
          - *55
          - [*56, 2]
          - [*57, 3]
          - [*58, 4]
          - [*59, 5]
          - [*60, 1]
          - *61
          reached: 0
          exchanges: *28
          endings: *21
          logs: {}
          state:
            clock: {start: 1798776556.3151853, length: 0.05169987678527832}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *22
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &67 {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps: &68
            - *1
            - *2
            - &83 {slot: A, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &79 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &80 {slot: B, statement: *16, preamble: [], session: null, stage: Delivered, reply: Done, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &81 {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &82 {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &72 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *4
            - &73 {slot: A, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &69 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace: &70
            - *43
            - *62
            - [&75 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&84 {id: *63, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&85 {id: *64, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&86 {id: *65, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&76 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&87 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &88 [&77 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - &89 [&78 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: &71 [*13, *66]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798776553.8203943, length: 0.07129406929016113}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *22
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *67
            fault: null
            steps: *68
            events: *69
            trace: *70
            reached: 1
            exchanges: *71
            endings: *21
            logs: {}
            state:
              clock: {start: 1798776556.3804302, length: 0.06946206092834473}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *22
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[reply, 1], {opener: *8, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *2
            - *3
            - *4
            - *41
            - *72
            - *73
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Answered: 6}, {Ended: A}]
            trace:
            - *43
            - *62
            - *74
            - [*75, 4]
            - [*76, 5]
            - [*77, 3]
            - [*78, 6]
            reached: 1
            exchanges: *33
            endings: *21
            logs: {}
            state:
              clock: {start: 1798776556.602238, length: 0.08399271965026855}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *22
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *2
            - *79
            - *80
            - *81
            - *82
            - *72
            - *83
            - *4
            - *73
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *43
            - [*75, 2]
            - [*84, 3]
            - [*85, 4]
            - [*86, 5]
            - [*76, 6]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*87, 7]
            - *88
            - *89
            reached: 1
            exchanges: *71
            endings: *21
            logs: {}
            state:
              clock: {start: 1798776556.71783, length: 0.23383331298828125}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *22
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 4
    follow_ups: [[reply, 1, {window_end: null, sources: {was_tried: true, traces: [[*8, [{file: server.py, line: 65, function: cache_hash, is_package: false}]], [*10, [{file: server.py, line: 69, function: cache_hash, is_package: false}]]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
