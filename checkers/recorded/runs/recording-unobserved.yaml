Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [counters, notes, pending], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {counters: ["1:id"], notes: ["1:id"], pending: ["1:id"]}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: [POST /note, POST /draft], left_out: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/note"
    headers: &1 [[host, !bytes "127.0.0.1:28273"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &2 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: [&4 {slot: A, statement: &5 {Sql: [[INSERT INTO notes DEFAULT VALUES, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}]
      events: []
      trace: [[{id: &6 {actor: A, label: 2930294244, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]]
      reached: 0
      exchanges: [&7 {slot: A, request: POST /note, status: 204, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &9 {name: notes, columns: [{name: id, is_key: true, data_type: "", is_generated: false}], quoted: public.notes, is_view: false}, row: ["1"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/draft"
    headers: *1
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps: &29 [&22 {slot: A, statement: &23 {Sql: [[INSERT INTO drafts VALUES (1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}]
      events: []
      trace: &30 [[{id: &25 {actor: A, label: 2317986134, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]]
      reached: 0
      exchanges: &31 [&26 {slot: A, request: POST /draft, status: 204, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  pairs:
  - operations: [[POST /note, POST /note], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - *4
        - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: [[{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &10 {actor: B, label: 2930294244, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &20 [*7, &11 {slot: B, request: POST /note, status: 204, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &12 {A: &8 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *8}
        logs: {}
        state:
          clock: {start: 1798680174.9878664, length: 0.059384822845458984}
          changes: [{table: *9, row: ["101"], count: 1}, {table: *9, row: ["151"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &13 [14188, 20670, 22739, 27769, 32797, 34537, 34901, 35577, 36529, 36709, 37071, 37301, 37411, 38473, 40803, 41385, 42253, 44577, 44601, 44803, 45671, 46629]
          delay_queues: []
          has_unread_keys: false
      - plan: &14 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &15
        - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &16 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: &17 [[{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &18 [*11, *7]
        endings: *12
        logs: {}
        state:
          clock: {start: 1798680175.1008337, length: 0.0836949348449707}
          changes: [{table: *9, row: ["201"], count: 1}, {table: *9, row: ["251"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *14
          fault: null
          steps: *15
          events: *16
          trace: *17
          reached: 0
          exchanges: *18
          endings: *12
          logs: {}
          state:
            clock: {start: 1798680175.4051518, length: 0.07947111129760742}
            changes: [{table: *9, row: ["401"], count: 1}, {table: *9, row: ["451"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*6], swaps_workers: false}
            fault: null
            steps: *19
            events: [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
            trace: [[{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 0]]
            reached: 1
            exchanges: *20
            endings: *12
            logs: {}
            state:
              clock: {start: 1798680175.249388, length: 0.06934165954589844}
              changes: [{table: *9, row: ["301"], count: 1}, {table: *9, row: ["351"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /draft, POST /draft], false]
    progress: {coverage: {run: [0, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *21
        fault: null
        steps:
        - *22
        - {slot: B, statement: *23, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *24
        trace: [[{id: *25, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &27 {actor: B, label: 2317986134, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [*26, &28 {slot: B, request: POST /draft, status: 204, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *12
        logs: {}
        state:
          clock: {start: 1798680175.5376177, length: 0.030242204666137695}
          changes: []
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: *14
        fault: null
        steps:
        - {slot: B, statement: *23, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *23, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *16
        trace: [[{id: *27, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *25, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [*28, *26]
        endings: *12
        logs: {}
        state:
          clock: {start: 1798680175.585362, length: 0.034235239028930664}
          changes: []
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *2
          fault: null
          steps: *29
          events: [{Answered: 0}, {Ended: A}]
          trace: *30
          reached: 0
          exchanges: *31
          endings: {A: *8}
          logs: {}
          state:
            clock: {start: 1798680175.6527133, length: 0.008519411087036133}
            changes: []
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
