Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /random_banner], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/random_banner"
    headers: [[host, !bytes "127.0.0.1:14430"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - {slot: A, statement: &1 {Redis: {name: ZRANDMEMBER, text: ZRANDMEMBER banners, arguments: [!bytes 'banners'], keys: [[ZRANDMEMBER, !bytes 'banners']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: MBXRPA}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Part: [{Redis: {name: INCRBY, text: 'INCRBY impressions:MBXRPA 1', arguments: [!bytes 'impressions:MBXRPA', [49]], keys: [[INCRBY, !bytes 'impressions:MBXRPA']], script_hash: null, parts: []}}, 2518607983]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &2 {actor: A, label: 4206336674, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &3 {actor: A, label: 2518607983, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [{slot: A, request: POST /random_banner, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"banner\":\"MBXRPA\"}"}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], key_changes: [{key: [0, !bytes 'impressions:MBXRPA'], old: null, new: "1", has_ttl: false}], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  pairs:
  - operations: [[POST /random_banner, POST /random_banner], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: ZPEMRI}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &5 {Part: [{Redis: {name: INCRBY, text: 'INCRBY impressions:ZPEMRI 1', arguments: [!bytes 'impressions:ZPEMRI', [49]], keys: [[INCRBY, !bytes 'impressions:ZPEMRI']], script_hash: null, parts: []}}, 2518607983]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: LJDNVE}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Part: [{Redis: {name: INCRBY, text: 'INCRBY impressions:LJDNVE 1', arguments: [!bytes 'impressions:LJDNVE', [49]], keys: [[INCRBY, !bytes 'impressions:LJDNVE']], script_hash: null, parts: []}}, 2518607983]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: [&12 [{id: *2, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *3, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &6 {actor: B, label: 4206336674, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &7 {actor: B, label: 2518607983, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [{slot: A, request: POST /random_banner, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"banner\":\"ZPEMRI\"}"}, {slot: B, request: POST /random_banner, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"banner\":\"LJDNVE\"}"}]
        endings: &8 {A: &4 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798777625.6397421, length: 0.010701894760131836}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'impressions:LJDNVE'], old: null, new: "1", has_ttl: false}, &9 {key: [0, !bytes 'impressions:ZPEMRI'], old: null, new: "1", has_ttl: false}]
          expired_keys: []
          ports: &10 [16440, 22149, 23182, 23927, 33739, 35259, 36001, 36665, 36993, 37741, 37777, 38339, 38889, 41547, 41573, 42173, 42589, 43037, 44017, 44141, 44449, 44471]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: ZPEMRI}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: QWHTZK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &11 {Part: [{Redis: {name: INCRBY, text: 'INCRBY impressions:QWHTZK 1', arguments: [!bytes 'impressions:QWHTZK', [49]], keys: [[INCRBY, !bytes 'impressions:QWHTZK']], script_hash: null, parts: []}}, 2518607983]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [[{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *2, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *3, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [{slot: B, request: POST /random_banner, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"banner\":\"ZPEMRI\"}"}, {slot: A, request: POST /random_banner, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"banner\":\"QWHTZK\"}"}]
        endings: *8
        logs: {}
        state:
          clock: {start: 1798777625.6546712, length: 0.011637449264526367}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [&13 {key: [0, !bytes 'impressions:QWHTZK'], old: null, new: "1", has_ttl: false}, *9]
          expired_keys: []
          ports: *10
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*3], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: TKCYGU}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Part: [{Redis: {name: INCRBY, text: 'INCRBY impressions:TKCYGU 1', arguments: [!bytes 'impressions:TKCYGU', [49]], keys: [[INCRBY, !bytes 'impressions:TKCYGU']], script_hash: null, parts: []}}, 2518607983]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: QWHTZK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*12, [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *3, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: [{slot: A, request: POST /random_banner, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"banner\":\"TKCYGU\"}"}, {slot: B, request: POST /random_banner, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"banner\":\"QWHTZK\"}"}]
            endings: *8
            logs: {}
            state:
              clock: {start: 1798777625.6774926, length: 0.015421628952026367}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [*13, {key: [0, !bytes 'impressions:TKCYGU'], old: null, new: "1", has_ttl: false}]
              expired_keys: []
              ports: *10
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
