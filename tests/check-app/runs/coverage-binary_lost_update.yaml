Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [accounts, counters, orders, releases, seats, totals, turns], indirect: [one_seat], routines: [one_seat], committing: [], triggered: [seats], deferred: {seats: [public."One seat"]}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - &13 {slot: A, statement: &1 {Sql: [['SELECT get_byte(data, length(data) - 1) % 48 FROM accounts WHERE id = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: ["?column?"], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE accounts SET data = '\x001101f8a985550ecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &15 {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &6 {Rows: {columns: ["?column?"], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE accounts SET data = '\x001101bbb598550ecdda41ffffffff04084932' WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &16 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &17 [&21 [&31 {id: &9 {actor: A, label: 2582934462, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&22 {id: &10 {actor: A, label: 2633688888, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&23 {id: &7 {actor: B, label: 2582934462, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &24 [{id: &8 {actor: B, label: 2633688888, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &11 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798581061.9534202, length: 0.5459935665130615}
          changes:
          - &12
            table: &4
              name: accounts
              columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: plan, is_key: false, data_type: "", is_generated: false}, {name: data, is_key: false, data_type: "", is_generated: false}]
              quoted: public.accounts
              is_view: false
            row: ["1", free, "\\x00"]
            count: -1
          - table: *4
            row: ["1", free, "\\x001101bbb598550ecdda41ffffffff04084932"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &14 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE accounts SET data = '\x0011019700a9550ecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE accounts SET data = '\x001101fd13be550ecdda41ffffffff04084932' WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &20 [[&25 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&26 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&27 {id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 2], &28 [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *11
        logs: {}
        state:
          clock: {start: 1798581062.515855, length: 0.6154277324676514}
          changes:
          - *12
          - table: *4
            row: ["1", free, "\\x001101fd13be550ecdda41ffffffff04084932"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *13
        - {slot: A, statement: {Sql: [[UPDATE accounts SET data = '\x001101e928d4550ecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}]
        trace: [[{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: {A: *3}
        logs: {}
        state:
          clock: {start: 1798581063.1475055, length: 0.31067848205566406}
          changes:
          - *12
          - table: *4
            row: ["1", free, "\\x001101e928d4550ecdda41ffffffff04084931"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *14
        - {slot: B, statement: {Sql: [[UPDATE accounts SET data = '\x001101c3bbe8550ecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}]
        trace: [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: {B: *3}
        logs: {}
        state:
          clock: {start: 1798581063.4783604, length: 0.32413268089294434}
          changes:
          - *12
          - table: *4
            row: ["1", free, "\\x001101c3bbe8550ecdda41ffffffff04084931"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - *13
        - {slot: A, statement: {Sql: [[UPDATE accounts SET data = '\x001101da03fd550ecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *15
        - {slot: B, statement: {Sql: [[UPDATE accounts SET data = '\x00110134650e560ecdda41ffffffff04084932' WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *16
        trace: *17
        reached: 0
        exchanges: []
        endings: *11
        logs: {}
        state:
          clock: {start: 1798581063.8139188, length: 0.5889813899993896}
          changes:
          - *12
          - table: *4
            row: ["1", free, "\\x00110134650e560ecdda41ffffffff04084932"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *14
          - {slot: B, statement: {Sql: [[UPDATE accounts SET data = '\x001101533c4c560ecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *18
          - {slot: A, statement: {Sql: [[UPDATE accounts SET data = '\x0011014df866560ecdda41ffffffff04084932' WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *19
          trace: *20
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798581065.0627623, length: 0.7762353420257568}
            changes:
            - *12
            - table: *4
              row: ["1", free, "\\x0011014df866560ecdda41ffffffff04084932"]
              count: 1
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
          - *13
          - {slot: A, statement: {Sql: [[UPDATE accounts SET data = '\x001101b26480560ecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *15
          - {slot: B, statement: {Sql: [[UPDATE accounts SET data = '\x001101fdf5a7560ecdda41ffffffff04084932' WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *16
          trace: *17
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798581065.857244, length: 0.9486925601959229}
            changes:
            - *12
            - table: *4
              row: ["1", free, "\\x001101fdf5a7560ecdda41ffffffff04084932"]
              count: 1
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
          - *14
          - {slot: B, statement: {Sql: [[UPDATE accounts SET data = '\x0011010002c2560ecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *18
          - {slot: A, statement: {Sql: [[UPDATE accounts SET data = '\x001101f44ed2560ecdda41ffffffff04084932' WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *19
          trace: *20
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798581066.846819, length: 0.6043498516082764}
            changes:
            - *12
            - table: *4
              row: ["1", free, "\\x001101f44ed2560ecdda41ffffffff04084932"]
              count: 1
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
          - *13
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE accounts SET data = '\x001101b684e9560ecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE accounts SET data = '\x00110139effb560ecdda41ffffffff04084932' WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Ended: B}]
          trace: [*21, [*22, 2], [*23, 1], *24]
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798581067.460363, length: 0.6843023300170898}
            changes:
            - *12
            - table: *4
              row: ["1", free, "\\x00110139effb560ecdda41ffffffff04084932"]
              count: 1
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
          - *13
          - {slot: A, statement: {Sql: [[UPDATE accounts SET data = '\x001101558a1a570ecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *15
          - {slot: B, statement: {Sql: [[UPDATE accounts SET data = '\x001101cf4a76570ecdda41ffffffff04084932' WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *16
          trace: *17
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798581068.1785057, length: 1.825016975402832}
            changes:
            - *12
            - table: *4
              row: ["1", free, "\\x001101cf4a76570ecdda41ffffffff04084932"]
              count: 1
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
          - *13
          - {slot: A, statement: {Sql: [[UPDATE accounts SET data = '\x0011019a078b570ecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *15
          - {slot: B, statement: {Sql: [[UPDATE accounts SET data = '\x00110185d196570ecdda41ffffffff04084932' WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *16
          trace: *17
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798581070.0168788, length: 0.5250566005706787}
            changes:
            - *12
            - table: *4
              row: ["1", free, "\\x00110185d196570ecdda41ffffffff04084932"]
              count: 1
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
          - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &29 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE accounts SET data = '\x00110189d4b6570ecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE accounts SET data = '\x001101de8fbd570ecdda41ffffffff04084932' WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 0}, {Answered: 3}, {Ended: A}]
          trace: [[*25, 1], [*26, 2], [*27, 0], *28]
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798581070.5716834, length: 0.47769856452941895}
            changes:
            - *12
            - table: *4
              row: ["1", free, "\\x001101de8fbd570ecdda41ffffffff04084932"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &30 {order: [A, B], pauses: [*10]}
            fault: null
            steps:
            - *13
            - *29
            - {slot: A, statement: {Sql: [[UPDATE accounts SET data = '\x001101f88b2a560ecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE accounts SET data = '\x001101492d36560ecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [*21, [&32 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 1], &33 [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3], &34 [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798581064.4848363, length: 0.5656719207763672}
              changes:
              - *12
              - table: *4
                row: ["1", free, "\\x001101f88b2a560ecdda41ffffffff04084931"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *30
            fault: null
            steps:
            - *14
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE accounts SET data = '\x0011018691d3570ecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE accounts SET data = '\x001101514edf570ecdda41ffffffff04084931' WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [[*31, 1], [*32, 0], *33, *34]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798581071.066858, length: 0.5402741432189941}
              changes:
              - *12
              - table: *4
                row: ["1", free, "\\x0011018691d3570ecdda41ffffffff04084931"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: UPDATE accounts SET data = '\x001101f8a985550ecdda41ffffffff04084931' WHERE id = 1, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  aborted: null
