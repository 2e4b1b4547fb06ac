Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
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
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: &84 [POST /promote/*, POST /promote/* (last)], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/promote/1"
    headers: &2 [[host, !bytes "127.0.0.1:25465"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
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
        changes: &16 [&102 {table: &1 {name: releases, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: is_live, is_key: false, data_type: "", is_generated: false}], quoted: public.releases, is_view: false}, row: ["1", f], count: -1}, &103 {table: *1, row: ["1", t], count: 1}]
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
        trace: [&23 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0], &31 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1], &86 [&33 {id: &17 {actor: B, label: 393134361, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &87 [&34 {id: &18 {actor: B, label: 115042023, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &24 [*14, &19 {slot: B, request: POST /promote/1, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
        endings: &20 {A: &15 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *15}
        logs: {}
        state:
          clock: {start: 1798745703.514505, length: 0.4600527286529541}
          changes: *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &21 [12504, 15376, 23876, 27355, 33443, 34163, 34545, 35893, 36619, 37901, 38643, 38725, 38801, 39555, 39721, 40987, 41455, 41773, 44399, 44657, 46317, 46787]
          delay_queues: []
          has_unread_keys: false
      - plan: &37 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &54 {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &55 {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &107 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &92 {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [&40 [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 0], &41 [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 1], &57 [&42 {id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 2], &58 [&43 {id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [*19, *14]
        endings: *20
        logs: {}
        state:
          clock: {start: 1798745704.0636075, length: 0.3007180690765381}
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
            events: &100 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &101 [*23, &78 [&46 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 2], &79 [&47 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 3], &80 [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *24
            endings: *20
            logs: {}
            state:
              clock: {start: 1798745704.44767, length: 0.44932055473327637}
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
        - &99 {slot: B, statement: *29, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &85 {slot: B, statement: *30, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798745705.47693, length: 0.4342350959777832}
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
        - &89 {slot: B, statement: *30, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798745705.9776816, length: 0.6015722751617432}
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
              clock: {start: 1798745706.6547585, length: 0.22534704208374023}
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
        - {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &90 {Rows: {columns: [id], first: ["2"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &91 {Sql: [[UPDATE releases SET is_live = $1 WHERE id = $2, ["0", "2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *49
        events: &60 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &61
        - *23
        - *31
        - *50
        - *51
        - *52
        - [&88 {id: *53, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &62 [*35, *19]
        endings: *20
        logs: {}
        state:
          clock: {start: 1798745707.8583949, length: 0.2549753189086914}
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
          clock: {start: 1798745707.4274473, length: 0.3945307731628418}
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
            clock: {start: 1798745708.4131591, length: 0.36425161361694336}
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
            clock: {start: 1798745708.868294, length: 0.2965245246887207}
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
            clock: {start: 1798745710.0241137, length: 0.4578068256378174}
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
            - &108 [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &109 [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &110 [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: *66
            endings: *20
            logs: {}
            state:
              clock: {start: 1798745708.1990988, length: 0.17350530624389648}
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
              clock: {start: 1798745709.248181, length: 0.2886326313018799}
              changes: *72
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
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
              clock: {start: 1798745709.6189997, length: 0.33821606636047363}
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
      - {Window: [[race, 1], {opener: *17, unaffected: []}]}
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
              clock: {start: 1798745710.6034133, length: 0.3573179244995117}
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
              clock: {start: 1798745716.519921, length: 0.2750873565673828}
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
            clock: {start: 1798745716.90816, length: 0.32036328315734863}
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
            clock: {start: 1798745717.2616606, length: 0.32222914695739746}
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
          traces: [[*17, &111 [{file: server.py, line: 15, function: one, is_package: false}, &82 {file: server.py, line: 80, function: promote, is_package: false}]], [*18, &112 [&83 {file: server.py, line: 82, function: promote, is_package: false}]]]
          naming_table: &113 [[393134361, *82], [115042023, *83]]
        fix: Untried
    - [order, 3, &114 {window_end: null, sources: {was_tried: false, traces: [], naming_table: []}, fix: Untried}]
  - operations: [*84, false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *25
        fault: null
        steps: &95
        - *7
        - *8
        - {slot: B, statement: *29, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *38, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *39, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *85
        events: &96 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &97
        - *23
        - *31
        - *86
        - *87
        - [*88, 4]
        reached: 0
        exchanges: &98 [*14, *44]
        endings: *20
        logs: {}
        state:
          clock: {start: 1798745711.4956143, length: 0.35149097442626953}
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
        steps: &93
        - &106 {slot: B, statement: *29, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *89
        - {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *90, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *91, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *92
        events: *64
        trace: *65
        reached: 0
        exchanges: &94 [*44, *14]
        endings: *20
        logs: {}
        state:
          clock: {start: 1798745711.04588, length: 0.4017324447631836}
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
          steps: *93
          events: *64
          trace: *65
          reached: 0
          exchanges: *94
          endings: *20
          logs: {}
          state:
            clock: {start: 1798745712.3800814, length: 0.26816892623901367}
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
          steps: *95
          events: *96
          trace: *97
          reached: 0
          exchanges: *98
          endings: *20
          logs: {}
          state:
            clock: {start: 1798745712.6858096, length: 0.28411364555358887}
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
          steps: *95
          events: *96
          trace: *97
          reached: 0
          exchanges: *98
          endings: *20
          logs: {}
          state:
            clock: {start: 1798745713.658032, length: 0.31453514099121094}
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
            steps: &104
            - *7
            - *8
            - *99
            - *85
            events: *100
            trace: *101
            reached: 1
            exchanges: *98
            endings: *20
            logs: {}
            state:
              clock: {start: 1798745711.9594312, length: 0.3875703811645508}
              changes: &105
              - *102
              - *103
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
            steps: *104
            events: *100
            trace: *101
            reached: 1
            exchanges: *98
            endings: *20
            logs: {}
            state:
              clock: {start: 1798745713.0154738, length: 0.2547447681427002}
              changes: *105
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          - plan: *77
            fault: null
            steps: *104
            events: *100
            trace: *101
            reached: 1
            exchanges: *98
            endings: *20
            logs: {}
            state:
              clock: {start: 1798745713.2922435, length: 0.34609436988830566}
              changes: *105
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
      - {Window: [[race, 1], {opener: *12, unaffected: []}]}
      - Schedule:
          run:
            plan: *69
            fault: null
            steps:
            - *106
            - *89
            - *107
            - *92
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*40, *108, *109, *110]
            reached: 1
            exchanges: *94
            endings: *20
            logs: {}
            state:
              clock: {start: 1798745714.052725, length: 0.3787229061126709}
              changes: *105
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
          steps: *95
          events: *96
          trace: *97
          reached: 0
          exchanges: *98
          endings: *20
          logs: {}
          state:
            clock: {start: 1798745714.5748374, length: 0.2916123867034912}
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
          steps: *93
          events: *64
          trace: *65
          reached: 0
          exchanges: *94
          endings: *20
          logs: {}
          state:
            clock: {start: 1798745714.9164076, length: 0.27205395698547363}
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
          traces: [[*12, *111], [*13, *112]]
          naming_table: *113
        fix: Untried
    - [order, 2, *114]
  unchecked: []
  independent: []
  aborted: null
