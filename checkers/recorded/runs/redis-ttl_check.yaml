Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /ask_ttl], left_out: [], expired: [], invalid_pairs: 0, unraced_pairs: [], unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/ask_ttl"
    headers: [[host, !bytes "127.0.0.1:16453"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &33 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: &34
      - &1 {slot: A, statement: &6 {Redis: {name: TTL, text: TTL lock, arguments: [!bytes 'lock'], keys: [[TTL, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "-2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &7 {Redis: {name: SETEX, text: SETEX lock 60 1, arguments: [!bytes 'lock', [54, 48], [49]], keys: [[SETEX, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &8 {Redis: {name: GET, text: GET stock, arguments: [!bytes 'stock'], keys: [[GET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &17 {Redis: {name: SET, text: SET stock 4, arguments: [!bytes 'stock', [52]], keys: [[SET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: &9 {Redis: {name: DEL, text: DEL lock, arguments: [!bytes 'lock'], keys: [[DEL, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: &35
      - [{id: &10 {actor: A, label: 3211161341, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &11 {actor: A, label: 2490646694, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &12 {actor: A, label: 548722868, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &13 {actor: A, label: 3340173816, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &14 {actor: A, label: 803285958, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      reached: 0
      exchanges: &36 [&15 {slot: A, request: POST /ask_ttl, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], key_changes: &37 [{key: [0, !bytes 'stock'], old: "5", new: "4", has_ttl: false}], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  pairs:
  - operations: &97 [[POST /ask_ttl, POST /ask_ttl], false]
    progress: {coverage: {run: [4, 2], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &98
      - plan: &48 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &49
        - *1
        - *2
        - *3
        - *4
        - *5
        - &28 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "-2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &62 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &63 {slot: B, statement: &18 {Redis: {name: SET, text: SET stock 3, arguments: [!bytes 'stock', [51]], keys: [[SET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &50 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &51
        - &31 [&52 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &38 [&53 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &39 [&54 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &128 [&55 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&56 {id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&57 {id: &19 {actor: B, label: 3211161341, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &58 [{id: &20 {actor: B, label: 2490646694, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &59 [{id: &21 {actor: B, label: 548722868, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &60 [{id: &22 {actor: B, label: 3340173816, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &61 [{id: &23 {actor: B, label: 803285958, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &32 [*15, &24 {slot: B, request: POST /ask_ttl, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &25 {A: &16 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *16}
        logs: {}
        state:
          clock: {start: 1798980887.4660223, length: 0.8336780071258545}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &26 [{key: [0, !bytes 'stock'], old: "5", new: "3", has_ttl: false}]
          expired_keys: []
          ports: &27 [16487, 19522, 28320, 28400, 32809, 32897, 35981, 36985, 37021, 38061, 39069, 39311, 39371, 40235, 40539, 40687, 41265, 44333, 44717, 44899, 45043, 46101]
          delay_queues: []
          has_unread_keys: false
      - plan: &43 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &44
        - &68 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "-2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &70 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &71 {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &72 {slot: B, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &73 {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &69 {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "-2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &74 {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &75 {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &76 {slot: A, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &77 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &45 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace: &46
        - &78 [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&79 {id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&80 {id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&81 {id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&82 {id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&83 {id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &84 [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &85 [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &86 [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &87 [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &47 [*24, *15]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798980888.6055472, length: 0.7485706806182861}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *26
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *2
            - *28
            - *29
            - &88 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &89 {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *30
            - &115 {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &116 {slot: A, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *5
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *31
            - &90 [&40 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &91 [&118 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &92 [&119 {id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&120 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&121 {id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&111 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - &123 [&41 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - &124 [&42 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *32
            endings: *25
            logs: {}
            state:
              clock: {start: 1798980889.6661246, length: 0.9069085121154785}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *26
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - &99
        Reference:
          plan: *33
          fault: null
          steps: *34
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
          trace: *35
          reached: 0
          exchanges: *36
          endings: {A: *16}
          logs: {}
          state:
            clock: {start: 1798980892.6056378, length: 0.48400402069091797}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *37
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &132 {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps: &136
            - *1
            - *2
            - *3
            - *4
            - &110 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "60"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *5
            events: &137 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Ended: A}]
            trace: &138
            - *31
            - *38
            - *39
            - &134 [*40, 4]
            - &135 [*41, 3]
            - &112 [*42, 5]
            reached: 1
            exchanges: &113 [*15, {slot: B, request: POST /ask_ttl, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
            endings: &114 {A: *16, B: {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
            logs: {}
            state:
              clock: {start: 1798980890.9024546, length: 0.4522533416748047}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *37
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - &100
        Reference:
          plan: *43
          fault: null
          steps: *44
          events: *45
          trace: *46
          reached: 0
          exchanges: *47
          endings: *25
          logs: {}
          state:
            clock: {start: 1798980897.265277, length: 0.8797380924224854}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *26
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - &101
        Reference:
          plan: *48
          fault: null
          steps: *49
          events: *50
          trace: *51
          reached: 0
          exchanges: *32
          endings: *25
          logs: {}
          state:
            clock: {start: 1798980898.4232512, length: 1.0904028415679932}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *26
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - &102
        Reference:
          plan: *48
          fault: null
          steps: *49
          events: *50
          trace: *51
          reached: 0
          exchanges: *32
          endings: *25
          logs: {}
          state:
            clock: {start: 1798980900.0167642, length: 0.9927082061767578}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *26
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - &103
        Reference:
          plan: *43
          fault: null
          steps: *44
          events: *45
          trace: *46
          reached: 0
          exchanges: *47
          endings: *25
          logs: {}
          state:
            clock: {start: 1798980901.3369503, length: 1.0012750625610352}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *26
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - &104
        Reference:
          plan: *48
          fault: null
          steps:
          - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "-2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "-2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 0}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
          trace:
          - [*52, 1]
          - &64 [*53, 2]
          - &65 [*54, 3]
          - &66 [*55, 4]
          - &67 [*56, 5]
          - [*57, 0]
          - *58
          - *59
          - *60
          - *61
          reached: 0
          exchanges: *32
          endings: *25
          logs: {}
          state:
            clock: {start: 1798980902.7186623, length: 1.0024855136871338}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *26
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - &105
        Reference:
          plan: *48
          fault: null
          steps: *49
          events: *50
          trace: *51
          reached: 0
          exchanges: *32
          endings: *25
          logs: {}
          state:
            clock: {start: 1798980904.0184498, length: 1.8140909671783447}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *26
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - &106
        Reference:
          plan: *48
          fault: null
          steps:
          - *1
          - *28
          - *2
          - *3
          - *4
          - *5
          - *29
          - *62
          - *63
          - *30
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
          trace:
          - *31
          - *64
          - *65
          - *66
          - *67
          - [*57, 1]
          - *58
          - *59
          - *60
          - *61
          reached: 0
          exchanges: *32
          endings: *25
          logs: {}
          state:
            clock: {start: 1798980906.037401, length: 0.7196838855743408}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *26
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - &107
        Reference:
          plan: *43
          fault: null
          steps:
          - *68
          - *69
          - *70
          - *71
          - *72
          - *73
          - *74
          - *75
          - *76
          - *77
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
          trace:
          - *78
          - [*79, 2]
          - [*80, 3]
          - [*81, 4]
          - [*82, 5]
          - [*83, 1]
          - *84
          - *85
          - *86
          - *87
          reached: 0
          exchanges: *47
          endings: *25
          logs: {}
          state:
            clock: {start: 1798980906.946139, length: 0.7833905220031738}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *26
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &93 {order: [A, B], pauses: [*11, *22], swaps_workers: false}
            fault: null
            steps: &94
            - *1
            - *2
            - *28
            - *29
            - *88
            - *89
            - *3
            - *4
            - *5
            - &127 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: &95 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 5}, {Answered: 9}, {Ended: B}]
            trace: &96
            - *31
            - *90
            - *91
            - *92
            - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 6]
            - [{id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 7]
            - [&129 {id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 8]
            - [&130 {id: *22, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - &131 [{id: *23, position: 1, pauses_before: 2, is_uncontended: true}, 9]
            reached: 2
            exchanges: *32
            endings: *25
            logs: {}
            state:
              clock: {start: 1798980896.145941, length: 0.8907186985015869}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *37
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays:
          - plan: *93
            fault: null
            steps: *94
            events: *95
            trace: *96
            reached: 2
            exchanges: *32
            endings: *25
            logs: {}
            state:
              clock: {start: 1798980907.9784434, length: 0.6028308868408203}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *37
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 6, {window_end: null, sources: {was_tried: true, traces: [[*10, [{file: server.py, line: 46, function: ask_ttl, is_package: false}]], &146 [*11, [{file: server.py, line: 48, function: ask_ttl, is_package: false}]]], naming_table: []}, fix: Untried}]]
    locks:
    - operations: *97
      baseline:
        serial: *98
        order_varies: false
        entries:
        - *99
        - *100
        - *101
        - *102
        - *103
        - *104
        - *105
        - *106
        - *107
        - Reference:
            plan: *48
            fault: null
            steps: *49
            events: *50
            trace: *51
            reached: 0
            exchanges: *32
            endings: *25
            logs: {}
            state:
              clock: {start: 1798980914.9544153, length: 0.3764035701751709}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *26
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'lock']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *48, conditions: &108 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *48
                fault: null
                steps: *49
                events: *50
                trace: *51
                reached: 0
                exchanges: *32
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798980908.788362, length: 0.6687901020050049}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *26
                  expired_keys: []
                  ports: *27
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *108
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 59986}]], [[{Expiring: 59961}], [{Expiring: 59921}]], [[{Expiring: 59911}], [{Expiring: 59894}]], [[{Expiring: 59859}], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 59998}]], [[{Expiring: 59979}], [{Expiring: 59954}]], [[{Expiring: 59937}], [{Expiring: 59892}]], [[{Expiring: 59870}], [Absent]]]
            has_references: false
          - trial: {plan: &109 {order: [A, B], pauses: [*12], swaps_workers: false}, conditions: *108, is_replay: false}
            run:
              Ok:
                plan: *109
                fault: null
                steps:
                - *1
                - *2
                - *3
                - *110
                - *4
                - *5
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: A}]
                trace:
                - *31
                - *38
                - &117 [*40, 3]
                - &122 [*111, 2]
                - [*41, 4]
                - *112
                reached: 1
                exchanges: *113
                endings: *114
                logs: {}
                state:
                  clock: {start: 1798980909.799104, length: 0.633962869644165}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *37
                  expired_keys: []
                  ports: *27
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *108
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 59982}]], [[{Expiring: 59903}], [{Expiring: 59900}]], [[{Expiring: 59863}], [{Expiring: 59844}]], [[{Expiring: 59808}], [{Expiring: 59781}]], [[{Expiring: 59735}], [Absent]]]
            has_references: false
          - trial: {plan: *109, conditions: &125 {keys: [[0, !bytes 'lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *109
                fault: null
                steps:
                - *1
                - *2
                - *115
                - *28
                - *29
                - *88
                - *89
                - *30
                - *116
                - &133 {slot: A, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *31
                - *38
                - *117
                - [*118, 4]
                - [*119, 5]
                - [*120, 6]
                - [*121, 7]
                - *122
                - *123
                - *124
                reached: 1
                exchanges: *32
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798980910.6968782, length: 1.4574341773986816}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *26
                  expired_keys: []
                  ports: *27
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *125
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 59945}]], [[Absent], [Absent]], [[Absent], [{Expiring: 59999}]], [[{Expiring: 59915}], [{Expiring: 59857}]], [[{Expiring: 59846}], [{Expiring: 59809}]], [[{Expiring: 59774}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &126 {order: [A, B], pauses: [*14, *21], swaps_workers: false}, conditions: *125, is_replay: false}
            run:
              Ok:
                plan: *126
                fault: null
                steps:
                - *1
                - *2
                - *3
                - *4
                - *5
                - *28
                - *29
                - *62
                - *63
                - *127
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 4}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *31
                - *38
                - *39
                - *128
                - [*40, 5]
                - [*118, 6]
                - [*129, 4]
                - [{id: *21, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [*130, 8]
                - *131
                reached: 2
                exchanges: *32
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798980912.4285276, length: 1.1200933456420898}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *26
                  expired_keys: []
                  ports: *27
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *125
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 59993}]], [[{Expiring: 59974}], [{Expiring: 59951}]], [[{Expiring: 59932}], [{Expiring: 59903}]], [[Absent], [Absent]], [[Absent], [{Expiring: 59982}]], [[{Expiring: 59953}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *132, conditions: *125, is_replay: false}
            run:
              Ok:
                plan: *132
                fault: null
                steps: &139
                - *1
                - *2
                - *3
                - *4
                - *28
                - *29
                - *88
                - *89
                - *30
                - *133
                events: &140 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Answered: 9}, {Ended: A}]
                trace: &141
                - *31
                - *38
                - *39
                - *134
                - [*118, 5]
                - [*119, 6]
                - [*120, 7]
                - [*121, 8]
                - *135
                - *124
                reached: 1
                exchanges: *32
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798980913.8209915, length: 0.7176954746246338}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *37
                  expired_keys: []
                  ports: *27
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *125
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 59991}]], [[{Expiring: 59967}], [{Expiring: 59945}]], [[Absent], [Absent]], [[Absent], [{Expiring: 59981}]], [[{Expiring: 59971}], [{Expiring: 59952}]], [[{Expiring: 59925}], [{Expiring: 59899}]], [[{Expiring: 59872}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *132, conditions: *108, is_replay: false}
            run:
              Ok:
                plan: *132
                fault: null
                steps: *136
                events: *137
                trace: *138
                reached: 1
                exchanges: *113
                endings: *114
                logs: {}
                state:
                  clock: {start: 1798980915.707702, length: 0.4731879234313965}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *37
                  expired_keys: []
                  ports: *27
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *108
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 59969}]], [[{Expiring: 59946}], [{Expiring: 59909}]], [[{Expiring: 59862}], [{Expiring: 59845}]], [[{Expiring: 59830}], [{Expiring: 59804}]], [[{Expiring: 59766}], [Absent]]]
            has_references: false
          - trial: {plan: *132, conditions: *125, is_replay: true}
            run:
              Ok:
                plan: *132
                fault: null
                steps: *139
                events: *140
                trace: *141
                reached: 1
                exchanges: *32
                endings: *25
                logs: {}
                state:
                  clock: {start: 1798980916.2990603, length: 0.42803239822387695}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *37
                  expired_keys: []
                  ports: *27
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *125
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 59996}]], [[{Expiring: 59969}], [{Expiring: 59961}]], [[Absent], [Absent]], [[Absent], [{Expiring: 59997}]], [[{Expiring: 59994}], [{Expiring: 59990}]], [[{Expiring: 59981}], [{Expiring: 59953}]], [[{Expiring: 59928}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *132, conditions: &142 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *132
                fault: null
                steps: *136
                events: *137
                trace: *138
                reached: 1
                exchanges: *113
                endings: *114
                logs: {}
                state:
                  clock: {start: 1798980917.208577, length: 0.3335843086242676}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *37
                  expired_keys: []
                  ports: *27
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *142
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 59978}]], [[{Expiring: 59954}], [{Expiring: 59914}]], [[{Expiring: 59854}], [{Expiring: 59836}]], [[{Expiring: 59808}], [{Expiring: 59776}]], [[{Expiring: 59754}], [Absent]]]
            has_references: false
          - trial: {plan: *132, conditions: &143 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *132
                fault: null
                steps:
                - *1
                - *2
                - *3
                - *4
                - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *5
                events: *137
                trace: *138
                reached: 1
                exchanges: &144 [*15, {slot: B, request: POST /ask_ttl, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}]
                endings: *114
                logs:
                  B: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 49842)\nTraceback (most recent call last):\n  File \"/usr/lib/python3.11/socketserver.py\", line 317, in _handle_request_noblock\n    self.process_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 348, in process_request\n    self.finish_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/usr/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/usr/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/usr/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/checkers/fixtures/apps/redis/server.py\", line 82, in do_POST\n    result = globals()[name](*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/redis/server.py\", line 46, in ask_ttl\n    if store.ttl(\"lock\") > 0:\n       ^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4709, in ttl\n    return self.execute_command(\"TTL\", name)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n----------------------------------------\n"
                state:
                  clock: {start: 1798980917.720158, length: 0.47385740280151367}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *37
                  expired_keys: []
                  ports: *27
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *143
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 59990}]], [[{Expiring: 59979}], [{Expiring: 59975}]], [[{Expiring: 59929}], [{Expiring: 59924}]], [[{Expiring: 59816}], [{Expiring: 59797}]], [[{Expiring: 59768}], [Absent]]]
            has_references: false
          - trial: {plan: *132, conditions: &145 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *132
                fault: null
                steps:
                - *1
                - *2
                - *3
                - *4
                - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "60"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "60"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "60"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *6, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "60"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *6, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "59"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *6, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "59"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *6, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "59"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *6, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "59"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *6, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "57"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *6, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "56"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *6, preamble: [], session: {Sql: 12}, stage: Delivered, reply: {Value: "55"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, overlaps_job: false, follows_response: false}
                - *5
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: B}, {Answered: 3}, {Answered: 15}, {Ended: A}]
                trace:
                - *31
                - *38
                - *39
                - *134
                - [{id: {actor: B, label: 3211161341, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: {actor: B, label: 3211161341, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: {actor: B, label: 3211161341, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [{id: {actor: B, label: 3211161341, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: {actor: B, label: 3211161341, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 9]
                - [{id: {actor: B, label: 3211161341, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 10]
                - [{id: {actor: B, label: 3211161341, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 11]
                - [{id: {actor: B, label: 3211161341, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 12]
                - [{id: {actor: B, label: 3211161341, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 13]
                - [{id: {actor: B, label: 3211161341, occurrence: 10}, position: 1, pauses_before: 1, is_uncontended: false}, 14]
                - *135
                - [*42, 15]
                reached: 1
                exchanges: *144
                endings: *114
                logs:
                  B: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 49850)\nTraceback (most recent call last):\n  File \"/usr/lib/python3.11/socketserver.py\", line 317, in _handle_request_noblock\n    self.process_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 348, in process_request\n    self.finish_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/usr/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/usr/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/usr/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/checkers/fixtures/apps/redis/server.py\", line 82, in do_POST\n    result = globals()[name](*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/redis/server.py\", line 46, in ask_ttl\n    if store.ttl(\"lock\") > 0:\n       ^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4709, in ttl\n    return self.execute_command(\"TTL\", name)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/resp3.py\", line 40, in read_response\n    result = self._read_response(\n             ^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/resp3.py\", line 65, in _read_response\n    raw = self._buffer.readline(timeout=timeout)\n          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/socket.py\", line 117, in readline\n    self._read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/socket.py\", line 67, in _read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n----------------------------------------\n"
                state:
                  clock: {start: 1798980918.3390894, length: 5.3425798416137695}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *37
                  expired_keys: []
                  ports: *27
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *145
                  states:
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 59984}]]
                  - [[{Expiring: 59965}], [{Expiring: 59945}]]
                  - [[{Expiring: 59871}], [{Expiring: 59861}]]
                  - [[{Expiring: 59804}], [{Expiring: 59794}]]
                  - [[{Expiring: 59674}], [{Expiring: 59661}]]
                  - [[{Expiring: 59514}], [{Expiring: 59503}]]
                  - [[{Expiring: 59371}], [{Expiring: 59362}]]
                  - [[{Expiring: 59273}], [{Expiring: 59255}]]
                  - [[{Expiring: 59105}], [{Expiring: 59078}]]
                  - [[{Expiring: 58518}], [{Expiring: 58482}]]
                  - [[{Expiring: 57350}], [{Expiring: 57313}]]
                  - [[{Expiring: 56158}], [{Expiring: 56139}]]
                  - [[{Expiring: 55008}], [{Expiring: 55000}]]
                  - [[{Expiring: 54950}], [{Expiring: 54928}]]
                  - [[{Expiring: 54906}], [Absent]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [*146], naming_table: []}
          "3": {was_tried: true, traces: [[*14, [{file: server.py, line: 50, function: ask_ttl, is_package: false}]]], naming_table: []}
          "4": {was_tried: true, traces: [[*13, [{file: server.py, line: 18, function: buy, is_package: false}, {file: server.py, line: 49, function: ask_ttl, is_package: false}]]], naming_table: []}
        failure: null
  unchecked: []
  independent: []
  aborted: null
