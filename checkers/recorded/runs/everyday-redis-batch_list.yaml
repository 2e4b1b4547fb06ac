Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /batch_list], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/batch_list"
    headers: [[host, !bytes "127.0.0.1:16274"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &2 {slot: A, statement: &1 {Redis: {name: LPOP, text: LPOP signups, arguments: [!bytes 'signups'], keys: [[LPOP, !bytes 'signups']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: ann}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &19 {Redis: {name: SADD, text: SADD members ann, arguments: [!bytes 'members', !bytes 'ann'], keys: [[SADD, !bytes 'members']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: bob}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: &20 {Redis: {name: SADD, text: SADD members bob, arguments: [!bytes 'members', !bytes 'bob'], keys: [[SADD, !bytes 'members']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: eve}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: &21 {Redis: {name: SADD, text: SADD members eve, arguments: [!bytes 'members', !bytes 'eve'], keys: [[SADD, !bytes 'members']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &8 {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &9 {actor: A, label: 1671449968, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &10 {actor: A, label: 4221660809, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &11 {actor: A, label: 1671449968, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &12 {actor: A, label: 4221660809, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &13 {actor: A, label: 1671449968, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      - [{id: &14 {actor: A, label: 4221660809, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 5]
      - [{id: &15 {actor: A, label: 1671449968, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: true}, 6]
      reached: 0
      exchanges: [&16 {slot: A, request: POST /batch_list, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"processed\":3}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: []
        calls: []
        violation: null
        keys: []
        key_changes: &18 [{key: [0, !bytes 'members'], old: null, new: [ann, bob, eve], has_ttl: false}, {key: [0, !bytes 'signups'], old: [ann, bob, eve], new: null, has_ttl: false}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /batch_list, POST /batch_list], false]
    progress: {coverage: {run: [6, 2], missed: [0, 0], pending: [0, 10]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *2
        - *3
        - *4
        - *5
        - *6
        - *7
        - *8
        - &25 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Ended: B}]
        trace:
        - &26 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &31 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &32 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &33 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &34 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: &22 {actor: B, label: 1671449968, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &36 [*16, {slot: B, request: POST /batch_list, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"processed\":0}"}]
        endings: &23 {A: &17 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *17}
        logs: {}
        state:
          clock: {start: 1798775233.52857, length: 0.08673787117004395}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *18
          expired_keys: []
          ports: &24 [13193, 23583, 26131, 26288, 33323, 34117, 34181, 34709, 34889, 35309, 36975, 38265, 38345, 38889, 39025, 39847, 44053, 44237, 44483, 44501, 45827, 46507]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: ann}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: bob}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *20, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: eve}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *21, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Ended: A}]
        trace:
        - [{id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &27 {actor: B, label: 4221660809, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &28 {actor: B, label: 1671449968, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &29 {actor: B, label: 4221660809, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &30 {actor: B, label: 1671449968, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: {actor: B, label: 4221660809, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: {actor: B, label: 1671449968, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: [{slot: B, request: POST /batch_list, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"processed\":3}"}, {slot: A, request: POST /batch_list, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"processed\":0}"}]
        endings: *23
        logs: {}
        state:
          clock: {start: 1798775233.6440496, length: 0.06934356689453125}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *18
          expired_keys: []
          ports: *24
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *2
            - *3
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: bob}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: eve}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *21, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *25
            - *8
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Ended: A}]
            trace:
            - *26
            - [&35 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *28, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: [{slot: A, request: POST /batch_list, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"processed\":1}"}, {slot: B, request: POST /batch_list, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"processed\":2}"}]
            endings: *23
            logs: {}
            state:
              clock: {start: 1798775233.7442977, length: 0.05783724784851074}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *18
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 6
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *2
            - *3
            - *4
            - *5
            - *6
            - *7
            - *25
            - *8
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Ended: B}, {Answered: 5}, {Answered: 7}, {Ended: A}]
            trace:
            - *26
            - *31
            - *32
            - *33
            - *34
            - [*35, 6]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *36
            endings: *23
            logs: {}
            state:
              clock: {start: 1798775234.195532, length: 0.06470942497253418}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *18
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
