Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [counters, items, orders, quotas, tags]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {counters: ["1:id"], items: ["1:id"], orders: ["1:id"], quotas: ["1:id"], tags: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /graphql claim], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/graphql"
    headers: [[host, !bytes "127.0.0.1:15492"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [50, 49]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'query=mutation{claim}'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &2 {slot: A, statement: &4 {Sql: [[SELECT stock FROM items WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &10 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &11 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = 1 AND stock > 0, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &12 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &5 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &6 {actor: A, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&7 {slot: A, request: POST /graphql, status: 200, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: !bytes "{\"data\": {\"claim\": 1.0}}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &9
        - table: &1
            name: items
            columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: updated_at, is_key: false, data_type: "", is_generated: false}]
            quoted: public.items
            is_view: false
          row: ["1", "0", null]
          count: 1
        - table: *1
          row: ["1", "1", null]
          count: -1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /graphql claim, POST /graphql claim], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *2
        - *3
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &13 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: [&17 [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &14 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [*7, {slot: B, request: POST /graphql, status: 200, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: !bytes "{\"data\": {\"claim\": null}, \"errors\": [{\"message\": \"Sold out.\"}]}"}]
        endings: &15 {A: &8 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *8}
        logs: {}
        state:
          clock: {start: 1798794530.457894, length: 0.13434886932373047}
          changes: *9
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &16 [13634, 17175, 19497, 23041, 33079, 33333, 33977, 34939, 36777, 36973, 37635, 37735, 38107, 40147, 42259, 42735, 43413, 43973, 44211, 45167, 45709, 45989]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *12, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [[{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &18 {actor: B, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [&19 {slot: B, request: POST /graphql, status: 200, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: !bytes "{\"data\": {\"claim\": 1.0}}"}, {slot: A, request: POST /graphql, status: 200, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: !bytes "{\"data\": {\"claim\": null}, \"errors\": [{\"message\": \"Sold out.\"}]}"}]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798794530.6909068, length: 0.07726240158081055}
          changes: *9
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*6], swaps_workers: false}
            fault: null
            steps:
            - *2
            - {slot: A, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &21 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &20 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*17, &22 [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: [{slot: A, request: POST /graphql, status: 200, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: !bytes "{\"data\": {\"claim\": null}, \"errors\": [{\"message\": \"division by zero\"}]}"}, *19]
            endings: *15
            logs: {}
            state:
              clock: {start: 1798794530.8094456, length: 0.08684015274047852}
              changes: *9
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*6, *18], swaps_workers: false}
            fault: null
            steps:
            - *2
            - *3
            - *20
            - {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *21, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*17, *22, [{id: *6, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *18, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: [*7, {slot: B, request: POST /graphql, status: 200, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: !bytes "{\"data\": {\"claim\": null}, \"errors\": [{\"message\": \"division by zero\"}]}"}]
            endings: *15
            logs: {}
            state:
              clock: {start: 1798794530.956261, length: 0.0979609489440918}
              changes: *9
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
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
