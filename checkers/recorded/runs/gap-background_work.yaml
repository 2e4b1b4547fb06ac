Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 1, background_tables: [counters], heartbeats: [], is_isolated: true, refusals: null}
  catalog:
    tables: [carts, counters, jobs, notes, products, seats, tickets, users]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {carts: ["1:buyer"], counters: ["1:id"], jobs: ["1:id"], notes: ["1:id"], products: ["1:id"], seats: ["1:id"], tickets: ["1:id"], users: ["1:id"]}
    cascading: []
    neighbours: {}
    is_mutable: false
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
    headers: &1 [[host, !bytes "127.0.0.1:17069"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &2 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: &3 [&6 {slot: A, statement: &7 {Sql: [[INSERT INTO notes DEFAULT VALUES, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &8 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}]
      events: []
      trace: &4 [[{id: &9 {actor: A, label: 2930294244, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]]
      reached: 0
      exchanges: [&10 {slot: A, request: POST /a/note, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &5 {name: notes, columns: [{name: id, is_key: true, data_type: "", is_generated: false}], quoted: public.notes, is_view: false}, row: ["1"], count: 1}]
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
      exchanges: [&27 {slot: A, request: POST /b/note, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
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
      exchanges: [&34 {slot: A, request: POST /c/note, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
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
      exchanges: [&38 {slot: A, request: POST /d/note, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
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
      exchanges: [&42 {slot: A, request: POST /e/note, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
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
      exchanges: [&46 {slot: A, request: POST /f/note, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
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
      exchanges: [&50 {slot: A, request: POST /g/note, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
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
      exchanges: [&54 {slot: A, request: POST /h/note, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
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
      exchanges: [&58 {slot: A, request: POST /i/note, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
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
      exchanges: [&62 {slot: A, request: POST /j/note, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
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
      exchanges: [&66 {slot: A, request: POST /note_and_count_later, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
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
  - operations: [[POST /a/note, POST /a/note], false]
    progress: &23 {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: [counters]
    evidence:
      serial:
      - plan: &24 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &21
        - *6
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: &26 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &12 {actor: B, label: 2930294244, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &22 [*10, &13 {slot: B, request: POST /a/note, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &14 {A: &11 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *11}
        logs: {}
        state:
          clock: {start: 1798676428.4576006, length: 0.09692883491516113}
          changes: [{table: *5, row: ["23"], count: 1}, {table: *5, row: ["24"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &15 [14656, 18040, 27168, 28573, 33031, 33135, 34421, 35713, 36835, 37037, 37495, 37573, 38205, 39711, 40087, 40723, 42569, 42593, 42885, 44463, 46141, 46515]
          delay_queues: []
          has_unread_keys: false
      - plan: &16 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &17
        - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &18 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: &19 [[{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &20 [*13, *10]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798676428.5617144, length: 0.08166289329528809}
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
            clock: {start: 1798676428.7838836, length: 0.09765911102294922}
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
              clock: {start: 1798676428.6706052, length: 0.0988762378692627}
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
  - operations: [[POST /b/note, POST /b/note], false]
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
        exchanges: &33 [*27, &28 {slot: B, request: POST /b/note, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798676428.9039984, length: 0.11766219139099121}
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
          clock: {start: 1798676429.0391655, length: 0.11029696464538574}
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
            clock: {start: 1798676429.233158, length: 0.06032967567443848}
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
              clock: {start: 1798676429.1613796, length: 0.06402230262756348}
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
  - operations: [[POST /c/note, POST /c/note], false]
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
        exchanges: &37 [*34, &35 {slot: B, request: POST /c/note, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798676429.308864, length: 0.08459091186523438}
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
          clock: {start: 1798676429.4020262, length: 0.06322169303894043}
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
            clock: {start: 1798676429.5761032, length: 0.08147335052490234}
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
              clock: {start: 1798676429.4773862, length: 0.09065532684326172}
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
  - operations: [[POST /d/note, POST /d/note], false]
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
        exchanges: &41 [*38, &39 {slot: B, request: POST /d/note, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798676429.6747193, length: 0.06656217575073242}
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
          clock: {start: 1798676429.7489219, length: 0.08074784278869629}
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
            clock: {start: 1798676429.8970325, length: 0.05694723129272461}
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
              clock: {start: 1798676429.8432133, length: 0.04706311225891113}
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
  - operations: [[POST /e/note, POST /e/note], false]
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
        exchanges: &45 [*42, &43 {slot: B, request: POST /e/note, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798676429.96609, length: 0.07978439331054688}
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
          clock: {start: 1798676430.0549452, length: 0.06549310684204102}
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
            clock: {start: 1798676430.2001796, length: 0.0663142204284668}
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
              clock: {start: 1798676430.1304257, length: 0.059769630432128906}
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
  - operations: [[POST /f/note, POST /f/note], false]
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
        exchanges: &49 [*46, &47 {slot: B, request: POST /f/note, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798676430.2833009, length: 0.06777143478393555}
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
          clock: {start: 1798676430.360425, length: 0.09285235404968262}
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
            clock: {start: 1798676430.5388577, length: 0.07358837127685547}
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
              clock: {start: 1798676430.4650152, length: 0.06543207168579102}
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
  - operations: [[POST /g/note, POST /g/note], false]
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
        exchanges: &53 [*50, &51 {slot: B, request: POST /g/note, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798676430.630312, length: 0.0942692756652832}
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
          clock: {start: 1798676430.7347844, length: 0.07496023178100586}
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
            clock: {start: 1798676430.9263468, length: 0.07836723327636719}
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
              clock: {start: 1798676430.8217506, length: 0.09539079666137695}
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
  - operations: [[POST /h/note, POST /h/note], false]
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
        exchanges: &57 [*54, &55 {slot: B, request: POST /h/note, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798676431.0236027, length: 0.0769355297088623}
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
          clock: {start: 1798676431.109069, length: 0.06944680213928223}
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
            clock: {start: 1798676431.2830973, length: 0.08118414878845215}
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
              clock: {start: 1798676431.1906226, length: 0.08341836929321289}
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
  - operations: [[POST /i/note, POST /i/note], false]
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
        exchanges: &61 [*58, &59 {slot: B, request: POST /i/note, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798676431.3875647, length: 0.0809624195098877}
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
          clock: {start: 1798676431.4789002, length: 0.10710430145263672}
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
            clock: {start: 1798676431.6878438, length: 0.0795743465423584}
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
              clock: {start: 1798676431.5980954, length: 0.0789487361907959}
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
  - operations: [[POST /j/note, POST /j/note], false]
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
        exchanges: &65 [*62, &63 {slot: B, request: POST /j/note, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798676431.785595, length: 0.07165741920471191}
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
          clock: {start: 1798676431.8649113, length: 0.09711599349975586}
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
            clock: {start: 1798676432.0462825, length: 0.05258369445800781}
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
              clock: {start: 1798676431.9731054, length: 0.06708002090454102}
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
  - operations: [[POST /note_and_count_later, POST /note_and_count_later], false]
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
        exchanges: &69 [*66, &67 {slot: B, request: POST /note_and_count_later, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798676432.1151342, length: 0.07449817657470703}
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
          clock: {start: 1798676432.1990774, length: 0.08243465423583984}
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
            clock: {start: 1798676432.372663, length: 0.0705575942993164}
            changes: [{table: *5, row: ["109"], count: 1}, {table: *5, row: ["110"], count: 1}]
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
            exchanges: *69
            endings: *14
            logs: {}
            state:
              clock: {start: 1798676432.293347, length: 0.0682826042175293}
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
