Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /import_set], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/import_set"
    headers: [[host, !bytes "127.0.0.1:12001"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &3 {Redis: {name: SADD, text: SADD members ann, arguments: [!bytes 'members', !bytes 'ann'], keys: [[SADD, !bytes 'members']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &4 {Redis: {name: SADD, text: SADD members bob, arguments: [!bytes 'members', !bytes 'bob'], keys: [[SADD, !bytes 'members']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &5 {actor: A, label: 4221660809, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &6 {actor: A, label: 4221660809, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&7 {slot: A, request: POST /import_set, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"added\":2}"}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], key_changes: &9 [{key: [0, !bytes 'members'], old: null, new: [ann, bob], has_ttl: false}], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  pairs:
  - operations: [[POST /import_set, POST /import_set], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &16
        - *1
        - *2
        - &14 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: [&15 [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &10 {actor: B, label: 4221660809, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &11 {actor: B, label: 4221660809, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &18 [*7, {slot: B, request: POST /import_set, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"added\":0}"}]
        endings: &12 {A: &8 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *8}
        logs: {}
        state:
          clock: {start: 1798775243.9039032, length: 0.08586359024047852}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *9
          expired_keys: []
          ports: &13 [15589, 23232, 23729, 25458, 33049, 34667, 35971, 36475, 37395, 37701, 37803, 37911, 39257, 39865, 41631, 43223, 44079, 44757, 44759, 45715, 45899, 46195]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [[{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [{slot: B, request: POST /import_set, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"added\":2}"}, {slot: A, request: POST /import_set, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"added\":0}"}]
        endings: *12
        logs: {}
        state:
          clock: {start: 1798775244.0202389, length: 0.08559250831604004}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *9
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*6], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *14
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*15, &17 [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: [{slot: A, request: POST /import_set, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"added\":1}"}, {slot: B, request: POST /import_set, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"added\":1}"}]
            endings: *12
            logs: {}
            state:
              clock: {start: 1798775244.1553748, length: 0.06999850273132324}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *9
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*6, *11], swaps_workers: false}
            fault: null
            steps: *16
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*15, *17, [{id: *6, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: *18
            endings: *12
            logs: {}
            state:
              clock: {start: 1798775244.2751257, length: 0.05455732345581055}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *9
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
