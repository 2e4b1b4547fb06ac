Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [2, 2], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &8 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &9 {slot: A, statement: &1 {Redis: {name: INCRBY, text: INCRBY tickets 1, arguments: [!bytes 'tickets', [49]], keys: [[INCRBY, !bytes 'tickets']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Part: [{Redis: {name: SET, text: 'SET ticket:wukvgrglxouq 1', arguments: [!bytes 'ticket:wukvgrglxouq', [49]], keys: [[SET, !bytes 'ticket:wukvgrglxouq']], script_hash: null, parts: []}}, 1185671306]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &10 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Part: [{Redis: {name: SET, text: 'SET ticket:xstfoftyjyyk 2', arguments: [!bytes 'ticket:xstfoftyjyyk', [50]], keys: [[SET, !bytes 'ticket:xstfoftyjyyk']], script_hash: null, parts: []}}, 1185671306]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &11 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &12 [&18 [{id: &4 {actor: A, label: 1256222432, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &5 {actor: A, label: 1185671306, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &2 {actor: B, label: 1256222432, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &3 {actor: B, label: 1185671306, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges:
        - slot: A
          request: POST /ticket
          status: 302
          location: "/tickets/wukvgrglxouq"
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "<!doctype html>\n<html lang=en>\n<title>Redirecting...</title>\n<h1>Redirecting...</h1>\n<p>You should be redirected automatically to the target URL: <a href=\"/tickets/wukvgrglxouq\">/tickets/wukvgrglxouq</a>. If not, click the link.\n"
        - slot: B
          request: POST /ticket
          status: 302
          location: "/tickets/xstfoftyjyyk"
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "<!doctype html>\n<html lang=en>\n<title>Redirecting...</title>\n<h1>Redirecting...</h1>\n<p>You should be redirected automatically to the target URL: <a href=\"/tickets/xstfoftyjyyk\">/tickets/xstfoftyjyyk</a>. If not, click the link.\n"
        endings:
          A:
            has_succeeded: true
            exit: {Code: 0}
            stdout: "<!doctype html>\n<html lang=en>\n<title>Redirecting...</title>\n<h1>Redirecting...</h1>\n<p>You should be redirected automatically to the target URL: <a href=\"/tickets/wukvgrglxouq\">/tickets/wukvgrglxouq</a>. If not, click the link.\n"
            stderr: ""
          B:
            has_succeeded: true
            exit: {Code: 0}
            stdout: "<!doctype html>\n<html lang=en>\n<title>Redirecting...</title>\n<h1>Redirecting...</h1>\n<p>You should be redirected automatically to the target URL: <a href=\"/tickets/xstfoftyjyyk\">/tickets/xstfoftyjyyk</a>. If not, click the link.\n"
            stderr: ""
        logs: {}
        state:
          clock: {start: 1799143998.0355358, length: 0.3389167785644531}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'ticket:wukvgrglxouq'], old: null, new: "1", has_ttl: false}, {key: [0, !bytes 'ticket:xstfoftyjyyk'], old: null, new: "2", has_ttl: false}, &6 {key: [0, !bytes 'tickets'], old: null, new: "2", has_ttl: false}]
          expired_keys: []
          ports: &7 [14947, 20700, 27386, 27839, 33363, 34195, 34819, 34955, 36337, 36453, 36963, 37359, 37649, 39375, 39613, 40609, 42343, 42527, 43751, 43779, 45389, 46131]
          delay_queues: []
          has_unread_keys: false
      - plan: &13 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &14 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Part: [{Redis: {name: SET, text: 'SET ticket:qncxanvadczf 1', arguments: [!bytes 'ticket:qncxanvadczf', [49]], keys: [[SET, !bytes 'ticket:qncxanvadczf']], script_hash: null, parts: []}}, 1185671306]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &15 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Part: [{Redis: {name: SET, text: 'SET ticket:vhxihrczkmvf 2', arguments: [!bytes 'ticket:vhxihrczkmvf', [50]], keys: [[SET, !bytes 'ticket:vhxihrczkmvf']], script_hash: null, parts: []}}, 1185671306]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &16 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &17 [&19 [{id: *2, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *3, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *4, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges:
        - slot: B
          request: POST /ticket
          status: 302
          location: "/tickets/qncxanvadczf"
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "<!doctype html>\n<html lang=en>\n<title>Redirecting...</title>\n<h1>Redirecting...</h1>\n<p>You should be redirected automatically to the target URL: <a href=\"/tickets/qncxanvadczf\">/tickets/qncxanvadczf</a>. If not, click the link.\n"
        - slot: A
          request: POST /ticket
          status: 302
          location: "/tickets/vhxihrczkmvf"
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "<!doctype html>\n<html lang=en>\n<title>Redirecting...</title>\n<h1>Redirecting...</h1>\n<p>You should be redirected automatically to the target URL: <a href=\"/tickets/vhxihrczkmvf\">/tickets/vhxihrczkmvf</a>. If not, click the link.\n"
        endings:
          A:
            has_succeeded: true
            exit: {Code: 0}
            stdout: "<!doctype html>\n<html lang=en>\n<title>Redirecting...</title>\n<h1>Redirecting...</h1>\n<p>You should be redirected automatically to the target URL: <a href=\"/tickets/vhxihrczkmvf\">/tickets/vhxihrczkmvf</a>. If not, click the link.\n"
            stderr: ""
          B:
            has_succeeded: true
            exit: {Code: 0}
            stdout: "<!doctype html>\n<html lang=en>\n<title>Redirecting...</title>\n<h1>Redirecting...</h1>\n<p>You should be redirected automatically to the target URL: <a href=\"/tickets/qncxanvadczf\">/tickets/qncxanvadczf</a>. If not, click the link.\n"
            stderr: ""
        logs: {}
        state:
          clock: {start: 1799143998.4153018, length: 0.49495601654052734}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'ticket:qncxanvadczf'], old: null, new: "1", has_ttl: false}, {key: [0, !bytes 'ticket:vhxihrczkmvf'], old: null, new: "2", has_ttl: false}, *6]
          expired_keys: []
          ports: *7
          delay_queues: []
          has_unread_keys: false
      - plan: *8
        fault: null
        steps:
        - *9
        - {slot: A, statement: {Part: [{Redis: {name: SET, text: 'SET ticket:xwdpstspfwvu 1', arguments: [!bytes 'ticket:xwdpstspfwvu', [49]], keys: [[SET, !bytes 'ticket:xwdpstspfwvu']], script_hash: null, parts: []}}, 1185671306]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *10
        - {slot: B, statement: {Part: [{Redis: {name: SET, text: 'SET ticket:jakzwcuenwvg 2', arguments: [!bytes 'ticket:jakzwcuenwvg', [50]], keys: [[SET, !bytes 'ticket:jakzwcuenwvg']], script_hash: null, parts: []}}, 1185671306]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *11
        trace: *12
        reached: 0
        exchanges:
        - slot: A
          request: POST /ticket
          status: 302
          location: "/tickets/xwdpstspfwvu"
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "<!doctype html>\n<html lang=en>\n<title>Redirecting...</title>\n<h1>Redirecting...</h1>\n<p>You should be redirected automatically to the target URL: <a href=\"/tickets/xwdpstspfwvu\">/tickets/xwdpstspfwvu</a>. If not, click the link.\n"
        - slot: B
          request: POST /ticket
          status: 302
          location: "/tickets/jakzwcuenwvg"
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "<!doctype html>\n<html lang=en>\n<title>Redirecting...</title>\n<h1>Redirecting...</h1>\n<p>You should be redirected automatically to the target URL: <a href=\"/tickets/jakzwcuenwvg\">/tickets/jakzwcuenwvg</a>. If not, click the link.\n"
        endings:
          A:
            has_succeeded: true
            exit: {Code: 0}
            stdout: "<!doctype html>\n<html lang=en>\n<title>Redirecting...</title>\n<h1>Redirecting...</h1>\n<p>You should be redirected automatically to the target URL: <a href=\"/tickets/xwdpstspfwvu\">/tickets/xwdpstspfwvu</a>. If not, click the link.\n"
            stderr: ""
          B:
            has_succeeded: true
            exit: {Code: 0}
            stdout: "<!doctype html>\n<html lang=en>\n<title>Redirecting...</title>\n<h1>Redirecting...</h1>\n<p>You should be redirected automatically to the target URL: <a href=\"/tickets/jakzwcuenwvg\">/tickets/jakzwcuenwvg</a>. If not, click the link.\n"
            stderr: ""
        logs: {}
        state:
          clock: {start: 1799143999.0041792, length: 0.490966796875}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'ticket:jakzwcuenwvg'], old: null, new: "2", has_ttl: false}, {key: [0, !bytes 'ticket:xwdpstspfwvu'], old: null, new: "1", has_ttl: false}, *6]
          expired_keys: []
          ports: *7
          delay_queues: []
          has_unread_keys: false
      - plan: *13
        fault: null
        steps:
        - *14
        - {slot: B, statement: {Part: [{Redis: {name: SET, text: 'SET ticket:yaqfechpbhwk 1', arguments: [!bytes 'ticket:yaqfechpbhwk', [49]], keys: [[SET, !bytes 'ticket:yaqfechpbhwk']], script_hash: null, parts: []}}, 1185671306]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *15
        - {slot: A, statement: {Part: [{Redis: {name: SET, text: 'SET ticket:zjhzyrimenng 2', arguments: [!bytes 'ticket:zjhzyrimenng', [50]], keys: [[SET, !bytes 'ticket:zjhzyrimenng']], script_hash: null, parts: []}}, 1185671306]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *16
        trace: *17
        reached: 0
        exchanges:
        - slot: B
          request: POST /ticket
          status: 302
          location: "/tickets/yaqfechpbhwk"
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "<!doctype html>\n<html lang=en>\n<title>Redirecting...</title>\n<h1>Redirecting...</h1>\n<p>You should be redirected automatically to the target URL: <a href=\"/tickets/yaqfechpbhwk\">/tickets/yaqfechpbhwk</a>. If not, click the link.\n"
        - slot: A
          request: POST /ticket
          status: 302
          location: "/tickets/zjhzyrimenng"
          is_dropped: false
          is_graphql: false
          sets_cookie: false
          body: !bytes "<!doctype html>\n<html lang=en>\n<title>Redirecting...</title>\n<h1>Redirecting...</h1>\n<p>You should be redirected automatically to the target URL: <a href=\"/tickets/zjhzyrimenng\">/tickets/zjhzyrimenng</a>. If not, click the link.\n"
        endings:
          A:
            has_succeeded: true
            exit: {Code: 0}
            stdout: "<!doctype html>\n<html lang=en>\n<title>Redirecting...</title>\n<h1>Redirecting...</h1>\n<p>You should be redirected automatically to the target URL: <a href=\"/tickets/zjhzyrimenng\">/tickets/zjhzyrimenng</a>. If not, click the link.\n"
            stderr: ""
          B:
            has_succeeded: true
            exit: {Code: 0}
            stdout: "<!doctype html>\n<html lang=en>\n<title>Redirecting...</title>\n<h1>Redirecting...</h1>\n<p>You should be redirected automatically to the target URL: <a href=\"/tickets/yaqfechpbhwk\">/tickets/yaqfechpbhwk</a>. If not, click the link.\n"
            stderr: ""
        logs: {}
        state:
          clock: {start: 1799143999.5351555, length: 0.3977506160736084}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'ticket:yaqfechpbhwk'], old: null, new: "1", has_ttl: false}, {key: [0, !bytes 'ticket:zjhzyrimenng'], old: null, new: "2", has_ttl: false}, *6]
          expired_keys: []
          ports: *7
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*5], swaps_workers: false}
            fault: null
            steps:
            - *9
            - {slot: A, statement: {Part: [{Redis: {name: SET, text: 'SET ticket:mybwxjivbzye 1', arguments: [!bytes 'ticket:mybwxjivbzye', [49]], keys: [[SET, !bytes 'ticket:mybwxjivbzye']], script_hash: null, parts: []}}, 1185671306]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *10
            - {slot: B, statement: {Part: [{Redis: {name: SET, text: 'SET ticket:vwlqrulxhdfh 2', arguments: [!bytes 'ticket:vwlqrulxhdfh', [50]], keys: [[SET, !bytes 'ticket:vwlqrulxhdfh']], script_hash: null, parts: []}}, 1185671306]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*18, [{id: *2, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *3, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *5, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges:
            - slot: A
              request: POST /ticket
              status: 302
              location: "/tickets/mybwxjivbzye"
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!doctype html>\n<html lang=en>\n<title>Redirecting...</title>\n<h1>Redirecting...</h1>\n<p>You should be redirected automatically to the target URL: <a href=\"/tickets/mybwxjivbzye\">/tickets/mybwxjivbzye</a>. If not, click the link.\n"
            - slot: B
              request: POST /ticket
              status: 302
              location: "/tickets/vwlqrulxhdfh"
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!doctype html>\n<html lang=en>\n<title>Redirecting...</title>\n<h1>Redirecting...</h1>\n<p>You should be redirected automatically to the target URL: <a href=\"/tickets/vwlqrulxhdfh\">/tickets/vwlqrulxhdfh</a>. If not, click the link.\n"
            endings:
              A:
                has_succeeded: true
                exit: {Code: 0}
                stdout: "<!doctype html>\n<html lang=en>\n<title>Redirecting...</title>\n<h1>Redirecting...</h1>\n<p>You should be redirected automatically to the target URL: <a href=\"/tickets/mybwxjivbzye\">/tickets/mybwxjivbzye</a>. If not, click the link.\n"
                stderr: ""
              B:
                has_succeeded: true
                exit: {Code: 0}
                stdout: "<!doctype html>\n<html lang=en>\n<title>Redirecting...</title>\n<h1>Redirecting...</h1>\n<p>You should be redirected automatically to the target URL: <a href=\"/tickets/vwlqrulxhdfh\">/tickets/vwlqrulxhdfh</a>. If not, click the link.\n"
                stderr: ""
            logs: {}
            state:
              clock: {start: 1799144000.0191784, length: 0.3766653537750244}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [{key: [0, !bytes 'ticket:mybwxjivbzye'], old: null, new: "1", has_ttl: false}, {key: [0, !bytes 'ticket:vwlqrulxhdfh'], old: null, new: "2", has_ttl: false}, *6]
              expired_keys: []
              ports: *7
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*3], swaps_workers: false}
            fault: null
            steps:
            - *14
            - {slot: B, statement: {Part: [{Redis: {name: SET, text: 'SET ticket:ujehreoqxefg 1', arguments: [!bytes 'ticket:ujehreoqxefg', [49]], keys: [[SET, !bytes 'ticket:ujehreoqxefg']], script_hash: null, parts: []}}, 1185671306]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *15
            - {slot: A, statement: {Part: [{Redis: {name: SET, text: 'SET ticket:yxihxbhyjyvn 2', arguments: [!bytes 'ticket:yxihxbhyjyvn', [50]], keys: [[SET, !bytes 'ticket:yxihxbhyjyvn']], script_hash: null, parts: []}}, 1185671306]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*19, [{id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *3, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges:
            - slot: B
              request: POST /ticket
              status: 302
              location: "/tickets/ujehreoqxefg"
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!doctype html>\n<html lang=en>\n<title>Redirecting...</title>\n<h1>Redirecting...</h1>\n<p>You should be redirected automatically to the target URL: <a href=\"/tickets/ujehreoqxefg\">/tickets/ujehreoqxefg</a>. If not, click the link.\n"
            - slot: A
              request: POST /ticket
              status: 302
              location: "/tickets/yxihxbhyjyvn"
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!doctype html>\n<html lang=en>\n<title>Redirecting...</title>\n<h1>Redirecting...</h1>\n<p>You should be redirected automatically to the target URL: <a href=\"/tickets/yxihxbhyjyvn\">/tickets/yxihxbhyjyvn</a>. If not, click the link.\n"
            endings:
              A:
                has_succeeded: true
                exit: {Code: 0}
                stdout: "<!doctype html>\n<html lang=en>\n<title>Redirecting...</title>\n<h1>Redirecting...</h1>\n<p>You should be redirected automatically to the target URL: <a href=\"/tickets/yxihxbhyjyvn\">/tickets/yxihxbhyjyvn</a>. If not, click the link.\n"
                stderr: ""
              B:
                has_succeeded: true
                exit: {Code: 0}
                stdout: "<!doctype html>\n<html lang=en>\n<title>Redirecting...</title>\n<h1>Redirecting...</h1>\n<p>You should be redirected automatically to the target URL: <a href=\"/tickets/ujehreoqxefg\">/tickets/ujehreoqxefg</a>. If not, click the link.\n"
                stderr: ""
            logs: {}
            state:
              clock: {start: 1799144000.448582, length: 0.3392486572265625}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [{key: [0, !bytes 'ticket:ujehreoqxefg'], old: null, new: "1", has_ttl: false}, {key: [0, !bytes 'ticket:yxihxbhyjyvn'], old: null, new: "2", has_ttl: false}, *6]
              expired_keys: []
              ports: *7
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
