Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &6 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &7 {slot: A, statement: &1 {Redis: {name: EXISTS, text: EXISTS code, arguments: [!bytes 'code'], keys: [[EXISTS, !bytes 'code']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: SET code smhwttsykzwu, arguments: [!bytes 'code', !bytes 'smhwttsykzwu'], keys: [[SET, !bytes 'code']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &8 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &9 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &10 [&18 [{id: &3 {actor: A, label: 1100899803, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&19 {id: &24 {actor: A, label: 959341619, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&20 {id: &2 {actor: B, label: 1100899803, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [{slot: A, request: POST /redeem, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"smhwttsykzwu\"}\n"}, &11 {slot: B, request: POST /redeem, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"codeconsumed\"}\n"}]
        endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "{\"code\":\"smhwttsykzwu\"}\n", stderr: ""}, B: &4 {has_succeeded: true, exit: {Code: 0}, stdout: "{\"code\":\"codeconsumed\"}\n", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1799143236.367045, length: 0.19620370864868164}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'code'], old: null, new: smhwttsykzwu, has_ttl: false}]
          expired_keys: []
          ports: &5 [12386, 14009, 18160, 22317, 33385, 34961, 36705, 37809, 38301, 38679, 39103, 40205, 40229, 40793, 41543, 42005, 43123, 44039, 45461, 45759, 45849, 46817]
          delay_queues: []
          has_unread_keys: false
      - plan: &12 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &13 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: SET code heayqsgzeybn, arguments: [!bytes 'code', !bytes 'heayqsgzeybn'], keys: [[SET, !bytes 'code']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &14 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: &16 [&21 [{id: *2, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&22 {id: &25 {actor: B, label: 959341619, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&23 {id: *3, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [{slot: B, request: POST /redeem, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"heayqsgzeybn\"}\n"}, &17 {slot: A, request: POST /redeem, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"codeconsumed\"}\n"}]
        endings: {A: *4, B: {has_succeeded: true, exit: {Code: 0}, stdout: "{\"code\":\"heayqsgzeybn\"}\n", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1799143236.5901804, length: 0.2770407199859619}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'code'], old: null, new: heayqsgzeybn, has_ttl: false}]
          expired_keys: []
          ports: *5
          delay_queues: []
          has_unread_keys: false
      - plan: *6
        fault: null
        steps:
        - *7
        - {slot: A, statement: {Redis: {name: SET, text: SET code pvznxjzrigxt, arguments: [!bytes 'code', !bytes 'pvznxjzrigxt'], keys: [[SET, !bytes 'code']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *8
        events: *9
        trace: *10
        reached: 0
        exchanges: [{slot: A, request: POST /redeem, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"pvznxjzrigxt\"}\n"}, *11]
        endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "{\"code\":\"pvznxjzrigxt\"}\n", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1799143236.9170737, length: 0.28469133377075195}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'code'], old: null, new: pvznxjzrigxt, has_ttl: false}]
          expired_keys: []
          ports: *5
          delay_queues: []
          has_unread_keys: false
      - plan: *12
        fault: null
        steps:
        - *13
        - {slot: B, statement: {Redis: {name: SET, text: SET code sgryrhphfbtm, arguments: [!bytes 'code', !bytes 'sgryrhphfbtm'], keys: [[SET, !bytes 'code']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *14
        events: *15
        trace: *16
        reached: 0
        exchanges: [{slot: B, request: POST /redeem, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"sgryrhphfbtm\"}\n"}, *17]
        endings: {A: *4, B: {has_succeeded: true, exit: {Code: 0}, stdout: "{\"code\":\"sgryrhphfbtm\"}\n", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1799143237.2865047, length: 0.22835445404052734}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'code'], old: null, new: sgryrhphfbtm, has_ttl: false}]
          expired_keys: []
          ports: *5
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *6
          fault: null
          steps:
          - *7
          - {slot: A, statement: {Redis: {name: SET, text: SET code clwdcudrxyjc, arguments: [!bytes 'code', !bytes 'clwdcudrxyjc'], keys: [[SET, !bytes 'code']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *8
          events: *9
          trace: *10
          reached: 0
          exchanges: [{slot: A, request: POST /redeem, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"clwdcudrxyjc\"}\n"}, *11]
          endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "{\"code\":\"clwdcudrxyjc\"}\n", stderr: ""}, B: *4}
          logs: {}
          state:
            clock: {start: 1799143237.9837942, length: 0.23598957061767578}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: [{key: [0, !bytes 'code'], old: null, new: clwdcudrxyjc, has_ttl: false}]
            expired_keys: []
            ports: *5
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *6
          fault: null
          steps:
          - *7
          - {slot: A, statement: {Redis: {name: SET, text: SET code skviaebjynle, arguments: [!bytes 'code', !bytes 'skviaebjynle'], keys: [[SET, !bytes 'code']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *8
          events: *9
          trace: *10
          reached: 0
          exchanges: [{slot: A, request: POST /redeem, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"skviaebjynle\"}\n"}, *11]
          endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "{\"code\":\"skviaebjynle\"}\n", stderr: ""}, B: *4}
          logs: {}
          state:
            clock: {start: 1799143238.322563, length: 0.28853583335876465}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: [{key: [0, !bytes 'code'], old: null, new: skviaebjynle, has_ttl: false}]
            expired_keys: []
            ports: *5
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *6
          fault: null
          steps:
          - *7
          - {slot: A, statement: {Redis: {name: SET, text: SET code dtgnotjfobuy, arguments: [!bytes 'code', !bytes 'dtgnotjfobuy'], keys: [[SET, !bytes 'code']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *8
          events: *9
          trace: *10
          reached: 0
          exchanges: [{slot: A, request: POST /redeem, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"dtgnotjfobuy\"}\n"}, *11]
          endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "{\"code\":\"dtgnotjfobuy\"}\n", stderr: ""}, B: *4}
          logs: {}
          state:
            clock: {start: 1799143238.6762912, length: 1.527076005935669}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: [{key: [0, !bytes 'code'], old: null, new: dtgnotjfobuy, has_ttl: false}]
            expired_keys: []
            ports: *5
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *6
          fault: null
          steps:
          - *7
          - *8
          - {slot: A, statement: {Redis: {name: SET, text: SET code ydnskbmavaln, arguments: [!bytes 'code', !bytes 'ydnskbmavaln'], keys: [[SET, !bytes 'code']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Ended: B}]
          trace: [*18, [*19, 2], [*20, 1]]
          reached: 0
          exchanges: [{slot: A, request: POST /redeem, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"ydnskbmavaln\"}\n"}, *11]
          endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "{\"code\":\"ydnskbmavaln\"}\n", stderr: ""}, B: *4}
          logs: {}
          state:
            clock: {start: 1799143240.3140655, length: 0.2742464542388916}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: [{key: [0, !bytes 'code'], old: null, new: ydnskbmavaln, has_ttl: false}]
            expired_keys: []
            ports: *5
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *12
          fault: null
          steps:
          - *13
          - *14
          - {slot: B, statement: {Redis: {name: SET, text: SET code ykmxpnccbovi, arguments: [!bytes 'code', !bytes 'ykmxpnccbovi'], keys: [[SET, !bytes 'code']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Ended: A}]
          trace: [*21, [*22, 2], [*23, 1]]
          reached: 0
          exchanges: [{slot: B, request: POST /redeem, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"ykmxpnccbovi\"}\n"}, *17]
          endings: {A: *4, B: {has_succeeded: true, exit: {Code: 0}, stdout: "{\"code\":\"ykmxpnccbovi\"}\n", stderr: ""}}
          logs: {}
          state:
            clock: {start: 1799143240.750353, length: 0.3173377513885498}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: [{key: [0, !bytes 'code'], old: null, new: ykmxpnccbovi, has_ttl: false}]
            expired_keys: []
            ports: *5
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &26 {order: [A, B], pauses: [*24], swaps_workers: false}
            fault: null
            steps:
            - *7
            - {slot: A, statement: {Redis: {name: SET, text: SET code snhlvhlgvkzr, arguments: [!bytes 'code', !bytes 'snhlvhlgvkzr'], keys: [[SET, !bytes 'code']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &27 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: SET code tcteoimyysgi, arguments: [!bytes 'code', !bytes 'tcteoimyysgi'], keys: [[SET, !bytes 'code']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &28 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &29 [*18, [{id: *2, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: [{slot: A, request: POST /redeem, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"snhlvhlgvkzr\"}\n"}, {slot: B, request: POST /redeem, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"tcteoimyysgi\"}\n"}]
            endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "{\"code\":\"snhlvhlgvkzr\"}\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "{\"code\":\"tcteoimyysgi\"}\n", stderr: ""}}
            logs: {}
            state:
              clock: {start: 1799143237.5743635, length: 0.3122730255126953}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [{key: [0, !bytes 'code'], old: null, new: snhlvhlgvkzr, has_ttl: false}]
              expired_keys: []
              ports: *5
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *26
            fault: null
            steps:
            - *7
            - {slot: A, statement: {Redis: {name: SET, text: SET code mihltjoadbqj, arguments: [!bytes 'code', !bytes 'mihltjoadbqj'], keys: [[SET, !bytes 'code']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *27
            - {slot: B, statement: {Redis: {name: SET, text: SET code npabelihzmgl, arguments: [!bytes 'code', !bytes 'npabelihzmgl'], keys: [[SET, !bytes 'code']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *28
            trace: *29
            reached: 1
            exchanges: [{slot: A, request: POST /redeem, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"mihltjoadbqj\"}\n"}, {slot: B, request: POST /redeem, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"npabelihzmgl\"}\n"}]
            endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "{\"code\":\"mihltjoadbqj\"}\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "{\"code\":\"npabelihzmgl\"}\n", stderr: ""}}
            logs: {}
            state:
              clock: {start: 1799143241.234871, length: 0.4123525619506836}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [{key: [0, !bytes 'code'], old: null, new: mihltjoadbqj, has_ttl: false}]
              expired_keys: []
              ports: *5
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *3, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*25], swaps_workers: false}
            fault: null
            steps:
            - *13
            - {slot: B, statement: {Redis: {name: SET, text: SET code mpxqbrwpdnwg, arguments: [!bytes 'code', !bytes 'mpxqbrwpdnwg'], keys: [[SET, !bytes 'code']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: SET code kozyqjtwwbjo, arguments: [!bytes 'code', !bytes 'kozyqjtwwbjo'], keys: [[SET, !bytes 'code']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*21, [{id: *3, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: [{slot: B, request: POST /redeem, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"mpxqbrwpdnwg\"}\n"}, {slot: A, request: POST /redeem, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"kozyqjtwwbjo\"}\n"}]
            endings: {A: {has_succeeded: true, exit: {Code: 0}, stdout: "{\"code\":\"kozyqjtwwbjo\"}\n", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: "{\"code\":\"mpxqbrwpdnwg\"}\n", stderr: ""}}
            logs: {}
            state:
              clock: {start: 1799143241.8107703, length: 0.22847867012023926}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [{key: [0, !bytes 'code'], old: null, new: mpxqbrwpdnwg, has_ttl: false}]
              expired_keys: []
              ports: *5
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: 'redis: SET code smhwttsykzwu', sources: {was_tried: true, traces: [[*3, [{file: server.py, line: 151, function: redeem, is_package: false}]], [*24, [{file: server.py, line: 153, function: redeem, is_package: false}]]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
