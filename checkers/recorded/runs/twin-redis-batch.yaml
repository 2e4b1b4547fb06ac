Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /broken_batch], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/broken_batch"
    headers: [[host, !bytes "127.0.0.1:16119"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &8 {Redis: {name: LRANGE, text: LRANGE signups 0 -1, arguments: [!bytes 'signups', [48], [45, 49]], keys: [[LRANGE, !bytes 'signups']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: ann bob eve}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &19 {Redis: {name: SET, text: 'SET member:ann active', arguments: [!bytes 'member:ann', !bytes 'active'], keys: [[SET, !bytes 'member:ann']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &20 {Redis: {name: LREM, text: LREM signups 1 ann, arguments: [!bytes 'signups', [49], !bytes 'ann'], keys: [[LREM, !bytes 'signups']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &21 {Redis: {name: SET, text: 'SET member:bob active', arguments: [!bytes 'member:bob', !bytes 'active'], keys: [[SET, !bytes 'member:bob']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: &22 {Redis: {name: LREM, text: LREM signups 1 bob, arguments: [!bytes 'signups', [49], !bytes 'bob'], keys: [[LREM, !bytes 'signups']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: &23 {Redis: {name: SET, text: 'SET member:eve active', arguments: [!bytes 'member:eve', !bytes 'active'], keys: [[SET, !bytes 'member:eve']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: &24 {Redis: {name: LREM, text: LREM signups 1 eve, arguments: [!bytes 'signups', [49], !bytes 'eve'], keys: [[LREM, !bytes 'signups']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &9 {actor: A, label: 492778694, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &10 {actor: A, label: 3383931021, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &11 {actor: A, label: 4112823263, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &12 {actor: A, label: 2283153249, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &13 {actor: A, label: 4112823263, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      - [{id: &14 {actor: A, label: 441575784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 5]
      - [{id: &15 {actor: A, label: 4112823263, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 6]
      reached: 0
      exchanges: [&16 {slot: A, request: POST /broken_batch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"processed\":3}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: []
        calls: []
        violation: null
        keys: []
        key_changes: &18 [{key: [0, !bytes 'member:ann'], old: null, new: active, has_ttl: false}, {key: [0, !bytes 'member:bob'], old: null, new: active, has_ttl: false}, {key: [0, !bytes 'member:eve'], old: null, new: active, has_ttl: false}, {key: [0, !bytes 'signups'], old: [ann, bob, eve], new: null, has_ttl: false}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /broken_batch, POST /broken_batch], false]
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 24]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &28 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &29
        - *1
        - *2
        - *3
        - *4
        - *5
        - *6
        - *7
        - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &30 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Ended: B}]
        trace: &31
        - &62 [&33 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &63 [&34 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &82 [&35 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &83 [&36 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&37 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&38 {id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&39 {id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&40 {id: &25 {actor: B, label: 492778694, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &32 [*16, {slot: B, request: POST /broken_batch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"processed\":0}"}]
        endings: &26 {A: &17 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *17}
        logs: {}
        state:
          clock: {start: 1798776554.650815, length: 0.04123640060424805}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *18
          expired_keys: []
          ports: &27 [14711, 21826, 24878, 27621, 32987, 33065, 33825, 33947, 34405, 34421, 35021, 37705, 38723, 38733, 39365, 41141, 42215, 43239, 43607, 44243, 46791, 46827]
          delay_queues: []
          has_unread_keys: false
      - plan: &44 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &45 {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: ann bob eve}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: *20, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &49 {slot: B, statement: *21, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &50 {slot: B, statement: *22, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &51 {slot: B, statement: *23, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &52 {slot: B, statement: *24, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &46 {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Ended: A}]
        trace:
        - &53 [{id: *25, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&54 {id: &64 {actor: B, label: 3383931021, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&55 {id: &65 {actor: B, label: 4112823263, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&56 {id: &66 {actor: B, label: 2283153249, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&57 {id: &67 {actor: B, label: 4112823263, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&58 {id: &68 {actor: B, label: 441575784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&59 {id: &69 {actor: B, label: 4112823263, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&60 {id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &61 [&70 {slot: B, request: POST /broken_batch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"processed\":3}"}, {slot: A, request: POST /broken_batch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"processed\":0}"}]
        endings: *26
        logs: {}
        state:
          clock: {start: 1798776554.6987736, length: 0.0223391056060791}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *18
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *28
          fault: null
          steps: *29
          events: *30
          trace: *31
          reached: 0
          exchanges: *32
          endings: *26
          logs: {}
          state:
            clock: {start: 1798776555.8368423, length: 0.025244712829589844}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *18
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *28
          fault: null
          steps: &41
          - {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: ann bob eve}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *21, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *22, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *23, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *24, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &42 [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 0}, {Ended: B}]
          trace: &43
          - [*33, 1]
          - [*34, 2]
          - [*35, 3]
          - [*36, 4]
          - [*37, 5]
          - [*38, 6]
          - [*39, 7]
          - [*40, 0]
          reached: 0
          exchanges: *32
          endings: *26
          logs: {}
          state:
            clock: {start: 1798776555.8759587, length: 0.022684335708618164}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *18
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *28
          fault: null
          steps: *29
          events: *30
          trace: *31
          reached: 0
          exchanges: *32
          endings: *26
          logs: {}
          state:
            clock: {start: 1798776555.9090247, length: 1.1715946197509766}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *18
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *28
          fault: null
          steps: *41
          events: *42
          trace: *43
          reached: 0
          exchanges: *32
          endings: *26
          logs: {}
          state:
            clock: {start: 1798776557.1680002, length: 0.07774901390075684}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *18
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *44
          fault: null
          steps:
          - *45
          - *46
          - *47
          - *48
          - *49
          - *50
          - *51
          - *52
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Ended: A}]
          trace:
          - *53
          - [*54, 2]
          - [*55, 3]
          - [*56, 4]
          - [*57, 5]
          - [*58, 6]
          - [*59, 7]
          - [*60, 1]
          reached: 0
          exchanges: *61
          endings: *26
          logs: {}
          state:
            clock: {start: 1798776557.31873, length: 0.11947131156921387}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *18
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &71 {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps: &72
            - *1
            - *2
            - {slot: A, statement: *20, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: ann bob eve}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &77 {slot: B, statement: *21, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &78 {slot: B, statement: *22, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &79 {slot: B, statement: *23, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &80 {slot: B, statement: *24, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *4
            - &76 {slot: A, statement: *22, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *6
            - &81 {slot: A, statement: *24, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: &73 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
            trace: &74
            - *62
            - *63
            - [&84 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *64, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&86 {id: *65, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &85 [{id: *66, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&88 {id: *67, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - &87 [{id: *68, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *69, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&89 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - [&90 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            - [&91 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: &75 [*16, *70]
            endings: *26
            logs: {}
            state:
              clock: {start: 1798776554.7387824, length: 0.028209686279296875}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *18
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *71
            fault: null
            steps: *72
            events: *73
            trace: *74
            reached: 1
            exchanges: *75
            endings: *26
            logs: {}
            state:
              clock: {start: 1798776557.5520518, length: 0.1307837963104248}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *18
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *9, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *2
            - *3
            - *4
            - *76
            - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: bob eve}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *77
            - *78
            - *79
            - *80
            - *6
            - *81
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 4}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *62
            - *63
            - *82
            - *83
            - [*84, 5]
            - *85
            - [*86, 7]
            - *87
            - [*88, 9]
            - [*89, 4]
            - [*90, 10]
            - [*91, 11]
            reached: 1
            exchanges: [*16, {slot: B, request: POST /broken_batch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"processed\":2}"}]
            endings: *26
            logs: {}
            state:
              clock: {start: 1798776558.0763004, length: 0.1994311809539795}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *18
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 5
    follow_ups: [[race, 1, {window_end: null, sources: {was_tried: true, traces: [[*9, [{file: server.py, line: 149, function: broken_batch, is_package: false}]], [*12, [{file: server.py, line: 151, function: broken_batch, is_package: false}]]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
