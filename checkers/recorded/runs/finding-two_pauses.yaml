Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [accounts, admins, invoices, outbox, posts, retry_log, sessions, settings, tags, totals]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {accounts: ["1:id"], admins: ["1:id"], invoices: ["2:buyer"], outbox: ["1:id"], posts: ["1:id"], retry_log: ["1:id"], sessions: ["1:id"], settings: ["1:name"], tags: ["1:id", "2:name"], totals: ["1:buyer"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [[two_pauses, two_pauses], false]
    progress: {coverage: {run: [6, 2], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &35 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &36
        - &40 {slot: A, statement: &2 {Sql: [[SELECT version FROM posts WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [version], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: A, statement: &4 {Sql: [[UPDATE posts SET version = 2 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: A, statement: &5 {Sql: [[SELECT value + 1 FROM settings WHERE name = 'invoice', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &10 {Rows: {columns: ["?column?"], first: ["42"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: &6 {Sql: [[SELECT value FROM settings WHERE name = 'invoice', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &11 {Rows: {columns: [value], first: ["41"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: &12 {Sql: [[UPDATE settings SET value = $1 WHERE name = 'invoice', ["42"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: A, statement: &7 {Sql: [[UPDATE posts SET version = 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &13 {Rows: {columns: ["?column?"], first: ["43"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &14 {Rows: {columns: [value], first: ["42"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &15 {Sql: [[UPDATE settings SET value = $1 WHERE name = 'invoice', ["43"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &37 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
        trace: &38
        - &46 [{id: &23 {actor: A, label: 158822806, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &52 [{id: &24 {actor: A, label: 1847334569, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &53 [{id: &25 {actor: A, label: 3368869803, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &54 [{id: &26 {actor: A, label: 1349182407, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &27 {actor: A, label: 1422849302, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &28 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &29 {actor: A, label: 1847334569, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: &16 {actor: B, label: 158822806, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &17 {actor: B, label: 1847334569, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &18 {actor: B, label: 3368869803, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: &19 {actor: B, label: 1349182407, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: &20 {actor: B, label: 1422849302, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - [{id: &21 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - [{id: &22 {actor: B, label: 1847334569, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        reached: 0
        exchanges: &39 [&31 {slot: A, request: POST /two_pauses, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &30 {slot: B, request: POST /two_pauses, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &32 {A: &8 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *8}
        logs: {}
        state:
          clock: {start: 1798745451.5172913, length: 0.7669715881347656}
          changes: &33 [&51 {table: &9 {name: settings, columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: value, is_key: false, data_type: "", is_generated: false}], quoted: public.settings, is_view: false}, row: [invoice, "41"], count: -1}, {table: *9, row: [invoice, "43"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &34 [18162, 21410, 21583, 21931, 32901, 33831, 34853, 35041, 37777, 37957, 38011, 38737, 39137, 39335, 40171, 41607, 42277, 42349, 42627, 45949, 46715, 46741]
          delay_queues: []
          has_unread_keys: false
      - plan: &60 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &61
        - &84 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &85 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &86 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &87 {slot: B, statement: *6, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *11, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &88 {slot: B, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &89 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &90 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *6, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *14, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &62 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
        trace: &63
        - [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: *23, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *24, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *25, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: *26, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: *27, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - [{id: *28, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - [{id: *29, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        reached: 0
        exchanges: &64 [*30, *31]
        endings: *32
        logs: {}
        state:
          clock: {start: 1798745452.3596218, length: 0.8730823993682861}
          changes: *33
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      - plan: *35
        fault: null
        steps: *36
        events: *37
        trace: *38
        reached: 0
        exchanges: *39
        endings: *32
        logs: {}
        state:
          clock: {start: 1798745446.4771268, length: 0.923651933670044}
          changes: *33
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*24], swaps_workers: false}
            fault: null
            steps:
            - *40
            - *41
            - *42
            - *43
            - &65 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &66 {slot: B, statement: *6, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &67 {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &69 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *44
            - {slot: A, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *13, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *14, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *15, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &68 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *45
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
            trace:
            - *46
            - &70 [&55 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &71 [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &72 [{id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &73 [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&56 {id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - [&57 {id: *28, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            - [&58 {id: *29, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *39
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745453.393733, length: 0.7148795127868652}
              changes: *33
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Reference:
          plan: &78 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps: &79
          - *40
          - *41
          - *47
          - *48
          - *49
          - *50
          - *45
          events: &80 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
          trace: &81
          - [{id: *23, position: 0, pauses_before: 0, is_uncontended: true}, 0]
          - [{id: *24, position: 0, pauses_before: 0, is_uncontended: true}, 1]
          - [{id: *25, position: 0, pauses_before: 0, is_uncontended: true}, 2]
          - [{id: *26, position: 0, pauses_before: 0, is_uncontended: true}, 3]
          - [{id: *27, position: 0, pauses_before: 0, is_uncontended: true}, 4]
          - [{id: *28, position: 0, pauses_before: 0, is_uncontended: true}, 5]
          - [{id: *29, position: 0, pauses_before: 0, is_uncontended: true}, 6]
          reached: 0
          exchanges: &82 [*31]
          endings: &83 {A: *8}
          logs: {}
          state:
            clock: {start: 1798745454.935528, length: 0.4334242343902588}
            changes: &59 [*51, {table: *9, row: [invoice, "42"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*27], swaps_workers: false}
            fault: null
            steps:
            - *40
            - *41
            - *47
            - *48
            - *49
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [version], first: ["2"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *50
            - *45
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Ended: B}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *46
            - *52
            - *53
            - *54
            - [*55, 5]
            - [*56, 4]
            - [*57, 6]
            - [*58, 7]
            reached: 1
            exchanges: [*31, {slot: B, request: POST /two_pauses, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
            endings: {A: *8, B: {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
            logs: {}
            state:
              clock: {start: 1798745454.2337568, length: 0.6075637340545654}
              changes: *59
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 5
      - Reference:
          plan: *60
          fault: null
          steps: *61
          events: *62
          trace: *63
          reached: 0
          exchanges: *64
          endings: *32
          logs: {}
          state:
            clock: {start: 1798745460.1627386, length: 0.8173127174377441}
            changes: *33
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *35
          fault: null
          steps: *36
          events: *37
          trace: *38
          reached: 0
          exchanges: *39
          endings: *32
          logs: {}
          state:
            clock: {start: 1798745461.1169708, length: 0.6668436527252197}
            changes: *33
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &74 {order: [A, B], pauses: [*24, *20], swaps_workers: false}
            fault: null
            steps: &75
            - *40
            - *41
            - *42
            - *43
            - *65
            - *66
            - *67
            - *47
            - {slot: A, statement: *6, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *11, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *68
            - *45
            - *69
            - *44
            events: &76 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}, {Answered: 6}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace: &77
            - *46
            - *70
            - *71
            - *72
            - *73
            - [{id: *24, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *25, position: 0, pauses_before: 2, is_uncontended: false}, 7]
            - [{id: *26, position: 0, pauses_before: 2, is_uncontended: false}, 8]
            - [{id: *27, position: 0, pauses_before: 2, is_uncontended: false}, 9]
            - [{id: *28, position: 0, pauses_before: 2, is_uncontended: false}, 10]
            - [{id: *29, position: 0, pauses_before: 2, is_uncontended: false}, 11]
            - [{id: *20, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *21, position: 1, pauses_before: 2, is_uncontended: true}, 12]
            - [{id: *22, position: 1, pauses_before: 2, is_uncontended: true}, 13]
            reached: 2
            exchanges: *39
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745459.234575, length: 0.8020846843719482}
              changes: *59
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 8
          replays:
          - plan: *74
            fault: null
            steps: *75
            events: *76
            trace: *77
            reached: 2
            exchanges: *39
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745461.884855, length: 0.6916863918304443}
              changes: *59
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *78
          fault: null
          steps: *79
          events: *80
          trace: *81
          reached: 0
          exchanges: *82
          endings: *83
          logs: {}
          state:
            clock: {start: 1798745485.6618571, length: 0.4628782272338867}
            changes: *59
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: &91 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &92
          - *84
          - *85
          - *86
          - *87
          - *88
          - *89
          - *90
          events: &93 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
          trace: &94
          - [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 0]
          - [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 1]
          - [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 2]
          - [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 3]
          - [{id: *20, position: 0, pauses_before: 0, is_uncontended: true}, 4]
          - [{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 5]
          - [{id: *22, position: 0, pauses_before: 0, is_uncontended: true}, 6]
          reached: 0
          exchanges: &95 [*30]
          endings: &96 {B: *8}
          logs: {}
          state:
            clock: {start: 1798745492.5405698, length: 0.2599959373474121}
            changes: *59
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *91
          fault: null
          steps: *92
          events: *93
          trace: *94
          reached: 0
          exchanges: *95
          endings: *96
          logs: {}
          state:
            clock: {start: 1798745492.9180996, length: 0.30338525772094727}
            changes: *59
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
    follow_ups:
    - - race
      - 8
      - window_end: null
        sources:
          was_tried: true
          traces: [[*19, [&98 {file: server.py, line: 151, function: two_pauses, is_package: false}, &97 {file: server.py, line: 315, function: do_POST, is_package: false}]], [*20, [&99 {file: server.py, line: 152, function: two_pauses, is_package: false}, *97]]]
          naming_table: [[1349182407, *98], [1422849302, *99]]
        fix: {Tried: [{ForUpdate: 1349182407}, StillFails]}
  unchecked: []
  independent: []
  aborted: null
