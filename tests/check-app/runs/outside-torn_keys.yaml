Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, events, items], indirect: [has_room], routines: [has_room], committing: [], compound: [], notifying: [], triggered: [bookings], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [4, 8], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &29
        - &19 {slot: A, statement: &7 {Sql: [[INSERT INTO events VALUES ('edit 1'), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: &8 {Redis: {name: SET, text: 'SET price:amount 10', arguments: [!bytes 'price:amount', [49, 48]], keys: [[SET, !bytes 'price:amount']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: &9 {Redis: {name: SET, text: 'SET price:currency USD', arguments: [!bytes 'price:currency', !bytes 'USD'], keys: [[SET, !bytes 'price:currency']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &4 {Sql: [[INSERT INTO events VALUES ('edit 2'), []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: &5 {Redis: {name: SET, text: 'SET price:amount 1500', arguments: [!bytes 'price:amount', !bytes "1500"], keys: [[SET, !bytes 'price:amount']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: &6 {Redis: {name: SET, text: 'SET price:currency JPY', arguments: [!bytes 'price:currency', !bytes 'JPY'], keys: [[SET, !bytes 'price:currency']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &30 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &31
        - &64 [&33 {id: &13 {actor: A, label: 3277973745, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&42 {id: &14 {actor: A, label: 3859558923, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&43 {id: &15 {actor: A, label: 1152085780, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&44 {id: &10 {actor: B, label: 3277973745, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &45 [{id: &11 {actor: B, label: 3859558923, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &46 [{id: &12 {actor: B, label: 1152085780, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &16 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "OK\nOK\n", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798583167.903622, length: 0.7039334774017334}
          changes: &17 [&22 {table: &3 {name: events, columns: [{name: name, is_key: false, data_type: "", is_generated: false}], quoted: public.events, is_view: false}, row: [edit 1], count: 1}, &27 {table: *3, row: [edit 2], count: 1}]
          calls: []
          violation: null
          keys: &28 [[[0, !bytes 'price:amount'], "1500"], [[0, !bytes 'price:currency'], JPY]]
          expired_keys: []
          ports: &18 [14202, 17007, 23717, 26753, 32927, 34113, 34435, 34701, 35749, 36017, 37115, 40041, 40141, 40257, 40445, 41065, 41337, 41545, 41669, 42385, 42795, 46237]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &34
        - &24 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: A, statement: *8, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: *9, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &35 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &36
        - &51 [&79 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &70 [&52 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&53 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&54 {id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &55 [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &56 [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *16
        logs: {}
        state:
          clock: {start: 1798583168.6450372, length: 0.9385409355163574}
          changes: *17
          calls: []
          violation: null
          keys: &23 [[[0, !bytes 'price:amount'], "10"], [[0, !bytes 'price:currency'], USD]]
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *19
        - *20
        - *21
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
        trace: [[{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: {A: *2}
        logs: {}
        state:
          clock: {start: 1798583169.6160152, length: 0.5622291564941406}
          changes: [*22]
          calls: []
          violation: null
          keys: *23
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *24
        - *25
        - *26
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
        trace: [[{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: {B: *2}
        logs: {}
        state:
          clock: {start: 1798583170.2056034, length: 0.44882965087890625}
          changes: [*27]
          calls: []
          violation: null
          keys: *28
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *29
        events: *30
        trace: *31
        reached: 0
        exchanges: []
        endings: *16
        logs: {}
        state:
          clock: {start: 1798583170.6763673, length: 0.9659562110900879}
          changes: *17
          calls: []
          violation: null
          keys: *28
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14]}
            fault: null
            steps:
            - *24
            - &37 {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &38 {slot: A, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &84 {slot: B, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &85 {slot: B, statement: *6, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *32
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace:
            - &41 [*33, 1]
            - &58 [&65 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - &87 [&59 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&60 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&61 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798583171.909771, length: 0.8269822597503662}
              changes: *17
              calls: []
              violation: null
              keys: *23
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *34
          events: *35
          trace: *36
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798583173.739369, length: 0.6367251873016357}
            changes: *17
            calls: []
            violation: null
            keys: *23
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *29
          events: *30
          trace: *31
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798583174.419853, length: 1.169804334640503}
            changes: *17
            calls: []
            violation: null
            keys: *28
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *34
          events: *35
          trace: *36
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798583175.6462107, length: 0.6425671577453613}
            changes: *17
            calls: []
            violation: null
            keys: *23
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: &47
          - *24
          - *37
          - *38
          - &63 {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *39
          - *40
          events: &48 [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace: &49
          - *41
          - &57 [*42, 2]
          - [*43, 3]
          - [*44, 0]
          - *45
          - *46
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798583176.3253143, length: 0.5046284198760986}
            changes: *17
            calls: []
            violation: null
            keys: *28
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *29
          events: *30
          trace: *31
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798583176.8489594, length: 1.9279167652130127}
            changes: *17
            calls: []
            violation: null
            keys: *28
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *47
          events: *48
          trace: *49
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798583178.8090556, length: 0.6767008304595947}
            changes: *17
            calls: []
            violation: null
            keys: *28
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *24
          - *37
          - &77 {slot: B, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &78 {slot: B, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *50
          - *32
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}]
          trace:
          - *51
          - &80 [*52, 2]
          - [*53, 3]
          - [*54, 1]
          - *55
          - *56
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798583179.5404696, length: 0.7534663677215576}
            changes: *17
            calls: []
            violation: null
            keys: *23
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &62 {order: [A, B], pauses: [*15]}
            fault: null
            steps: *47
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *41
            - *57
            - *58
            - &66 [*59, 4]
            - &67 [*60, 5]
            - &68 [*61, 3]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798583172.7656143, length: 0.9286315441131592}
              changes: *17
              calls: []
              violation: null
              keys: &69 [[[0, !bytes 'price:amount'], "1500"], [[0, !bytes 'price:currency'], USD]]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *62
            fault: null
            steps:
            - *19
            - &76 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - *63
            - *39
            - *40
            events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *64
            - *57
            - &86 [*65, 1]
            - *66
            - *67
            - *68
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798583180.3577647, length: 0.7156620025634766}
              changes: *17
              calls: []
              violation: null
              keys: *69
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11]}
            fault: null
            steps:
            - *24
            - *25
            - {slot: A, statement: *7, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &88 {slot: A, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &89 {slot: A, statement: *9, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *40
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *51
            - [&71 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &90 [&72 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&73 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&74 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798583181.1521811, length: 0.9336717128753662}
              changes: *17
              calls: []
              violation: null
              keys: *28
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *29
          events: *30
          trace: *31
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798583183.0400264, length: 0.8139069080352783}
            changes: *17
            calls: []
            violation: null
            keys: *28
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *34
          events: *35
          trace: *36
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798583183.886696, length: 1.1876928806304932}
            changes: *17
            calls: []
            violation: null
            keys: *23
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &75 {order: [B, A], pauses: [*12]}
            fault: null
            steps: *34
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *51
            - *70
            - [*71, 3]
            - &81 [*72, 4]
            - &82 [*73, 5]
            - [*74, 2]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798583182.1585824, length: 0.8088288307189941}
              changes: *17
              calls: []
              violation: null
              keys: &83 [[[0, !bytes 'price:amount'], "10"], [[0, !bytes 'price:currency'], JPY]]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays:
          - plan: *75
            fault: null
            steps:
            - *19
            - *76
            - *77
            - *78
            - *50
            - *32
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - [*79, 1]
            - *80
            - [*71, 0]
            - *81
            - *82
            - [*74, 3]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798583185.111463, length: 0.538905143737793}
              changes: *17
              calls: []
              violation: null
              keys: *83
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14, *12]}
            fault: null
            steps:
            - *19
            - *76
            - *38
            - *84
            - *85
            - *32
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Paused: 4}, {Answered: 2}, {Answered: 5}, {Ended: A}, {Answered: 4}, {Ended: B}]
            trace:
            - *64
            - *86
            - *87
            - [{id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *15, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            reached: 2
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798583188.795317, length: 0.8340373039245605}
              changes: *17
              calls: []
              violation: null
              keys: *83
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 9
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11, *15]}
            fault: null
            steps:
            - *24
            - *37
            - *77
            - *88
            - *89
            - *40
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Paused: 4}, {Answered: 2}, {Answered: 5}, {Ended: B}, {Answered: 4}, {Ended: A}]
            trace:
            - *51
            - [*71, 1]
            - *90
            - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *15, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            reached: 2
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798583190.2474658, length: 0.6434767246246338}
              changes: *17
              calls: []
              violation: null
              keys: *69
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 11
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[cache, 2, &91 {window_end: null, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}], [cache, 4, *91]]
  unchecked: []
  aborted: null
