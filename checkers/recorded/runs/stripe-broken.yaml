Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [counters, events, jobs, lines, meta, orders, plans, seats, tags, users]
    indirect: [bump, one_seat]
    routines: [bump, one_seat]
    committing: [bump]
    compound: []
    notifying: []
    triggered: [seats]
    deferred: {}
    unique: {counters: ["1:id"], events: ["1:id"], jobs: ["1:id"], lines: ["1:id"], meta: ["1:name"], orders: ["1:id"], plans: ["1:id"], tags: ["1:name"], users: ["1:id"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &12 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &13 {slot: A, statement: &1 {Sql: [[SELECT value FROM meta WHERE name = 'state', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Rows: {columns: [value], first: ["'open'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &14 {slot: A, statement: &5 {Call: {name: POST /v1/payment_intents, text: 'stub: POST /v1/payment_intents amount=1200 currency=eur'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_dca35bea0963e8588179c38f'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &6 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [value], first: ["'stub_dca35bea0963e8588179c38f'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &16 [&35 [&22 {id: &8 {actor: A, label: 1203889119, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&23 {id: &42 {actor: A, label: 2839083232, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&24 {id: &33 {actor: A, label: 3541808462, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&25 {id: &7 {actor: B, label: 1203889119, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &9 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798744549.612985, length: 3.6143059730529785}
          changes: [&10 {table: &3 {name: meta, columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: value, is_key: false, data_type: "", is_generated: false}], quoted: public.meta, is_view: false}, row: [state, open], count: -1}, {table: *3, row: [state, stub_dca35bea0963e8588179c38f], count: 1}]
          calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, query: "", idempotency_key: stripe-node-retry-27e9eb38-2481-4f21-9763-4541b4cbd92d, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_dca35bea0963e8588179c38f\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &11 [14840, 19214, 23944, 29555, 32853, 32963, 33113, 34119, 34307, 34741, 34937, 35149, 35173, 40093, 40241, 40687, 41387, 41695, 42755, 44479, 45391, 45587]
          delay_queues: []
          has_unread_keys: false
      - plan: &17 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &18 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: B, statement: *5, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_7ec0ecd9ca37617f22f51801'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [value], first: ["'stub_7ec0ecd9ca37617f22f51801'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: &21 [[&29 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&30 {id: &37 {actor: B, label: 2839083232, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&31 {id: &38 {actor: B, label: 3541808462, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&32 {id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *9
        logs: {}
        state:
          clock: {start: 1798744553.2620766, length: 3.5637779235839844}
          changes: [*10, {table: *3, row: [state, stub_7ec0ecd9ca37617f22f51801], count: 1}]
          calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, query: "", idempotency_key: stripe-node-retry-9972e9bc-c7f6-4254-afb4-8d70ca051388, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_7ec0ecd9ca37617f22f51801\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: *12
        fault: null
        steps:
        - *13
        - *14
        - {slot: A, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_dd2f882df9337678fc2de610'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [value], first: ["'stub_dd2f882df9337678fc2de610'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *15
        trace: *16
        reached: 0
        exchanges: []
        endings: *9
        logs: {}
        state:
          clock: {start: 1798744544.404646, length: 5.167356967926025}
          changes: [*10, {table: *3, row: [state, stub_dd2f882df9337678fc2de610], count: 1}]
          calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, query: "", idempotency_key: stripe-node-retry-e9beaf8a-a988-45ce-8138-80a2cc6dee40, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_dd2f882df9337678fc2de610\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *17
          fault: null
          steps:
          - *18
          - *19
          - {slot: B, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_2d6165c9879d4b2942a0cf9f'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [value], first: ["'stub_2d6165c9879d4b2942a0cf9f'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *20
          trace: *21
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798744560.7794127, length: 4.765504837036133}
            changes: [*10, {table: *3, row: [state, stub_2d6165c9879d4b2942a0cf9f], count: 1}]
            calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, query: "", idempotency_key: stripe-node-retry-2bd90a2d-39e7-4f41-92f2-cb5d6b4fb50d, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_2d6165c9879d4b2942a0cf9f\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *12
          fault: null
          steps:
          - *13
          - *14
          - {slot: A, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_efb8be8748906c3de87a167c'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [value], first: ["'stub_efb8be8748906c3de87a167c'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *15
          trace: *16
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798744565.6017158, length: 3.4053773880004883}
            changes: [*10, {table: *3, row: [state, stub_efb8be8748906c3de87a167c], count: 1}]
            calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, query: "", idempotency_key: stripe-node-retry-f84ada2f-ecb2-4b9a-98d4-90d4460748fc, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_efb8be8748906c3de87a167c\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps:
          - *18
          - *19
          - {slot: B, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_438e0f56fbd85d048edf813f'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [value], first: ["'stub_438e0f56fbd85d048edf813f'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *20
          trace: *21
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798744569.0595567, length: 4.476903200149536}
            changes: [*10, {table: *3, row: [state, stub_438e0f56fbd85d048edf813f], count: 1}]
            calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, query: "", idempotency_key: stripe-node-retry-61461fba-0834-4353-bb67-c934ba8568c6, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_438e0f56fbd85d048edf813f\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *12
          fault: null
          steps:
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [value], first: ["'stub_3fff2d93ed1d8364f9c407ca'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &26 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *14
          - {slot: A, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_3fff2d93ed1d8364f9c407ca'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: &27 [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 0}, {Ended: B}]
          trace: &28 [&43 [*22, 1], &36 [*23, 2], [*24, 3], [*25, 0]]
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798744573.5652797, length: 2.3113057613372803}
            changes: [*10, {table: *3, row: [state, stub_3fff2d93ed1d8364f9c407ca], count: 1}]
            calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, query: "", idempotency_key: stripe-node-retry-33219b68-43a5-4e4f-a9ba-e7b5163dcd01, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_3fff2d93ed1d8364f9c407ca\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *12
          fault: null
          steps:
          - *13
          - *14
          - {slot: A, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_5603456c600fabc25f6802f0'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [value], first: ["'stub_5603456c600fabc25f6802f0'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *15
          trace: *16
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798744575.899472, length: 5.0297770500183105}
            changes: [*10, {table: *3, row: [state, stub_5603456c600fabc25f6802f0], count: 1}]
            calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, query: "", idempotency_key: stripe-node-retry-98707cfe-3610-46e2-a5c3-6e073cf438d3, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_5603456c600fabc25f6802f0\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *12
          fault: null
          steps:
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [value], first: ["'stub_99c5c49b117ee0fbe14258eb'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *26
          - *14
          - {slot: A, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_99c5c49b117ee0fbe14258eb'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *27
          trace: *28
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798744580.965669, length: 3.6185479164123535}
            changes: [*10, {table: *3, row: [state, stub_99c5c49b117ee0fbe14258eb], count: 1}]
            calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, query: "", idempotency_key: stripe-node-retry-9fac6c9c-169e-4bce-9902-f658ff1ab3f1, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_99c5c49b117ee0fbe14258eb\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps:
          - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [value], first: ["'stub_d3c979624fc59467ff6b9d76'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &34 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_d3c979624fc59467ff6b9d76'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 0}, {Ended: A}]
          trace: [&48 [*29, 1], &49 [*30, 2], [*31, 3], [*32, 0]]
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798744584.6364477, length: 3.5399951934814453}
            changes: [*10, {table: *3, row: [state, stub_d3c979624fc59467ff6b9d76], count: 1}]
            calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, query: "", idempotency_key: stripe-node-retry-d33c9e5f-29ae-4bb0-b7cd-f31f8c7faf9f, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_d3c979624fc59467ff6b9d76\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &39 {order: [A, B], pauses: [*33], swaps_workers: false}
            fault: null
            steps:
            - *13
            - *34
            - *14
            - {slot: A, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_86d25497c8d18f045de518d3'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            - {slot: B, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_0c7add82979bad0dcd80ac94'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &40 [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: &41
            - *35
            - *36
            - [&44 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - [&45 {id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&46 {id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&47 {id: *33, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: *9
            logs: {}
            state:
              clock: {start: 1798744558.5795548, length: 2.1539454460144043}
              changes: [*10, {table: *3, row: [state, stub_86d25497c8d18f045de518d3], count: 1}]
              calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, query: "", idempotency_key: stripe-node-retry-2ec09b11-0b27-4bd6-be97-9a89bf1ac085, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_86d25497c8d18f045de518d3\"}"]}, {channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, query: "", idempotency_key: stripe-node-retry-f7a90f29-3345-4cbc-882d-b7e0cc918769, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_0c7add82979bad0dcd80ac94\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *39
            fault: null
            steps:
            - *13
            - *34
            - *14
            - {slot: A, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_5baa19b932a17412618a10bd'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            - {slot: B, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_c4a4b3d7570335f15637fdd5'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *40
            trace: *41
            reached: 1
            exchanges: []
            endings: *9
            logs: {}
            state:
              clock: {start: 1798744588.2289503, length: 3.6853342056274414}
              changes: [*10, {table: *3, row: [state, stub_5baa19b932a17412618a10bd], count: 1}]
              calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, query: "", idempotency_key: stripe-node-retry-4e925bbe-3bfe-4ac6-b4b1-d24ebddbec0c, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_5baa19b932a17412618a10bd\"}"]}, {channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, query: "", idempotency_key: stripe-node-retry-b48587d1-dc81-468f-8fa6-3a2e5b261a80, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_c4a4b3d7570335f15637fdd5\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *8, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*42], swaps_workers: false}
            fault: null
            steps:
            - *18
            - *26
            - *14
            - *19
            - {slot: B, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_07e7d175872113ace96b5fe6'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_3086c19867babd3b904ec221'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace:
            - *43
            - [*44, 0]
            - [*45, 3]
            - [*46, 4]
            - [{id: *42, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [*47, 5]
            reached: 1
            exchanges: []
            endings: *9
            logs: {}
            state:
              clock: {start: 1798744595.7976837, length: 3.3815441131591797}
              changes: [*10, {table: *3, row: [state, stub_3086c19867babd3b904ec221], count: 1}]
              calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, query: "", idempotency_key: stripe-node-retry-2dcb20e6-53ab-4fc0-9b63-998bbbc43c0b, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_07e7d175872113ace96b5fe6\"}"]}, {channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, query: "", idempotency_key: stripe-node-retry-eccb59c2-5175-4703-a09e-f1f11a6c93fa, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_3086c19867babd3b904ec221\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*38], swaps_workers: false}
            fault: null
            steps:
            - *13
            - *34
            - *19
            - {slot: B, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_20f492eb27e95aa593d65baa'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *14
            - {slot: A, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_abaf33876f19fa9e1f4b094d'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *48
            - *49
            - [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [{id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *38, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: *9
            logs: {}
            state:
              clock: {start: 1798744599.2170599, length: 3.6038198471069336}
              changes: [*10, {table: *3, row: [state, stub_20f492eb27e95aa593d65baa], count: 1}]
              calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, query: "", idempotency_key: stripe-node-retry-eb021251-8577-44eb-972e-4cb91b6c3618, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_20f492eb27e95aa593d65baa\"}"]}, {channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, query: "", idempotency_key: stripe-node-retry-9bdce341-9f53-425b-923b-e9bf415d1e7a, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_abaf33876f19fa9e1f4b094d\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: [[race, 1, {window_end: UPDATE meta SET value = 'stub_dca35bea0963e8588179c38f' WHERE name = 'state', sources: {was_tried: true, traces: [[*8, [&50 {file: node/payments.js, line: 12, function: Object.charge, is_package: false}]], [*42, [{file: node/payments.js, line: 15, function: Object.charge, is_package: false}]]], naming_table: [[1203889119, *50]]}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
