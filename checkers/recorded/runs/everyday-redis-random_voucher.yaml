Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /random_voucher], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/random_voucher"
    headers: [[host, !bytes "127.0.0.1:15136"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &22 {slot: A, statement: &1 {Redis: {name: SPOP, text: SPOP vouchers, arguments: [!bytes 'vouchers'], keys: [[SPOP, !bytes 'vouchers']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: HSFWOB}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &23 {slot: A, statement: &2 {Part: [{Redis: {name: SET, text: 'SET voucher:HSFWOB ann', arguments: [!bytes 'voucher:HSFWOB', !bytes 'ann'], keys: [[SET, !bytes 'voucher:HSFWOB']], script_hash: null, parts: []}}, 80586768]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &3 {actor: A, label: 802020445, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &4 {actor: A, label: 80586768, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&26 {slot: A, request: POST /random_voucher, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"HSFWOB\"}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: []
        calls: []
        violation: null
        keys: []
        key_changes: [&6 {key: [0, !bytes 'voucher:HSFWOB'], old: null, new: ann, has_ttl: false}, {key: [0, !bytes 'vouchers'], old: &7 [HSFWOB, LJDNVE, MBXRPA, QWHTZK, TKCYGU, ZPEMRI], new: [LJDNVE, MBXRPA, QWHTZK, TKCYGU, ZPEMRI], has_ttl: false}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /random_voucher, POST /random_voucher], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &29 {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: QWHTZK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &8 {Part: [{Redis: {name: SET, text: 'SET voucher:QWHTZK ann', arguments: [!bytes 'voucher:QWHTZK', !bytes 'ann'], keys: [[SET, !bytes 'voucher:QWHTZK']], script_hash: null, parts: []}}, 80586768]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: HSFWOB}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &25 [&31 [{id: *3, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &9 {actor: B, label: 802020445, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &10 {actor: B, label: 80586768, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [&32 {slot: A, request: POST /random_voucher, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"QWHTZK\"}"}, {slot: B, request: POST /random_voucher, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"HSFWOB\"}"}]
        endings: &11 {A: &5 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *5}
        logs: {}
        state:
          clock: {start: 1798775279.1659386, length: 0.04657912254333496}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [*6, &12 {key: [0, !bytes 'voucher:QWHTZK'], old: null, new: ann, has_ttl: false}, {key: [0, !bytes 'vouchers'], old: *7, new: [LJDNVE, MBXRPA, TKCYGU, ZPEMRI], has_ttl: false}]
          expired_keys: []
          ports: &13 [13680, 21664, 23056, 28904, 32983, 33591, 36309, 36695, 37953, 38283, 38819, 40393, 40435, 40487, 43097, 44487, 44977, 45033, 45379, 46037, 46147, 46687]
          delay_queues: []
          has_unread_keys: false
      - plan: &14 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: QWHTZK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &15 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: ZPEMRI}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &16 {slot: A, statement: {Part: [{Redis: {name: SET, text: 'SET voucher:ZPEMRI ann', arguments: [!bytes 'voucher:ZPEMRI', !bytes 'ann'], keys: [[SET, !bytes 'voucher:ZPEMRI']], script_hash: null, parts: []}}, 80586768]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &17 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &18 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *3, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *4, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [{slot: B, request: POST /random_voucher, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"QWHTZK\"}"}, &19 {slot: A, request: POST /random_voucher, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"ZPEMRI\"}"}]
        endings: *11
        logs: {}
        state:
          clock: {start: 1798775279.2326446, length: 0.04661679267883301}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [*12, &20 {key: [0, !bytes 'voucher:ZPEMRI'], old: null, new: ann, has_ttl: false}, {key: [0, !bytes 'vouchers'], old: *7, new: [HSFWOB, LJDNVE, MBXRPA, TKCYGU], has_ttl: false}]
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *14
          fault: null
          steps:
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: LJDNVE}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: &27 {Part: [{Redis: {name: SET, text: 'SET voucher:LJDNVE ann', arguments: [!bytes 'voucher:LJDNVE', !bytes 'ann'], keys: [[SET, !bytes 'voucher:LJDNVE']], script_hash: null, parts: []}}, 80586768]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *15
          - *16
          events: *17
          trace: *18
          reached: 0
          exchanges: [&33 {slot: B, request: POST /random_voucher, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"LJDNVE\"}"}, *19]
          endings: *11
          logs: {}
          state:
            clock: {start: 1798775279.3914, length: 0.04984569549560547}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: [&28 {key: [0, !bytes 'voucher:LJDNVE'], old: null, new: ann, has_ttl: false}, *20, {key: [0, !bytes 'vouchers'], old: *7, new: [HSFWOB, MBXRPA, QWHTZK, TKCYGU], has_ttl: false}]
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *21
          fault: null
          steps:
          - *22
          - *23
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: TKCYGU}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Part: [{Redis: {name: SET, text: 'SET voucher:TKCYGU ann', arguments: [!bytes 'voucher:TKCYGU', !bytes 'ann'], keys: [[SET, !bytes 'voucher:TKCYGU']], script_hash: null, parts: []}}, 80586768]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *24
          trace: *25
          reached: 0
          exchanges: [*26, {slot: B, request: POST /random_voucher, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"TKCYGU\"}"}]
          endings: *11
          logs: {}
          state:
            clock: {start: 1798775279.4732776, length: 0.03772687911987305}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: [*6, {key: [0, !bytes 'voucher:TKCYGU'], old: null, new: ann, has_ttl: false}, {key: [0, !bytes 'vouchers'], old: *7, new: [LJDNVE, MBXRPA, QWHTZK, ZPEMRI], has_ttl: false}]
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *21
          fault: null
          steps:
          - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: LJDNVE}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *27, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: MBXRPA}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Part: [{Redis: {name: SET, text: 'SET voucher:MBXRPA ann', arguments: [!bytes 'voucher:MBXRPA', !bytes 'ann'], keys: [[SET, !bytes 'voucher:MBXRPA']], script_hash: null, parts: []}}, 80586768]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *24
          trace: *25
          reached: 0
          exchanges: [{slot: A, request: POST /random_voucher, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"LJDNVE\"}"}, {slot: B, request: POST /random_voucher, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"MBXRPA\"}"}]
          endings: *11
          logs: {}
          state:
            clock: {start: 1798775280.3788552, length: 0.333528995513916}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: [*28, {key: [0, !bytes 'voucher:MBXRPA'], old: null, new: ann, has_ttl: false}, {key: [0, !bytes 'vouchers'], old: *7, new: [HSFWOB, QWHTZK, TKCYGU, ZPEMRI], has_ttl: false}]
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*4], swaps_workers: false}
            fault: null
            steps:
            - *29
            - *30
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: LJDNVE}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *27, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*31, [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *4, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: [*32, *33]
            endings: *11
            logs: {}
            state:
              clock: {start: 1798775279.312489, length: 0.04684925079345703}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [*28, *12, {key: [0, !bytes 'vouchers'], old: *7, new: [HSFWOB, MBXRPA, TKCYGU, ZPEMRI], has_ttl: false}]
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
