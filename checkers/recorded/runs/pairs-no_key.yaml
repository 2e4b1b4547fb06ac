Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [audit, carts, items, messages, orders, products, shifts, webhooks]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {audit: ["1:id"], carts: ["1:id"], items: ["1:id"], messages: ["1:id"], orders: ["1:id"], products: ["1:id"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: &67 [POST /plan/shift, POST /plan/holiday], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/plan/shift"
    headers: &1 [[host, !bytes "127.0.0.1:27934"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &2 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &5 {slot: A, statement: &7 {Sql: [[SELECT day FROM shifts WHERE day > 6 AND is_holiday <> $1, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: [day], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: &9 {Sql: [['INSERT INTO shifts VALUES (7, $1)', ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [&4 [{id: &10 {actor: A, label: 1084622599, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &11 {actor: A, label: 3657983453, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&12 {slot: A, request: POST /plan/shift, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [&53 {table: &14 {name: shifts, columns: [{name: day, is_key: false, data_type: "", is_generated: false}, {name: is_holiday, is_key: false, data_type: "", is_generated: false}], quoted: public.shifts, is_view: false}, row: ["7", f], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/plan/holiday"
    headers: *1
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps:
      - &25 {slot: A, statement: &27 {Sql: [[SELECT day FROM shifts WHERE day > 6 AND is_holiday <> $1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &28 {Rows: {columns: [day], first: ["7"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &26 {slot: A, statement: &29 {Sql: [[INSERT INTO audit (event) VALUES ('clash'), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [*4, [{id: &31 {actor: A, label: 2758506578, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&33 {slot: A, request: POST /plan/holiday, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &34 {name: audit, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: event, is_key: false, data_type: "", is_generated: false}], quoted: public.audit, is_view: false}, row: ["1", clash], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /plan/shift, POST /plan/shift], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &24 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &21
        - *5
        - *6
        - &49 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &30 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: [&22 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0], &70 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1], &32 [{id: &15 {actor: B, label: 1084622599, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &52 [{id: &16 {actor: B, label: 3657983453, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &23 [*12, &17 {slot: B, request: POST /plan/shift, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &18 {A: &13 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *13}
        logs: {}
        state:
          clock: {start: 1798743943.2544053, length: 0.03701043128967285}
          changes: &19 [{table: *14, row: ["7", f], count: 2}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [16135, 17564, 21082, 26685, 33439, 35021, 36549, 36721, 36771, 37549, 37699, 38095, 38171, 38589, 39001, 39651, 39847, 40215, 42431, 42787, 45781, 46289]
          delay_queues: []
          has_unread_keys: false
      - plan: &35 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &54 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &55 {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &85 {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &86 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &36 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [&37 [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0], &57 [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 1], &39 [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [*17, *12]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798743943.315915, length: 0.03894925117492676}
          changes: *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &78 {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps: *21
            events: &45 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &80 [*22, &46 [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 2], &64 [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *23
            endings: *18
            logs: {}
            state:
              clock: {start: 1798743943.382908, length: 0.027437448501586914}
              changes: *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  - operations: [[POST /plan/holiday, POST /plan/holiday], false]
    progress: &48 {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *24
        fault: null
        steps: &44
        - *25
        - *26
        - &68 {slot: B, statement: *27, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *28, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &69 {slot: B, statement: *29, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *30
        trace: [*22, &51 [{id: *31, position: 0, pauses_before: 0, is_uncontended: false}, 1], *32, &71 [{id: &38 {actor: B, label: 2758506578, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &47 [*33, &40 {slot: B, request: POST /plan/holiday, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798743943.4964633, length: 0.016548871994018555}
          changes: [{table: *34, row: ["3", clash], count: 1}, {table: *34, row: ["4", clash], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *35
        fault: null
        steps: &41
        - {slot: B, statement: *27, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *28, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *29, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *27, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *28, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &56 {slot: A, statement: *29, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *36
        trace: &42 [*37, [{id: *38, position: 0, pauses_before: 0, is_uncontended: false}, 1], *39, &58 [{id: *31, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &43 [*40, *33]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798743943.53572, length: 0.02044367790222168}
          changes: [{table: *34, row: ["5", clash], count: 1}, {table: *34, row: ["6", clash], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *35
          fault: null
          steps: *41
          events: *36
          trace: *42
          reached: 0
          exchanges: *43
          endings: *18
          logs: {}
          state:
            clock: {start: 1798743943.6447096, length: 0.040518760681152344}
            changes: [{table: *34, row: ["10", clash], count: 1}, {table: *34, row: ["9", clash], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &62 {order: [A, B], pauses: [*31], swaps_workers: false}
            fault: null
            steps: *44
            events: *45
            trace: [*22, *46, [{id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 3], &65 [{id: *31, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *47
            endings: *18
            logs: {}
            state:
              clock: {start: 1798743943.5837438, length: 0.03660297393798828}
              changes: [{table: *34, row: ["7", clash], count: 1}, {table: *34, row: ["8", clash], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /plan/holiday, POST /plan/shift], false]
    progress: *48
    background_tables: []
    evidence:
      serial:
      - plan: *24
        fault: null
        steps: &63
        - *25
        - *26
        - *49
        - *50
        events: *30
        trace: [*22, *51, *32, *52]
        reached: 0
        exchanges: &66 [*33, *17]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798743943.7884243, length: 0.016536235809326172}
          changes: [{table: *34, row: ["12", clash], count: 1}, *53]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *35
        fault: null
        steps: &59
        - *54
        - *55
        - {slot: A, statement: *27, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [day], first: ["7"], count: 2}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *56
        events: *36
        trace: &60 [*37, *57, *39, *58]
        reached: 0
        exchanges: &61 [*17, *33]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798743943.7182457, length: 0.04639744758605957}
          changes: [{table: *34, row: ["11", clash], count: 1}, *53]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *35
          fault: null
          steps: *59
          events: *36
          trace: *60
          reached: 0
          exchanges: *61
          endings: *18
          logs: {}
          state:
            clock: {start: 1798743943.8643126, length: 0.019214153289794922}
            changes: [{table: *34, row: ["14", clash], count: 1}, *53]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *62
            fault: null
            steps: *63
            events: *45
            trace: [*22, *46, *64, *65]
            reached: 1
            exchanges: *66
            endings: *18
            logs: {}
            state:
              clock: {start: 1798743943.8260653, length: 0.018819570541381836}
              changes: [{table: *34, row: ["13", clash], count: 1}, *53]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [*67, false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *24
        fault: null
        steps: &75
        - *5
        - *6
        - *68
        - *69
        events: *30
        trace: &76 [*22, *70, *32, *71]
        reached: 0
        exchanges: &77 [*12, *40]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798743943.9363956, length: 0.02096843719482422}
          changes: [{table: *34, row: ["16", clash], count: 1}, *53]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *35
        fault: null
        steps: &72
        - &83 {slot: B, statement: *27, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &84 {slot: B, statement: &79 {Sql: [['INSERT INTO shifts VALUES (7, $1)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *28, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *56
        events: *36
        trace: *60
        reached: 0
        exchanges: &73 [*40, *12]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798743943.9080324, length: 0.019191503524780273}
          changes: [{table: *34, row: ["15", clash], count: 1}, &74 {table: *14, row: ["7", t], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *35
          fault: null
          steps: *72
          events: *36
          trace: *60
          reached: 0
          exchanges: *73
          endings: *18
          logs: {}
          state:
            clock: {start: 1798743944.029233, length: 0.014872550964355469}
            changes: [{table: *34, row: ["17", clash], count: 1}, *74]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps: *75
          events: *30
          trace: *76
          reached: 0
          exchanges: *77
          endings: *18
          logs: {}
          state:
            clock: {start: 1798743944.0604515, length: 0.017520904541015625}
            changes: [{table: *34, row: ["18", clash], count: 1}, *53]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps: *75
          events: *30
          trace: *76
          reached: 0
          exchanges: *77
          endings: *18
          logs: {}
          state:
            clock: {start: 1798743945.0897202, length: 0.02122187614440918}
            changes: [{table: *34, row: ["19", clash], count: 1}, *53]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *78
            fault: null
            steps: &81
            - *5
            - *6
            - {slot: B, statement: *27, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *79, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *45
            trace: *80
            reached: 1
            exchanges: *77
            endings: *18
            logs: {}
            state:
              clock: {start: 1798743943.9792616, length: 0.037421226501464844}
              changes: &82 [*53, *74]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *78
            fault: null
            steps: *81
            events: *45
            trace: *80
            reached: 1
            exchanges: *77
            endings: *18
            logs: {}
            state:
              clock: {start: 1798743944.1004617, length: 0.02536177635192871}
              changes: *82
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          - plan: *78
            fault: null
            steps: *81
            events: *45
            trace: *80
            reached: 1
            exchanges: *77
            endings: *18
            logs: {}
            state:
              clock: {start: 1798743944.135994, length: 0.016305208206176758}
              changes: *82
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *10, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - *83
            - *84
            - *85
            - *86
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*37, [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *73
            endings: *18
            logs: {}
            state:
              clock: {start: 1798743945.1395793, length: 0.016524314880371094}
              changes: *82
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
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
      - window_end: null
        sources:
          was_tried: true
          traces: [[*10, [{file: server.py, line: 25, function: one, is_package: false}, &87 {file: server.py, line: 102, function: plan, is_package: false}]], [*11, [{file: server.py, line: 30, function: changed, is_package: false}, &88 {file: server.py, line: 105, function: plan, is_package: false}]]]
          naming_table: [[1084622599, *87], [3657983453, *88]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
