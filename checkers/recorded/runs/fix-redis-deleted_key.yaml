Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &9 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &10
        - &15 {slot: A, statement: &2 {Redis: {name: GET, text: GET login, arguments: [!bytes 'login'], keys: [[GET, !bytes 'login']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: light}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: A, statement: &21 {Redis: {name: SET, text: SET login dark, arguments: [!bytes 'login', !bytes 'dark'], keys: [[SET, !bytes 'login']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &16 {slot: B, statement: &1 {Redis: {name: DEL, text: DEL login, arguments: [!bytes 'login'], keys: [[DEL, !bytes 'login']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &11 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &12 [&18 [&22 {id: &4 {actor: A, label: 3462940711, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&19 {id: &29 {actor: A, label: 2871986203, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&20 {id: &3 {actor: B, label: 3656885614, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &13 [{slot: A, request: POST /deleted_key, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &5 {slot: B, request: POST /deleted_key, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}]
        endings: &14 {A: {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &6 {has_succeeded: true, exit: {Code: 0}, stdout: "1", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798793656.1959016, length: 0.12134289741516113}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &7 [{key: [0, !bytes 'login'], old: light, new: null, has_ttl: false}]
          expired_keys: []
          ports: &8 [12272, 17570, 19146, 24113, 33469, 34069, 35501, 35503, 35763, 37201, 37921, 37999, 38133, 39003, 40349, 41849, 41931, 42441, 42543, 42955, 44225, 45595]
          delay_queues: []
          has_unread_keys: false
      - plan: &24 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: [[&25 {id: *3, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&26 {id: *4, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &27 [*5, {slot: A, request: POST /deleted_key, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &28 {A: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}, B: *6}
        logs: {}
        state:
          clock: {start: 1798793656.342738, length: 0.09643816947937012}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *7
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: *9
        fault: null
        steps: *10
        events: *11
        trace: *12
        reached: 0
        exchanges: *13
        endings: *14
        logs: {}
        state:
          clock: {start: 1798793656.4484997, length: 0.09193563461303711}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *7
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *9
          fault: null
          steps: *10
          events: *11
          trace: *12
          reached: 0
          exchanges: *13
          endings: *14
          logs: {}
          state:
            clock: {start: 1798793657.5415134, length: 0.2487010955810547}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *7
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *9
          fault: null
          steps:
          - *15
          - *16
          - *17
          events: [{Answered: 0}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Ended: B}]
          trace: [*18, &23 [*19, 2], [*20, 1]]
          reached: 0
          exchanges: *13
          endings: *14
          logs: {}
          state:
            clock: {start: 1798793657.8586295, length: 0.25655055046081543}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *7
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *9
          fault: null
          steps: *10
          events: *11
          trace: *12
          reached: 0
          exchanges: *13
          endings: *14
          logs: {}
          state:
            clock: {start: 1798793658.2628913, length: 1.4651098251342773}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *7
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *9
          fault: null
          steps:
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: light}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *21, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 0}, {Ended: B}]
          trace: [[*22, 1], *23, [*20, 0]]
          reached: 0
          exchanges: *13
          endings: *14
          logs: {}
          state:
            clock: {start: 1798793659.7906885, length: 0.20253610610961914}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *7
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps:
          - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
          trace: [[*25, 1], [*26, 0]]
          reached: 0
          exchanges: *27
          endings: *28
          logs: {}
          state:
            clock: {start: 1798793660.0637345, length: 0.18397760391235352}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *7
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &30 {order: [A, B], pauses: [*29], swaps_workers: false}
            fault: null
            steps: *10
            events: &31 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &32 [*18, [{id: *3, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *29, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *13
            endings: *14
            logs: {}
            state:
              clock: {start: 1798793656.6169205, length: 0.1320791244506836}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: &33 [{key: [0, !bytes 'login'], old: light, new: dark, has_ttl: false}]
              expired_keys: []
              ports: *8
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *30
            fault: null
            steps: *10
            events: *31
            trace: *32
            reached: 1
            exchanges: *13
            endings: *14
            logs: {}
            state:
              clock: {start: 1798793660.3313355, length: 0.27658534049987793}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *33
              expired_keys: []
              ports: *8
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *4, unaffected: []}]}
    follow_ups:
    - - race
      - 1
      - window_end: 'redis: SET login dark'
        sources:
          was_tried: true
          traces:
          - [*4, [&34 {file: keys.py, line: 81, function: null, is_package: false}, {file: keys.py, line: 67, function: attempt, is_package: false}, &35 {file: keys.py, line: 74, function: check_and_write, is_package: false}, &36 {file: keys.py, line: 80, function: deleted_key, is_package: false}]]
          - [*29, [*34, {file: keys.py, line: 71, function: attempt, is_package: false}, *35, *36]]
          naming_table: []
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
