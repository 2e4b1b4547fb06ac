Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
  catalog: {tables: [accounts, counters, jobs, orders, releases, seats, totals, turns], indirect: [one_seat], routines: [one_seat], committing: [], triggered: [seats], deferred: {seats: [public."One seat"]}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [[seat, seat], false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &24
        - &12 {slot: A, statement: &3 {Sql: [['INSERT INTO seats VALUES ($1, false)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &13 {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &14 {slot: A, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: &2 {Sql: [['INSERT INTO seats VALUES ($1, false)', ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &4 {Error: {message: taken, conflict: null}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &26
        - &30 [&39 {id: &7 {actor: A, label: 2608788751, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &35 [&40 {id: &8 {actor: A, label: 2983227535, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&36 {id: &15 {actor: A, label: 3572961303, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&37 {id: &5 {actor: B, label: 2608788751, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &38 [{id: &6 {actor: B, label: 2983227535, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &27 [&16 {slot: A, request: POST /seat, status: 200, location: null, is_dropped: false, body: []}, &64 {slot: B, request: POST /seat, status: 409, location: null, is_dropped: false, body: []}]
        endings: &28 {A: &10 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &9 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {A: "127.0.0.1 - - [29/Dec/2026 21:51:04] \"POST /seat HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [29/Dec/2026 21:51:05] \"POST /seat HTTP/1.1\" 409 -\n"}
        state:
          clock: {start: 1798581064.9374378, length: 0.1374197006225586}
          changes: &17 [&55 {table: &11 {name: seats, columns: [{name: buyer, is_key: false, data_type: "", is_generated: false}, {name: is_locked, is_key: false, data_type: "", is_generated: false}], quoted: public.seats, is_view: false}, row: ["1", f], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &82
        - &18 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &83 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &84
        - &44 [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &67 [&45 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&46 {id: &21 {actor: B, label: 3572961303, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&47 {id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &48 [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &49 [&22 {slot: B, request: POST /seat, status: 200, location: null, is_dropped: false, body: []}, &31 {slot: A, request: POST /seat, status: 409, location: null, is_dropped: false, body: []}]
        endings: &32 {A: *9, B: *10}
        logs: &33 {A: "127.0.0.1 - - [29/Dec/2026 21:51:05] \"POST /seat HTTP/1.1\" 409 -\n", B: "127.0.0.1 - - [29/Dec/2026 21:51:05] \"POST /seat HTTP/1.1\" 200 -\n"}
        state:
          clock: {start: 1798581065.0922039, length: 0.11506485939025879}
          changes: &23 [&56 {table: *11, row: ["2", f], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps: &71
        - *12
        - *13
        - *14
        events: &72 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
        trace: &73 [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &74 [*16]
        endings: &75 {A: *10}
        logs: {}
        state:
          clock: {start: 1798581065.2235966, length: 0.04180455207824707}
          changes: *17
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps: &77
        - *18
        - *19
        - *20
        events: &78 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
        trace: &79 [[{id: *5, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &80 [*22]
        endings: &81 {B: *10}
        logs: {}
        state:
          clock: {start: 1798581065.2905445, length: 0.0896463394165039}
          changes: *23
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *24
        events: *25
        trace: *26
        reached: 0
        exchanges: *27
        endings: *28
        logs: {A: "127.0.0.1 - - [29/Dec/2026 21:51:05] \"POST /seat HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [29/Dec/2026 21:51:05] \"POST /seat HTTP/1.1\" 409 -\n"}
        state:
          clock: {start: 1798581065.399655, length: 0.1118462085723877}
          changes: *17
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*8]}
            fault: null
            steps:
            - *12
            - {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            - &50 {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &51 {slot: B, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace:
            - *30
            - [&52 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&53 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&54 {id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: [*31, *22]
            endings: *32
            logs: *33
            state:
              clock: {start: 1798581065.5586245, length: 0.1778864860534668}
              changes: *23
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *28
          logs: {A: "127.0.0.1 - - [29/Dec/2026 21:51:05] \"POST /seat HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [29/Dec/2026 21:51:06] \"POST /seat HTTP/1.1\" 409 -\n"}
          state:
            clock: {start: 1798581065.9365513, length: 0.16714048385620117}
            changes: *17
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *12
          - *13
          - *29
          - *14
          - *34
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Ended: B}]
          trace:
          - *30
          - *35
          - &41 [*36, 3]
          - [*37, 2]
          - *38
          reached: 0
          exchanges: *27
          endings: *28
          logs: {A: "127.0.0.1 - - [29/Dec/2026 21:51:06] \"POST /seat HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [29/Dec/2026 21:51:06] \"POST /seat HTTP/1.1\" 409 -\n"}
          state:
            clock: {start: 1798581066.1217449, length: 0.18784213066101074}
            changes: *17
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *28
          logs: {A: "127.0.0.1 - - [29/Dec/2026 21:51:06] \"POST /seat HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [29/Dec/2026 21:51:07] \"POST /seat HTTP/1.1\" 409 -\n"}
          state:
            clock: {start: 1798581066.358732, length: 1.344672441482544}
            changes: *17
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 0}, {Answered: 4}, {Ended: B}]
          trace:
          - [*39, 1]
          - [*40, 2]
          - *41
          - [*37, 0]
          - *38
          reached: 0
          exchanges: *27
          endings: *28
          logs: {A: "127.0.0.1 - - [29/Dec/2026 21:51:07] \"POST /seat HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [29/Dec/2026 21:51:07] \"POST /seat HTTP/1.1\" 409 -\n"}
          state:
            clock: {start: 1798581067.7157664, length: 0.07155942916870117}
            changes: *17
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *18
          - *42
          - *19
          - *20
          - *43
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Ended: A}]
          trace:
          - *44
          - [*45, 2]
          - [*46, 3]
          - [*47, 1]
          - *48
          reached: 0
          exchanges: *49
          endings: *32
          logs: {A: "127.0.0.1 - - [29/Dec/2026 21:51:07] \"POST /seat HTTP/1.1\" 409 -\n", B: "127.0.0.1 - - [29/Dec/2026 21:51:07] \"POST /seat HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798581067.7979844, length: 0.06297683715820312}
            changes: *23
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &57 {order: [A, B], pauses: [*15]}
            fault: null
            steps: &58
            - *12
            - *13
            - *14
            - *29
            - *50
            - *51
            events: &59 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &60
            - *30
            - *35
            - [*52, 3]
            - [*53, 4]
            - [*54, 5]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: &61 [*16, *22]
            endings: &62 {A: *10, B: *10}
            logs: {}
            state:
              clock: {start: 1798581065.761072, length: 0.16245007514953613}
              changes: &63 [*55, *56]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *57
            fault: null
            steps: *58
            events: *59
            trace: *60
            reached: 1
            exchanges: *61
            endings: *62
            logs: {}
            state:
              clock: {start: 1798581067.8738687, length: 0.10570263862609863}
              changes: *63
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*6]}
            fault: null
            steps:
            - *18
            - {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *42
            - &65 {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &66 {slot: A, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace:
            - *44
            - [&68 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&69 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&70 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: [*64, *16]
            endings: *28
            logs: &76 {A: "127.0.0.1 - - [29/Dec/2026 21:51:08] \"POST /seat HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [29/Dec/2026 21:51:08] \"POST /seat HTTP/1.1\" 409 -\n"}
            state:
              clock: {start: 1798581068.0079057, length: 0.09406828880310059}
              changes: *17
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*21]}
            fault: null
            steps:
            - *18
            - *19
            - *20
            - *42
            - *65
            - *66
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *44
            - *67
            - [*68, 3]
            - [*69, 4]
            - [*70, 5]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: [*22, *16]
            endings: *62
            logs: {}
            state:
              clock: {start: 1798581068.1138525, length: 0.15925335884094238}
              changes: *63
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: {order: [A], pauses: []}
          fault: null
          steps: *71
          events: *72
          trace: *73
          reached: 0
          exchanges: *74
          endings: *75
          logs: {}
          state:
            clock: {start: 1798581068.5634608, length: 0.05784463882446289}
            changes: *17
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *28
          logs: *76
          state:
            clock: {start: 1798581068.6288714, length: 0.08275890350341797}
            changes: *17
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B], pauses: []}
          fault: null
          steps: *77
          events: *78
          trace: *79
          reached: 0
          exchanges: *80
          endings: *81
          logs: {}
          state:
            clock: {start: 1798581068.7181418, length: 0.04287576675415039}
            changes: *23
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *82
          events: *83
          trace: *84
          reached: 0
          exchanges: *49
          endings: *32
          logs: {A: "127.0.0.1 - - [29/Dec/2026 21:51:08] \"POST /seat HTTP/1.1\" 409 -\n", B: "127.0.0.1 - - [29/Dec/2026 21:51:08] \"POST /seat HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798581068.7699413, length: 0.09887075424194336}
            changes: *23
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
    follow_ups: [[race, 2, {window_end: COMMIT (implicit), sources: {was_tried: true, traces: [[{actor: A, label: 2608788751, occurrence: 0}, [&85 {file: server.py, line: 76, function: seat, is_package: false}, {file: server.py, line: 109, function: do_POST, is_package: false}]]], naming_table: [[2608788751, *85]]}, fix: {Tried: [Serializable, {Verified: {schedules: 4, errors: [Serialization]}}]}}]]
  unchecked: []
  aborted: null
