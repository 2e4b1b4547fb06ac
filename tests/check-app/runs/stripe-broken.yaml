Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog:
    tables: [counters, events, jobs, lines, meta, orders, plans, seats, tags, users]
    indirect: [bump, one_seat]
    routines: [bump, one_seat]
    committing: [bump]
    compound: []
    triggered: [seats]
    deferred: {}
    cascading: []
    neighbours: {}
    is_mutable: false
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - &12 {slot: A, statement: &1 {Sql: [[SELECT value FROM meta WHERE name = 'state', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Rows: {columns: [value], first: ["'open'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &13 {slot: A, statement: &5 {Call: {name: POST /v1/payment_intents, text: 'stub: POST /v1/payment_intents amount=1200 currency=eur'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_daf854e3e28a00d18128f6fd'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &6 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [value], first: ["'stub_daf854e3e28a00d18128f6fd'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &21 [&29 [{id: &8 {actor: A, label: 1203889119, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &32 [&30 {id: &14 {actor: A, label: 2839083232, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &15 {actor: A, label: 3541808462, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: &7 {actor: B, label: 1203889119, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &9 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798582286.7592554, length: 2.48768949508667}
          changes: [&10 {table: &3 {name: meta, columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: value, is_key: false, data_type: "", is_generated: false}], quoted: public.meta, is_view: false}, row: [state, open], count: -1}, {table: *3, row: [state, stub_daf854e3e28a00d18128f6fd], count: 1}]
          calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, idempotency_key: stripe-node-retry-a7fe66a7-cf95-4f27-a2cf-58969720f984, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_daf854e3e28a00d18128f6fd\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &11 [18711, 19369, 24214, 29066, 32785, 32991, 34993, 35179, 35403, 36619, 36683, 36993, 39581, 39753, 39907, 40743, 41181, 41519, 42693, 45249, 46397, 46461]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &16 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: B, statement: *5, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_71095abe858dcc8f0bec9f30'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [value], first: ["'stub_71095abe858dcc8f0bec9f30'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: &23 [[&24 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&25 {id: &18 {actor: B, label: 2839083232, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&26 {id: &19 {actor: B, label: 3541808462, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&27 {id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *9
        logs: {}
        state:
          clock: {start: 1798582289.26614, length: 2.8521413803100586}
          changes: [*10, {table: *3, row: [state, stub_71095abe858dcc8f0bec9f30], count: 1}]
          calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, idempotency_key: stripe-node-retry-b22d93d5-c7b0-45e3-b491-38e9d137d5c9, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_71095abe858dcc8f0bec9f30\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *12
        - *13
        - {slot: A, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_c631f161096d00079823c6ae'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
        trace: [[{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: {A: *2}
        logs: {}
        state:
          clock: {start: 1798582292.1389906, length: 1.2535581588745117}
          changes: [*10, {table: *3, row: [state, stub_c631f161096d00079823c6ae], count: 1}]
          calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, idempotency_key: stripe-node-retry-76159be5-c958-4df8-89d1-23e2de1b166a, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_c631f161096d00079823c6ae\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *16
        - *17
        - {slot: B, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_965c0a8844c596c1c9ff6357'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
        trace: [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: {B: *2}
        logs: {}
        state:
          clock: {start: 1798582293.412421, length: 2.1954379081726074}
          changes: [*10, {table: *3, row: [state, stub_965c0a8844c596c1c9ff6357], count: 1}]
          calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, idempotency_key: stripe-node-retry-45bed9dc-527a-4b4f-a29c-caef9ab1bde4, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_965c0a8844c596c1c9ff6357\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - *12
        - *13
        - {slot: A, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_ad0ee568d250f5893d4d8cda'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [value], first: ["'stub_ad0ee568d250f5893d4d8cda'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *20
        trace: *21
        reached: 0
        exchanges: []
        endings: *9
        logs: {}
        state:
          clock: {start: 1798582295.6320407, length: 3.7540130615234375}
          changes: [*10, {table: *3, row: [state, stub_ad0ee568d250f5893d4d8cda], count: 1}]
          calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, idempotency_key: stripe-node-retry-4bd90aff-f76d-452a-9fcf-5a917e65be7f, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_ad0ee568d250f5893d4d8cda\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *16
          - *17
          - {slot: B, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_b72fe40052559ae08d4ad371'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [value], first: ["'stub_b72fe40052559ae08d4ad371'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *22
          trace: *23
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798582302.828526, length: 2.4294674396514893}
            changes: [*10, {table: *3, row: [state, stub_b72fe40052559ae08d4ad371], count: 1}]
            calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, idempotency_key: stripe-node-retry-1b5349be-0169-41a6-b5f8-29490faf6a51, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_b72fe40052559ae08d4ad371\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *12
          - *13
          - {slot: A, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_7c82e47251eeb89fc01a118c'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [value], first: ["'stub_7c82e47251eeb89fc01a118c'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *20
          trace: *21
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798582305.2757206, length: 1.9034171104431152}
            changes: [*10, {table: *3, row: [state, stub_7c82e47251eeb89fc01a118c], count: 1}]
            calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, idempotency_key: stripe-node-retry-f2880d43-30d4-4002-9af1-39e94d92eee9, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_7c82e47251eeb89fc01a118c\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *16
          - *17
          - {slot: B, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_56c6c41f8a5a7c9292d8abd1'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [value], first: ["'stub_56c6c41f8a5a7c9292d8abd1'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *22
          trace: *23
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798582307.2164588, length: 2.1787235736846924}
            changes: [*10, {table: *3, row: [state, stub_56c6c41f8a5a7c9292d8abd1], count: 1}]
            calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, idempotency_key: stripe-node-retry-c4e85fc2-7c2f-42b6-8baa-d3ef339cfcba, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_56c6c41f8a5a7c9292d8abd1\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *12
          - *13
          - {slot: A, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_ca5dd0550cd874ee3c90c624'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [value], first: ["'stub_ca5dd0550cd874ee3c90c624'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *20
          trace: *21
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798582309.431427, length: 1.7014319896697998}
            changes: [*10, {table: *3, row: [state, stub_ca5dd0550cd874ee3c90c624], count: 1}]
            calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, idempotency_key: stripe-node-retry-60bb4254-bdfa-432d-bbc0-d45e88b97317, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_ca5dd0550cd874ee3c90c624\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *12
          - *13
          - {slot: A, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_68a9c32d276bde956bbf4183'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [value], first: ["'stub_68a9c32d276bde956bbf4183'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *20
          trace: *21
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798582311.1514258, length: 3.144068717956543}
            changes: [*10, {table: *3, row: [state, stub_68a9c32d276bde956bbf4183], count: 1}]
            calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, idempotency_key: stripe-node-retry-08d51927-0f25-47dc-8add-3ad53a1ffba5, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_68a9c32d276bde956bbf4183\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *12
          - *13
          - {slot: A, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_ae7c9700701c45ecef101e69'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [value], first: ["'stub_ae7c9700701c45ecef101e69'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *20
          trace: *21
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798582314.309931, length: 1.5981838703155518}
            changes: [*10, {table: *3, row: [state, stub_ae7c9700701c45ecef101e69], count: 1}]
            calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, idempotency_key: stripe-node-retry-2278980f-50ae-4e5f-b97c-51cff5c76aba, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_ae7c9700701c45ecef101e69\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [value], first: ["'stub_50608364edb1169ef3dafcd5'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &28 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *17
          - {slot: B, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_50608364edb1169ef3dafcd5'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 0}, {Ended: A}]
          trace: [[*24, 1], [*25, 2], [*26, 3], [*27, 0]]
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798582315.9404178, length: 2.399070978164673}
            changes: [*10, {table: *3, row: [state, stub_50608364edb1169ef3dafcd5], count: 1}]
            calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, idempotency_key: stripe-node-retry-4050dcfc-2f65-4818-83e9-276a6e8e7cab, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_50608364edb1169ef3dafcd5\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &31 {order: [A, B], pauses: [*15]}
            fault: null
            steps:
            - *12
            - *28
            - *13
            - {slot: A, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_0207caca9997d071d957a828'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *17
            - {slot: B, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_3e777121b70c93a681039adf'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *29
            - [*30, 2]
            - &37 [&33 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - &34 [&38 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &35 [&39 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&36 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: *9
            logs: {}
            state:
              clock: {start: 1798582300.8454726, length: 1.9655323028564453}
              changes: [*10, {table: *3, row: [state, stub_0207caca9997d071d957a828], count: 1}]
              calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, idempotency_key: stripe-node-retry-7cf4145d-8a08-479a-91d4-c8b443ca43a5, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_0207caca9997d071d957a828\"}"]}, {channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, idempotency_key: stripe-node-retry-4d64d697-b9fd-4f77-9575-c3c867487f02, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_3e777121b70c93a681039adf\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *31
            fault: null
            steps:
            - *12
            - *13
            - {slot: A, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_ed9d9439751df7af0f3a05e2'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - *17
            - {slot: B, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_194760120bf574951952b58a'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *29
            - *32
            - [*33, 3]
            - *34
            - *35
            - [*36, 2]
            reached: 1
            exchanges: []
            endings: *9
            logs: {}
            state:
              clock: {start: 1798582318.3832395, length: 3.7559654712677}
              changes: [*10, {table: *3, row: [state, stub_ed9d9439751df7af0f3a05e2], count: 1}]
              calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, idempotency_key: stripe-node-retry-e183289e-572f-4b95-8bd6-a6d41aa877db, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_ed9d9439751df7af0f3a05e2\"}"]}, {channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, idempotency_key: stripe-node-retry-9b29b6d5-e5ba-41ae-9b9d-9398b633e227, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_194760120bf574951952b58a\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14]}
            fault: null
            steps:
            - *12
            - *28
            - *13
            - *17
            - {slot: B, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_70cc1059ba66d54eb189155b'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE meta SET value = $1 WHERE name = 'state', ["'stub_6aed16fe9288e4099e099dff'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace:
            - *29
            - *37
            - [*38, 3]
            - [*39, 4]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [*36, 5]
            reached: 1
            exchanges: []
            endings: *9
            logs: {}
            state:
              clock: {start: 1798582322.189305, length: 3.4985225200653076}
              changes: [*10, {table: *3, row: [state, stub_6aed16fe9288e4099e099dff], count: 1}]
              calls: [{channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, idempotency_key: stripe-node-retry-cadccd5b-35d7-4dbc-9924-9e60e7f051b1, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_70cc1059ba66d54eb189155b\"}"]}, {channel: Http, name: POST /v1/payment_intents, content: {amount: "1200", currency: eur}, idempotency_key: stripe-node-retry-9d4708e0-a668-48b7-bd49-e61000270871, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_6aed16fe9288e4099e099dff\"}"]}]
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
    follow_ups: [[race, 1, {window_end: UPDATE meta SET value = 'stub_daf854e3e28a00d18128f6fd' WHERE name = 'state', sources: {was_tried: true, traces: [[{actor: A, label: 1203889119, occurrence: 0}, [&40 {file: node/payments.js, line: 12, function: Object.charge, is_package: false}]], [{actor: A, label: 2839083232, occurrence: 0}, [{file: node/payments.js, line: 15, function: Object.charge, is_package: false}]]], naming_table: [[1203889119, *40]]}, fix: Untried}]]
  unchecked: []
  aborted: null
