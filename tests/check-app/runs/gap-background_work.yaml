Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 1, background_tables: [counters], heartbeats: [], is_isolated: true, refusals: null}
  catalog: {tables: [carts, counters, jobs, notes, products, seats, tickets, users], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording:
    requests: 11
    writing: 11
    merged: 0
    filtered: 0
    checked: [POST /a/note, POST /b/note, POST /c/note, POST /d/note, POST /e/note, POST /f/note, POST /g/note, POST /h/note, POST /i/note, POST /j/note, POST /note_and_count_later]
    left_out: []
    invalid_pairs: 0
    unreached_pairs: 0
    background_tables: [counters]
    failure: null
  requests:
  - method: POST
    uri: "/a/note"
    headers: &1 [[host, !bytes "127.0.0.1:18857"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &2 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: &3 [&6 {slot: A, statement: &7 {Sql: [[INSERT INTO notes DEFAULT VALUES, []]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: &8 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}]
      events: []
      trace: &4 [[{id: &9 {actor: A, label: 2930294244, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]]
      reached: 0
      exchanges: [&10 {slot: A, request: POST /a/note, status: 200, location: null, is_dropped: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &5 {name: notes, columns: [&69 {name: id, is_key: true, data_type: "", is_generated: false}], quoted: public.notes, is_view: false}, row: ["1"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/b/note"
    headers: *1
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps: *3
      events: []
      trace: *4
      reached: 0
      exchanges: [&27 {slot: A, request: POST /b/note, status: 200, location: null, is_dropped: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: *5, row: ["2"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/c/note"
    headers: *1
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps: *3
      events: []
      trace: *4
      reached: 0
      exchanges: [&34 {slot: A, request: POST /c/note, status: 200, location: null, is_dropped: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: *5, row: ["3"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/d/note"
    headers: *1
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps: *3
      events: []
      trace: *4
      reached: 0
      exchanges: [&38 {slot: A, request: POST /d/note, status: 200, location: null, is_dropped: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: *5, row: ["4"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/e/note"
    headers: *1
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps: *3
      events: []
      trace: *4
      reached: 0
      exchanges: [&42 {slot: A, request: POST /e/note, status: 200, location: null, is_dropped: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: *5, row: ["5"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/f/note"
    headers: *1
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps: *3
      events: []
      trace: *4
      reached: 0
      exchanges: [&46 {slot: A, request: POST /f/note, status: 200, location: null, is_dropped: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: *5, row: ["6"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/g/note"
    headers: *1
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps: *3
      events: []
      trace: *4
      reached: 0
      exchanges: [&50 {slot: A, request: POST /g/note, status: 200, location: null, is_dropped: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: *5, row: ["7"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/h/note"
    headers: *1
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps: *3
      events: []
      trace: *4
      reached: 0
      exchanges: [&54 {slot: A, request: POST /h/note, status: 200, location: null, is_dropped: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: *5, row: ["8"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/i/note"
    headers: *1
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps: *3
      events: []
      trace: *4
      reached: 0
      exchanges: [&58 {slot: A, request: POST /i/note, status: 200, location: null, is_dropped: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: *5, row: ["9"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/j/note"
    headers: *1
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps: *3
      events: []
      trace: *4
      reached: 0
      exchanges: [&62 {slot: A, request: POST /j/note, status: 200, location: null, is_dropped: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: *5, row: ["10"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/note_and_count_later"
    headers: *1
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps: *3
      events: []
      trace: *4
      reached: 0
      exchanges: [&66 {slot: A, request: POST /note_and_count_later, status: 200, location: null, is_dropped: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: *5, row: ["11"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - cast: [[POST /a/note, POST /a/note], false]
    progress: &23 {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: [counters]
    evidence:
      serial:
      - plan: &24 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &21
        - *6
        - {slot: B, statement: *7, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: &26 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &12 {actor: B, label: 2930294244, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &22 [*10, &13 {slot: B, request: POST /a/note, status: 200, location: null, is_dropped: false, body: []}]
        endings: &14 {A: &11 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *11}
        logs: {}
        state:
          clock: {start: 1798674895.8240938, length: 0.321444034576416}
          changes: [{table: *5, row: ["23"], count: 1}, {table: *5, row: ["24"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &15 [13725, 16463, 16811, 23237, 33727, 34235, 34371, 35161, 35819, 36237, 37277, 37339, 38215, 38909, 39875, 40293, 41681, 41777, 42515, 43131, 43965, 44673]
          delay_queues: []
          has_unread_keys: false
      - plan: &16 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &17
        - {slot: B, statement: *7, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &18 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: &19 [[{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &20 [*13, *10]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798674896.222377, length: 0.20134925842285156}
          changes: [{table: *5, row: ["25"], count: 1}, {table: *5, row: ["26"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *16
          fault: null
          steps: *17
          events: *18
          trace: *19
          reached: 0
          exchanges: *20
          endings: *14
          logs: {}
          state:
            clock: {start: 1798674896.7381036, length: 0.24173927307128906}
            changes: [{table: *5, row: ["29"], count: 1}, {table: *5, row: ["30"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &30 {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps: *21
            events: &31 [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
            trace: &32 [[{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 0]]
            reached: 1
            exchanges: *22
            endings: *14
            logs: {}
            state:
              clock: {start: 1798674896.478723, length: 0.21570444107055664}
              changes: [{table: *5, row: ["27"], count: 1}, {table: *5, row: ["28"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - cast: [[POST /b/note, POST /b/note], false]
    progress: *23
    background_tables: [counters]
    evidence:
      serial:
      - plan: *24
        fault: null
        steps: *21
        events: *25
        trace: *26
        reached: 0
        exchanges: &33 [*27, &28 {slot: B, request: POST /b/note, status: 200, location: null, is_dropped: false, body: []}]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798674897.0585732, length: 0.18726372718811035}
          changes: [{table: *5, row: ["31"], count: 1}, {table: *5, row: ["32"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *16
        fault: null
        steps: *17
        events: *18
        trace: *19
        reached: 0
        exchanges: &29 [*28, *27]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798674897.2844515, length: 0.2841036319732666}
          changes: [{table: *5, row: ["33"], count: 1}, {table: *5, row: ["34"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *16
          fault: null
          steps: *17
          events: *18
          trace: *19
          reached: 0
          exchanges: *29
          endings: *14
          logs: {}
          state:
            clock: {start: 1798674898.0329335, length: 0.2154242992401123}
            changes: [{table: *5, row: ["37"], count: 1}, {table: *5, row: ["38"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *30
            fault: null
            steps: *21
            events: *31
            trace: *32
            reached: 1
            exchanges: *33
            endings: *14
            logs: {}
            state:
              clock: {start: 1798674897.6373456, length: 0.3576943874359131}
              changes: [{table: *5, row: ["35"], count: 1}, {table: *5, row: ["36"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - cast: [[POST /c/note, POST /c/note], false]
    progress: *23
    background_tables: [counters]
    evidence:
      serial:
      - plan: *24
        fault: null
        steps: *21
        events: *25
        trace: *26
        reached: 0
        exchanges: &37 [*34, &35 {slot: B, request: POST /c/note, status: 200, location: null, is_dropped: false, body: []}]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798674898.3083162, length: 0.25715041160583496}
          changes: [{table: *5, row: ["39"], count: 1}, {table: *5, row: ["40"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *16
        fault: null
        steps: *17
        events: *18
        trace: *19
        reached: 0
        exchanges: &36 [*35, *34]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798674898.6147332, length: 0.170759916305542}
          changes: [{table: *5, row: ["41"], count: 1}, {table: *5, row: ["42"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *16
          fault: null
          steps: *17
          events: *18
          trace: *19
          reached: 0
          exchanges: *36
          endings: *14
          logs: {}
          state:
            clock: {start: 1798674899.120739, length: 0.24228310585021973}
            changes: [{table: *5, row: ["45"], count: 1}, {table: *5, row: ["46"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *30
            fault: null
            steps: *21
            events: *31
            trace: *32
            reached: 1
            exchanges: *37
            endings: *14
            logs: {}
            state:
              clock: {start: 1798674898.8498616, length: 0.2396700382232666}
              changes: [{table: *5, row: ["43"], count: 1}, {table: *5, row: ["44"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - cast: [[POST /d/note, POST /d/note], false]
    progress: *23
    background_tables: [counters]
    evidence:
      serial:
      - plan: *24
        fault: null
        steps: *21
        events: *25
        trace: *26
        reached: 0
        exchanges: &41 [*38, &39 {slot: B, request: POST /d/note, status: 200, location: null, is_dropped: false, body: []}]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798674899.4863663, length: 0.22351789474487305}
          changes: [{table: *5, row: ["47"], count: 1}, {table: *5, row: ["48"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *16
        fault: null
        steps: *17
        events: *18
        trace: *19
        reached: 0
        exchanges: &40 [*39, *38]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798674899.7396374, length: 0.282930850982666}
          changes: [{table: *5, row: ["49"], count: 1}, {table: *5, row: ["50"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *16
          fault: null
          steps: *17
          events: *18
          trace: *19
          reached: 0
          exchanges: *40
          endings: *14
          logs: {}
          state:
            clock: {start: 1798674900.4644558, length: 0.3030393123626709}
            changes: [{table: *5, row: ["53"], count: 1}, {table: *5, row: ["54"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *30
            fault: null
            steps: *21
            events: *31
            trace: *32
            reached: 1
            exchanges: *41
            endings: *14
            logs: {}
            state:
              clock: {start: 1798674900.0897639, length: 0.34024930000305176}
              changes: [{table: *5, row: ["51"], count: 1}, {table: *5, row: ["52"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - cast: [[POST /e/note, POST /e/note], false]
    progress: *23
    background_tables: [counters]
    evidence:
      serial:
      - plan: *24
        fault: null
        steps: *21
        events: *25
        trace: *26
        reached: 0
        exchanges: &45 [*42, &43 {slot: B, request: POST /e/note, status: 200, location: null, is_dropped: false, body: []}]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798674900.8555548, length: 0.25428295135498047}
          changes: [{table: *5, row: ["55"], count: 1}, {table: *5, row: ["56"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *16
        fault: null
        steps: *17
        events: *18
        trace: *19
        reached: 0
        exchanges: &44 [*43, *42]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798674901.1529372, length: 0.2995913028717041}
          changes: [{table: *5, row: ["57"], count: 1}, {table: *5, row: ["58"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *16
          fault: null
          steps: *17
          events: *18
          trace: *19
          reached: 0
          exchanges: *44
          endings: *14
          logs: {}
          state:
            clock: {start: 1798674901.7551131, length: 0.2703886032104492}
            changes: [{table: *5, row: ["61"], count: 1}, {table: *5, row: ["62"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *30
            fault: null
            steps: *21
            events: *31
            trace: *32
            reached: 1
            exchanges: *45
            endings: *14
            logs: {}
            state:
              clock: {start: 1798674901.479123, length: 0.2417609691619873}
              changes: [{table: *5, row: ["59"], count: 1}, {table: *5, row: ["60"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - cast: [[POST /f/note, POST /f/note], false]
    progress: *23
    background_tables: [counters]
    evidence:
      serial:
      - plan: *24
        fault: null
        steps: *21
        events: *25
        trace: *26
        reached: 0
        exchanges: &49 [*46, &47 {slot: B, request: POST /f/note, status: 200, location: null, is_dropped: false, body: []}]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798674902.0880508, length: 0.25513529777526855}
          changes: [{table: *5, row: ["63"], count: 1}, {table: *5, row: ["64"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *16
        fault: null
        steps: *17
        events: *18
        trace: *19
        reached: 0
        exchanges: &48 [*47, *46]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798674902.3852897, length: 0.2601141929626465}
          changes: [{table: *5, row: ["65"], count: 1}, {table: *5, row: ["66"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *16
          fault: null
          steps: *17
          events: *18
          trace: *19
          reached: 0
          exchanges: *48
          endings: *14
          logs: {}
          state:
            clock: {start: 1798674903.0982313, length: 0.19799447059631348}
            changes: [{table: *5, row: ["69"], count: 1}, {table: *5, row: ["70"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *30
            fault: null
            steps: *21
            events: *31
            trace: *32
            reached: 1
            exchanges: *49
            endings: *14
            logs: {}
            state:
              clock: {start: 1798674902.7183487, length: 0.34367966651916504}
              changes: [{table: *5, row: ["67"], count: 1}, {table: *5, row: ["68"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - cast: [[POST /g/note, POST /g/note], false]
    progress: *23
    background_tables: [counters]
    evidence:
      serial:
      - plan: *24
        fault: null
        steps: *21
        events: *25
        trace: *26
        reached: 0
        exchanges: &53 [*50, &51 {slot: B, request: POST /g/note, status: 200, location: null, is_dropped: false, body: []}]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798674903.3712513, length: 0.3024730682373047}
          changes: [{table: *5, row: ["71"], count: 1}, {table: *5, row: ["72"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *16
        fault: null
        steps: *17
        events: *18
        trace: *19
        reached: 0
        exchanges: &52 [*51, *50]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798674903.7333283, length: 0.26908183097839355}
          changes: [{table: *5, row: ["73"], count: 1}, {table: *5, row: ["74"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *16
          fault: null
          steps: *17
          events: *18
          trace: *19
          reached: 0
          exchanges: *52
          endings: *14
          logs: {}
          state:
            clock: {start: 1798674904.3887236, length: 0.2607738971710205}
            changes: [{table: *5, row: ["77"], count: 1}, {table: *5, row: ["78"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *30
            fault: null
            steps: *21
            events: *31
            trace: *32
            reached: 1
            exchanges: *53
            endings: *14
            logs: {}
            state:
              clock: {start: 1798674904.0688968, length: 0.28087520599365234}
              changes: [{table: *5, row: ["75"], count: 1}, {table: *5, row: ["76"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - cast: [[POST /h/note, POST /h/note], false]
    progress: *23
    background_tables: [counters]
    evidence:
      serial:
      - plan: *24
        fault: null
        steps: *21
        events: *25
        trace: *26
        reached: 0
        exchanges: &57 [*54, &55 {slot: B, request: POST /h/note, status: 200, location: null, is_dropped: false, body: []}]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798674904.7390387, length: 0.29500627517700195}
          changes: [{table: *5, row: ["79"], count: 1}, {table: *5, row: ["80"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *16
        fault: null
        steps: *17
        events: *18
        trace: *19
        reached: 0
        exchanges: &56 [*55, *54]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798674905.0935476, length: 0.3094601631164551}
          changes: [{table: *5, row: ["81"], count: 1}, {table: *5, row: ["82"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *16
          fault: null
          steps: *17
          events: *18
          trace: *19
          reached: 0
          exchanges: *56
          endings: *14
          logs: {}
          state:
            clock: {start: 1798674905.8082716, length: 0.3062162399291992}
            changes: [{table: *5, row: ["85"], count: 1}, {table: *5, row: ["86"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *30
            fault: null
            steps: *21
            events: *31
            trace: *32
            reached: 1
            exchanges: *57
            endings: *14
            logs: {}
            state:
              clock: {start: 1798674905.4641125, length: 0.2932121753692627}
              changes: [{table: *5, row: ["83"], count: 1}, {table: *5, row: ["84"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - cast: [[POST /i/note, POST /i/note], false]
    progress: *23
    background_tables: [counters]
    evidence:
      serial:
      - plan: *24
        fault: null
        steps: *21
        events: *25
        trace: *26
        reached: 0
        exchanges: &61 [*58, &59 {slot: B, request: POST /i/note, status: 200, location: null, is_dropped: false, body: []}]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798674906.1983542, length: 0.2866358757019043}
          changes: [{table: *5, row: ["87"], count: 1}, {table: *5, row: ["88"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *16
        fault: null
        steps: *17
        events: *18
        trace: *19
        reached: 0
        exchanges: &60 [*59, *58]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798674906.5288525, length: 0.2727048397064209}
          changes: [{table: *5, row: ["89"], count: 1}, {table: *5, row: ["90"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *16
          fault: null
          steps: *17
          events: *18
          trace: *19
          reached: 0
          exchanges: *60
          endings: *14
          logs: {}
          state:
            clock: {start: 1798674907.1667972, length: 0.21617841720581055}
            changes: [{table: *5, row: ["93"], count: 1}, {table: *5, row: ["94"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *30
            fault: null
            steps: *21
            events: *31
            trace: *32
            reached: 1
            exchanges: *61
            endings: *14
            logs: {}
            state:
              clock: {start: 1798674906.8604777, length: 0.24312210083007812}
              changes: [{table: *5, row: ["91"], count: 1}, {table: *5, row: ["92"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - cast: [[POST /j/note, POST /j/note], false]
    progress: *23
    background_tables: [counters]
    evidence:
      serial:
      - plan: *24
        fault: null
        steps: *21
        events: *25
        trace: *26
        reached: 0
        exchanges: &65 [*62, &63 {slot: B, request: POST /j/note, status: 200, location: null, is_dropped: false, body: []}]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798674907.515559, length: 0.30068063735961914}
          changes: [{table: *5, row: ["95"], count: 1}, {table: *5, row: ["96"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *16
        fault: null
        steps: *17
        events: *18
        trace: *19
        reached: 0
        exchanges: &64 [*63, *62]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798674907.865837, length: 0.3361663818359375}
          changes: [{table: *5, row: ["97"], count: 1}, {table: *5, row: ["98"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *16
          fault: null
          steps: *17
          events: *18
          trace: *19
          reached: 0
          exchanges: *64
          endings: *14
          logs: {}
          state:
            clock: {start: 1798674908.572518, length: 0.27268362045288086}
            changes: [{table: *5, row: ["101"], count: 1}, {table: *5, row: ["102"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *30
            fault: null
            steps: *21
            events: *31
            trace: *32
            reached: 1
            exchanges: *65
            endings: *14
            logs: {}
            state:
              clock: {start: 1798674908.266412, length: 0.26268982887268066}
              changes: [{table: *5, row: ["100"], count: 1}, {table: *5, row: ["99"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - cast: [[POST /note_and_count_later, POST /note_and_count_later], false]
    progress: *23
    background_tables: [counters]
    evidence:
      serial:
      - plan: *24
        fault: null
        steps: *21
        events: *25
        trace: *26
        reached: 0
        exchanges: &71 [*66, &67 {slot: B, request: POST /note_and_count_later, status: 200, location: null, is_dropped: false, body: []}]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798674908.932013, length: 0.19363069534301758}
          changes: [{table: *5, row: ["103"], count: 1}, {table: *5, row: ["104"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *16
        fault: null
        steps: *17
        events: *18
        trace: *19
        reached: 0
        exchanges: &68 [*67, *66]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798674909.179512, length: 0.18346285820007324}
          changes: [{table: *5, row: ["105"], count: 1}, {table: *5, row: ["106"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *16
          fault: null
          steps: *17
          events: *18
          trace: *19
          reached: 0
          exchanges: *68
          endings: *14
          logs: {}
          state:
            clock: {start: 1798674909.7558708, length: 0.3898022174835205}
            changes:
            - {table: &70 {name: counters, columns: [*69, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}
            - {table: *70, row: ["1", "1"], count: 1}
            - {table: *5, row: ["109"], count: 1}
            - {table: *5, row: ["110"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *30
            fault: null
            steps: *21
            events: *31
            trace: *32
            reached: 1
            exchanges: *71
            endings: *14
            logs: {}
            state:
              clock: {start: 1798674909.3970995, length: 0.33791613578796387}
              changes: [{table: *5, row: ["107"], count: 1}, {table: *5, row: ["108"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
