Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
  catalog:
    tables: [checkout_sessions, id_blocks, orders, products, releases, tags, tokens]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {checkout_sessions: ["1:id"], orders: ["1:id"], products: ["1:id"], releases: ["1:id"], tags: ["1:id", "2:name"], tokens: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: &85 [POST /promote/*, POST /promote/* (last)], left_out: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/promote/1"
    headers: &2 [[host, !bytes "127.0.0.1:18898"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &3 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &7 {slot: A, statement: &9 {Sql: [[SELECT id FROM releases WHERE is_live AND id <> $1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &10 {Rows: {columns: [id], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &8 {slot: A, statement: &11 {Sql: [[UPDATE releases SET is_live = $1 WHERE id = $2, ["1", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [&5 [{id: &12 {actor: A, label: 393134361, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], &6 [{id: &13 {actor: A, label: 115042023, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&14 {slot: A, request: POST /promote/1, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &16 [&103 {table: &1 {name: releases, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: is_live, is_key: false, data_type: "", is_generated: false}], quoted: public.releases, is_view: false}, row: ["1", f], count: -1}, &104 {table: *1, row: ["1", t], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/promote/2"
    headers: *2
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *3
      fault: null
      steps:
      - &26 {slot: A, statement: &29 {Sql: [[SELECT id FROM releases WHERE is_live AND id <> $1, ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &38 {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &27 {slot: A, statement: &39 {Sql: [[UPDATE releases SET is_live = $1 WHERE id = $2, ["0", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &28 {slot: A, statement: &30 {Sql: [[UPDATE releases SET is_live = $1 WHERE id = $2, ["1", "2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [*5, *6, [{id: &32 {actor: A, label: 115042023, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [&35 {slot: A, request: POST /promote/2, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &36
        - {table: *1, row: ["1", f], count: 1}
        - {table: *1, row: ["1", t], count: -1}
        - &67 {table: *1, row: ["2", f], count: -1}
        - &68 {table: *1, row: ["2", t], count: 1}
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /promote/*, POST /promote/*], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &25 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &22
        - *7
        - *8
        - &74 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: [&23 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0], &31 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1], &87 [&33 {id: &17 {actor: B, label: 393134361, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &88 [&34 {id: &18 {actor: B, label: 115042023, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &24 [*14, &19 {slot: B, request: POST /promote/1, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
        endings: &20 {A: &15 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *15}
        logs: {}
        state:
          clock: {start: 1798676386.4473839, length: 0.22197294235229492}
          changes: *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &21 [18151, 23553, 24124, 26388, 33505, 34965, 35435, 35673, 37567, 38173, 39167, 40747, 41325, 42023, 43155, 43251, 43431, 43801, 44821, 45369, 45629, 46625]
          delay_queues: []
          has_unread_keys: false
      - plan: &37 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &54 {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &55 {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &108 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &93 {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [&40 [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 0], &41 [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 1], &57 [&42 {id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 2], &58 [&43 {id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [*19, *14]
        endings: *20
        logs: {}
        state:
          clock: {start: 1798676386.723261, length: 0.2352290153503418}
          changes: *16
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
            plan: &77 {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps: *22
            events: &101 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &102 [*23, &78 [&46 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 2], &79 [&47 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 3], &80 [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *24
            endings: *20
            logs: {}
            state:
              clock: {start: 1798676387.039722, length: 0.28121304512023926}
              changes: *16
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
          count: 2
    follow_ups: []
  - operations: [[POST /promote/* (last), POST /promote/* (last)], false]
    progress: {coverage: {run: [2, 3], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *25
        fault: null
        steps: &45
        - *26
        - *27
        - *28
        - &100 {slot: B, statement: *29, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &86 {slot: B, statement: *30, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace:
        - *23
        - *31
        - &50 [{id: *32, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &51 [*33, 3]
        - &52 [*34, 4]
        reached: 0
        exchanges: &48 [*35, &44 {slot: B, request: POST /promote/2, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
        endings: *20
        logs: {}
        state:
          clock: {start: 1798676387.6810393, length: 0.21358799934387207}
          changes: *36
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      - plan: *37
        fault: null
        steps:
        - {slot: B, statement: *29, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *38, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *39, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &90 {slot: B, statement: *30, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *29, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &56 {slot: A, statement: *30, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace:
        - *40
        - *41
        - [{id: &53 {actor: B, label: 115042023, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [*42, 3]
        - [*43, 4]
        reached: 0
        exchanges: [*44, *35]
        endings: *20
        logs: {}
        state:
          clock: {start: 1798676387.9979906, length: 0.282228946685791}
          changes: *36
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
            plan: &73 {order: [A, B], pauses: [*32], swaps_workers: false}
            fault: null
            steps: *45
            events: &75 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &76
            - *23
            - *31
            - [*46, 3]
            - [*47, 4]
            - [&81 {id: *32, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: *48
            endings: *20
            logs: {}
            state:
              clock: {start: 1798676388.325668, length: 0.429332971572876}
              changes: *36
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
          count: 5
    follow_ups: []
  - operations: [[POST /promote/* (last), POST /promote/*], false]
    progress: {coverage: {run: [3, 0], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *25
        fault: null
        steps: &59
        - *26
        - *27
        - *28
        - {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &91 {Rows: {columns: [id], first: ["2"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &92 {Sql: [[UPDATE releases SET is_live = $1 WHERE id = $2, ["0", "2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *49
        events: &60 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &61
        - *23
        - *31
        - *50
        - *51
        - *52
        - [&89 {id: *53, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &62 [*35, *19]
        endings: *20
        logs: {}
        state:
          clock: {start: 1798676389.1640341, length: 0.23552393913269043}
          changes: []
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      - plan: *37
        fault: null
        steps: &63
        - *54
        - *55
        - {slot: A, statement: *29, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *38, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *39, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *56
        events: &64 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &65
        - *40
        - *41
        - *57
        - *58
        - [{id: *32, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &66 [*19, *35]
        endings: *20
        logs: {}
        state:
          clock: {start: 1798676389.4132347, length: 0.16844582557678223}
          changes: *36
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *25
          fault: null
          steps: *59
          events: *60
          trace: *61
          reached: 0
          exchanges: *62
          endings: *20
          logs: {}
          state:
            clock: {start: 1798676389.8502986, length: 0.19070100784301758}
            changes: []
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *37
          fault: null
          steps: *63
          events: *64
          trace: *65
          reached: 0
          exchanges: *66
          endings: *20
          logs: {}
          state:
            clock: {start: 1798676390.0723267, length: 0.19885921478271484}
            changes: *36
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *25
          fault: null
          steps: *59
          events: *60
          trace: *61
          reached: 0
          exchanges: *62
          endings: *20
          logs: {}
          state:
            clock: {start: 1798676390.7502654, length: 0.14369559288024902}
            changes: []
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &69 {order: [B, A], pauses: [*18], swaps_workers: false}
            fault: null
            steps: *63
            events: &70 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: &71
            - *40
            - &109 [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &110 [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &111 [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: *66
            endings: *20
            logs: {}
            state:
              clock: {start: 1798676389.6132345, length: 0.2084975242614746}
              changes: &72 [*67, *68]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *69
            fault: null
            steps: *63
            events: *70
            trace: *71
            reached: 1
            exchanges: *66
            endings: *20
            logs: {}
            state:
              clock: {start: 1798676390.9207394, length: 0.16888928413391113}
              changes: *72
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: *73
            fault: null
            steps:
            - *26
            - *27
            - *28
            - *74
            - *49
            events: *75
            trace: *76
            reached: 1
            exchanges: *62
            endings: *20
            logs: {}
            state:
              clock: {start: 1798676391.1181889, length: 0.11689519882202148}
              changes: *72
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: *77
            fault: null
            steps:
            - *26
            - *27
            - *74
            - *49
            - *28
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Ended: A}]
            trace:
            - *23
            - *78
            - *79
            - *80
            - [*81, 4]
            reached: 1
            exchanges: *62
            endings: *20
            logs: {}
            state:
              clock: {start: 1798676394.5608125, length: 0.15271353721618652}
              changes: *36
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *25
          fault: null
          steps: *59
          events: *60
          trace: *61
          reached: 0
          exchanges: *62
          endings: *20
          logs: {}
          state:
            clock: {start: 1798676394.7256694, length: 0.07695770263671875}
            changes: []
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *37
          fault: null
          steps: *63
          events: *64
          trace: *65
          reached: 0
          exchanges: *66
          endings: *20
          logs: {}
          state:
            clock: {start: 1798676394.810502, length: 0.11132550239562988}
            changes: *36
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Orders
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*17, &112 [{file: server.py, line: 15, function: one, is_package: false}, &83 {file: server.py, line: 80, function: promote, is_package: false}, &82 {file: server.py, line: 135, function: do_POST, is_package: false}]], [*18, &113 [&84 {file: server.py, line: 82, function: promote, is_package: false}, *82]]]
          naming_table: &114 [[393134361, *83], [115042023, *84]]
        fix: Untried
    - [order, 3, &115 {window_end: null, sources: {was_tried: false, traces: [], naming_table: []}, fix: Untried}]
  - operations: [*85, false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *25
        fault: null
        steps: &96
        - *7
        - *8
        - {slot: B, statement: *29, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *38, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *39, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *86
        events: &97 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &98
        - *23
        - *31
        - *87
        - *88
        - [*89, 4]
        reached: 0
        exchanges: &99 [*14, *44]
        endings: *20
        logs: {}
        state:
          clock: {start: 1798676391.4487112, length: 0.15394091606140137}
          changes: *72
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      - plan: *37
        fault: null
        steps: &94
        - &107 {slot: B, statement: *29, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *90
        - {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *91, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *92, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *93
        events: *64
        trace: *65
        reached: 0
        exchanges: &95 [*44, *14]
        endings: *20
        logs: {}
        state:
          clock: {start: 1798676391.627297, length: 0.15835857391357422}
          changes: *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *37
          fault: null
          steps: *94
          events: *64
          trace: *65
          reached: 0
          exchanges: *95
          endings: *20
          logs: {}
          state:
            clock: {start: 1798676391.9509265, length: 0.1447138786315918}
            changes: *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *25
          fault: null
          steps: *96
          events: *97
          trace: *98
          reached: 0
          exchanges: *99
          endings: *20
          logs: {}
          state:
            clock: {start: 1798676392.116699, length: 0.1486067771911621}
            changes: *72
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *25
          fault: null
          steps: *96
          events: *97
          trace: *98
          reached: 0
          exchanges: *99
          endings: *20
          logs: {}
          state:
            clock: {start: 1798676392.8658378, length: 0.12198686599731445}
            changes: *72
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *77
            fault: null
            steps: &105
            - *7
            - *8
            - *100
            - *86
            events: *101
            trace: *102
            reached: 1
            exchanges: *99
            endings: *20
            logs: {}
            state:
              clock: {start: 1798676391.8145576, length: 0.10884928703308105}
              changes: &106
              - *103
              - *104
              - *67
              - *68
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *77
            fault: null
            steps: *105
            events: *101
            trace: *102
            reached: 1
            exchanges: *99
            endings: *20
            logs: {}
            state:
              clock: {start: 1798676393.021325, length: 0.18439126014709473}
              changes: *106
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: *69
            fault: null
            steps:
            - *107
            - *90
            - *108
            - *93
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*40, *109, *110, *111]
            reached: 1
            exchanges: *95
            endings: *20
            logs: {}
            state:
              clock: {start: 1798676393.2538016, length: 0.17420744895935059}
              changes: *106
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *25
          fault: null
          steps: *96
          events: *97
          trace: *98
          reached: 0
          exchanges: *99
          endings: *20
          logs: {}
          state:
            clock: {start: 1798676393.4541483, length: 0.18860292434692383}
            changes: *72
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *37
          fault: null
          steps: *94
          events: *64
          trace: *65
          reached: 0
          exchanges: *95
          endings: *20
          logs: {}
          state:
            clock: {start: 1798676393.675291, length: 0.17708158493041992}
            changes: *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Orders
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*12, *112], [*13, *113]]
          naming_table: *114
        fix: Untried
    - [order, 2, *115]
  unchecked: []
  independent: []
  aborted: null
