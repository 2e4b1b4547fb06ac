Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [53, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &149
      - plan: &90 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 0ec33a60c0cf4892894\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "0ec33a60c0cf4892894d638a71462a87", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &91 {slot: A, statement: &1 {Redis: {name: SET, text: 'SET page:za published', arguments: [!bytes 'page:za', !bytes 'published'], keys: [[SET, !bytes 'page:za']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &92 {slot: A, statement: &2 {Redis: {name: SET, text: 'SET page:zb published', arguments: [!bytes 'page:zb', !bytes 'published'], keys: [[SET, !bytes 'page:zb']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &93 {slot: A, statement: &3 {Redis: {name: SET, text: 'SET page:zc published', arguments: [!bytes 'page:zc', !bytes 'published'], keys: [[SET, !bytes 'page:zc']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &94 {slot: A, statement: &4 {Redis: {name: SET, text: 'SET page:zd published', arguments: [!bytes 'page:zd', !bytes 'published'], keys: [[SET, !bytes 'page:zd']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &95 {slot: A, statement: &5 {Redis: {name: SET, text: 'SET page:ze published', arguments: [!bytes 'page:ze', !bytes 'published'], keys: [[SET, !bytes 'page:ze']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &96 {slot: A, statement: &6 {Redis: {name: SET, text: 'SET page:zf published', arguments: [!bytes 'page:zf', !bytes 'published'], keys: [[SET, !bytes 'page:zf']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &97 {slot: A, statement: &7 {Redis: {name: SET, text: 'SET page:zg published', arguments: [!bytes 'page:zg', !bytes 'published'], keys: [[SET, !bytes 'page:zg']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &98 {slot: A, statement: &8 {Redis: {name: SET, text: 'SET page:zh published', arguments: [!bytes 'page:zh', !bytes 'published'], keys: [[SET, !bytes 'page:zh']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &99 {slot: A, statement: &9 {Redis: {name: SET, text: 'SET page:zi published', arguments: [!bytes 'page:zi', !bytes 'published'], keys: [[SET, !bytes 'page:zi']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &100 {slot: A, statement: &10 {Redis: {name: SET, text: 'SET page:zj published', arguments: [!bytes 'page:zj', !bytes 'published'], keys: [[SET, !bytes 'page:zj']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &101 {slot: A, statement: &11 {Redis: {name: SET, text: 'SET page:zk published', arguments: [!bytes 'page:zk', !bytes 'published'], keys: [[SET, !bytes 'page:zk']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &102 {slot: A, statement: &12 {Redis: {name: SET, text: 'SET page:zl published', arguments: [!bytes 'page:zl', !bytes 'published'], keys: [[SET, !bytes 'page:zl']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &103 {slot: A, statement: &13 {Redis: {name: SET, text: 'SET page:zm published', arguments: [!bytes 'page:zm', !bytes 'published'], keys: [[SET, !bytes 'page:zm']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &104 {slot: A, statement: &14 {Redis: {name: SET, text: 'SET page:zn published', arguments: [!bytes 'page:zn', !bytes 'published'], keys: [[SET, !bytes 'page:zn']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &105 {slot: A, statement: &15 {Redis: {name: SET, text: 'SET page:zo published', arguments: [!bytes 'page:zo', !bytes 'published'], keys: [[SET, !bytes 'page:zo']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &106 {slot: A, statement: &16 {Redis: {name: SET, text: 'SET page:zp published', arguments: [!bytes 'page:zp', !bytes 'published'], keys: [[SET, !bytes 'page:zp']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &107 {slot: A, statement: &17 {Redis: {name: SET, text: 'SET page:zq published', arguments: [!bytes 'page:zq', !bytes 'published'], keys: [[SET, !bytes 'page:zq']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &108 {slot: A, statement: &18 {Redis: {name: SET, text: 'SET page:zr published', arguments: [!bytes 'page:zr', !bytes 'published'], keys: [[SET, !bytes 'page:zr']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &109 {slot: A, statement: &19 {Redis: {name: SET, text: 'SET page:zs published', arguments: [!bytes 'page:zs', !bytes 'published'], keys: [[SET, !bytes 'page:zs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &110 {slot: A, statement: &20 {Redis: {name: SET, text: 'SET page:zt published', arguments: [!bytes 'page:zt', !bytes 'published'], keys: [[SET, !bytes 'page:zt']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &111 {slot: A, statement: &21 {Redis: {name: SET, text: 'SET page:zu published', arguments: [!bytes 'page:zu', !bytes 'published'], keys: [[SET, !bytes 'page:zu']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &112 {slot: A, statement: &22 {Redis: {name: SET, text: 'SET page:zv published', arguments: [!bytes 'page:zv', !bytes 'published'], keys: [[SET, !bytes 'page:zv']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &113 {slot: A, statement: &23 {Redis: {name: SET, text: 'SET page:zw published', arguments: [!bytes 'page:zw', !bytes 'published'], keys: [[SET, !bytes 'page:zw']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &114 {slot: A, statement: &24 {Redis: {name: SET, text: 'SET page:zx published', arguments: [!bytes 'page:zx', !bytes 'published'], keys: [[SET, !bytes 'page:zx']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &115 {slot: A, statement: &25 {Redis: {name: SET, text: 'SET page:zy published', arguments: [!bytes 'page:zy', !bytes 'published'], keys: [[SET, !bytes 'page:zy']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &116 {slot: A, statement: &26 {Redis: {name: SET, text: 'SET page:zz published', arguments: [!bytes 'page:zz', !bytes 'published'], keys: [[SET, !bytes 'page:zz']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &117 {slot: A, statement: &27 {Redis: {name: DEL, text: 'DEL wallet:lock', arguments: [!bytes 'wallet:lock'], keys: [[DEL, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 970bfadfc52e4cffb14\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "970bfadfc52e4cffb1421723d8382939", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &118 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &119 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &120 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &121 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &122 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &123 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &124 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &125 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &126 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &127 {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &128 {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &129 {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &130 {slot: B, statement: *13, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &131 {slot: B, statement: *14, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &132 {slot: B, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &133 {slot: B, statement: *16, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &134 {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &135 {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &136 {slot: B, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &137 {slot: B, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &138 {slot: B, statement: *21, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &139 {slot: B, statement: *22, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &140 {slot: B, statement: *23, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &141 {slot: B, statement: *24, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &142 {slot: B, statement: *25, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &143 {slot: B, statement: *26, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &144 {slot: B, statement: *27, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &145
        - {Answered: 0}
        - {Answered: 1}
        - {Answered: 2}
        - {Answered: 3}
        - {Answered: 4}
        - {Answered: 5}
        - {Answered: 6}
        - {Answered: 7}
        - {Answered: 8}
        - {Answered: 9}
        - {Answered: 10}
        - {Answered: 11}
        - {Answered: 12}
        - {Answered: 13}
        - {Answered: 14}
        - {Answered: 15}
        - {Answered: 16}
        - {Answered: 17}
        - {Answered: 18}
        - {Answered: 19}
        - {Answered: 20}
        - {Answered: 21}
        - {Answered: 22}
        - {Answered: 23}
        - {Answered: 24}
        - {Answered: 25}
        - {Answered: 26}
        - {Answered: 27}
        - {Ended: A}
        - {Answered: 28}
        - {Answered: 29}
        - {Answered: 30}
        - {Answered: 31}
        - {Answered: 32}
        - {Answered: 33}
        - {Answered: 34}
        - {Answered: 35}
        - {Answered: 36}
        - {Answered: 37}
        - {Answered: 38}
        - {Answered: 39}
        - {Answered: 40}
        - {Answered: 41}
        - {Answered: 42}
        - {Answered: 43}
        - {Answered: 44}
        - {Answered: 45}
        - {Answered: 46}
        - {Answered: 47}
        - {Answered: 48}
        - {Answered: 49}
        - {Answered: 50}
        - {Answered: 51}
        - {Answered: 52}
        - {Answered: 53}
        - {Answered: 54}
        - {Answered: 55}
        - {Ended: B}
        trace: &146
        - &148 [{id: &57 {actor: A, label: 2547978664, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &193 [{id: &58 {actor: A, label: 1706573356, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &194 [{id: &59 {actor: A, label: 1756906213, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &195 [{id: &60 {actor: A, label: 1740128594, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &196 [{id: &61 {actor: A, label: 1656240499, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &197 [{id: &62 {actor: A, label: 1639462880, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - &198 [{id: &63 {actor: A, label: 1689795737, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - &199 [{id: &64 {actor: A, label: 1673018118, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - &200 [{id: &65 {actor: A, label: 1857571927, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 8]
        - &201 [{id: &66 {actor: A, label: 1840794308, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 9]
        - &202 [{id: &67 {actor: A, label: 1891127165, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 10]
        - &203 [{id: &68 {actor: A, label: 1874349546, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 11]
        - &204 [{id: &69 {actor: A, label: 1790461451, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 12]
        - &205 [{id: &70 {actor: A, label: 1773683832, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 13]
        - &206 [{id: &71 {actor: A, label: 1824016689, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 14]
        - &207 [{id: &72 {actor: A, label: 1807239070, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 15]
        - &208 [{id: &73 {actor: A, label: 1991792879, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 16]
        - &209 [{id: &74 {actor: A, label: 1975015260, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 17]
        - &210 [{id: &75 {actor: A, label: 2025348117, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 18]
        - &211 [{id: &76 {actor: A, label: 2008570498, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 19]
        - &212 [{id: &77 {actor: A, label: 1924682403, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 20]
        - &213 [{id: &78 {actor: A, label: 1907904784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 21]
        - &214 [{id: &79 {actor: A, label: 1958237641, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 22]
        - &215 [{id: &80 {actor: A, label: 1941460022, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 23]
        - &216 [{id: &81 {actor: A, label: 2126013831, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 24]
        - &217 [{id: &82 {actor: A, label: 2109236212, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 25]
        - &218 [{id: &83 {actor: A, label: 2159569069, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 26]
        - [{id: &84 {actor: A, label: 2183937601, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 27]
        - [{id: &29 {actor: B, label: 2547978664, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 28]
        - [{id: &30 {actor: B, label: 1706573356, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 29]
        - [{id: &31 {actor: B, label: 1756906213, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 30]
        - [{id: &32 {actor: B, label: 1740128594, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 31]
        - [{id: &33 {actor: B, label: 1656240499, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 32]
        - [{id: &34 {actor: B, label: 1639462880, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 33]
        - [{id: &35 {actor: B, label: 1689795737, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 34]
        - [{id: &36 {actor: B, label: 1673018118, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 35]
        - [{id: &37 {actor: B, label: 1857571927, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 36]
        - [{id: &38 {actor: B, label: 1840794308, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 37]
        - [{id: &39 {actor: B, label: 1891127165, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 38]
        - [{id: &40 {actor: B, label: 1874349546, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 39]
        - [{id: &41 {actor: B, label: 1790461451, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 40]
        - [{id: &42 {actor: B, label: 1773683832, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 41]
        - [{id: &43 {actor: B, label: 1824016689, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 42]
        - [{id: &44 {actor: B, label: 1807239070, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 43]
        - [{id: &45 {actor: B, label: 1991792879, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 44]
        - [{id: &46 {actor: B, label: 1975015260, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 45]
        - [{id: &47 {actor: B, label: 2025348117, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 46]
        - [{id: &48 {actor: B, label: 2008570498, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 47]
        - [{id: &49 {actor: B, label: 1924682403, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 48]
        - [{id: &50 {actor: B, label: 1907904784, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 49]
        - [{id: &51 {actor: B, label: 1958237641, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 50]
        - [{id: &52 {actor: B, label: 1941460022, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 51]
        - [{id: &53 {actor: B, label: 2126013831, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 52]
        - [{id: &54 {actor: B, label: 2109236212, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 53]
        - [{id: &55 {actor: B, label: 2159569069, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 54]
        - [{id: &56 {actor: B, label: 2183937601, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 55]
        reached: 0
        exchanges: &147 [&86 {slot: A, request: POST /many_writes, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'published'}, &85 {slot: B, request: POST /many_writes, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'published'}]
        endings: &87 {A: &28 {has_succeeded: true, exit: {Code: 0}, stdout: published, stderr: ""}, B: *28}
        logs: {}
        state:
          clock: {start: 1798830865.463901, length: 1.0496883392333984}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &88
          - {key: [0, !bytes 'page:za'], old: null, new: published, has_ttl: false}
          - {key: [0, !bytes 'page:zb'], old: null, new: published, has_ttl: false}
          - {key: [0, !bytes 'page:zc'], old: null, new: published, has_ttl: false}
          - {key: [0, !bytes 'page:zd'], old: null, new: published, has_ttl: false}
          - {key: [0, !bytes 'page:ze'], old: null, new: published, has_ttl: false}
          - {key: [0, !bytes 'page:zf'], old: null, new: published, has_ttl: false}
          - {key: [0, !bytes 'page:zg'], old: null, new: published, has_ttl: false}
          - {key: [0, !bytes 'page:zh'], old: null, new: published, has_ttl: false}
          - {key: [0, !bytes 'page:zi'], old: null, new: published, has_ttl: false}
          - {key: [0, !bytes 'page:zj'], old: null, new: published, has_ttl: false}
          - {key: [0, !bytes 'page:zk'], old: null, new: published, has_ttl: false}
          - {key: [0, !bytes 'page:zl'], old: null, new: published, has_ttl: false}
          - {key: [0, !bytes 'page:zm'], old: null, new: published, has_ttl: false}
          - {key: [0, !bytes 'page:zn'], old: null, new: published, has_ttl: false}
          - {key: [0, !bytes 'page:zo'], old: null, new: published, has_ttl: false}
          - {key: [0, !bytes 'page:zp'], old: null, new: published, has_ttl: false}
          - {key: [0, !bytes 'page:zq'], old: null, new: published, has_ttl: false}
          - {key: [0, !bytes 'page:zr'], old: null, new: published, has_ttl: false}
          - {key: [0, !bytes 'page:zs'], old: null, new: published, has_ttl: false}
          - {key: [0, !bytes 'page:zt'], old: null, new: published, has_ttl: false}
          - {key: [0, !bytes 'page:zu'], old: null, new: published, has_ttl: false}
          - {key: [0, !bytes 'page:zv'], old: null, new: published, has_ttl: false}
          - {key: [0, !bytes 'page:zw'], old: null, new: published, has_ttl: false}
          - {key: [0, !bytes 'page:zx'], old: null, new: published, has_ttl: false}
          - {key: [0, !bytes 'page:zy'], old: null, new: published, has_ttl: false}
          - {key: [0, !bytes 'page:zz'], old: null, new: published, has_ttl: false}
          expired_keys: []
          ports: &89 [19180, 24157, 24323, 27032, 34217, 34323, 35317, 36349, 36777, 37103, 38099, 39139, 39591, 39893, 40285, 41323, 41709, 42083, 42561, 45615, 45805, 46539]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 75a127edd37846dbbb8\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "75a127edd37846dbbb807ef83439d814", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *13, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *14, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *15, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *16, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *20, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *21, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *22, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *23, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *24, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *25, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *26, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *27, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock bb813131c371422ca0a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'bb813131c371422ca0adbebcdf13956a', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *13, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *14, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *16, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *21, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *22, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *23, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *24, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *25, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *26, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *27, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events:
        - {Answered: 0}
        - {Answered: 1}
        - {Answered: 2}
        - {Answered: 3}
        - {Answered: 4}
        - {Answered: 5}
        - {Answered: 6}
        - {Answered: 7}
        - {Answered: 8}
        - {Answered: 9}
        - {Answered: 10}
        - {Answered: 11}
        - {Answered: 12}
        - {Answered: 13}
        - {Answered: 14}
        - {Answered: 15}
        - {Answered: 16}
        - {Answered: 17}
        - {Answered: 18}
        - {Answered: 19}
        - {Answered: 20}
        - {Answered: 21}
        - {Answered: 22}
        - {Answered: 23}
        - {Answered: 24}
        - {Answered: 25}
        - {Answered: 26}
        - {Answered: 27}
        - {Ended: B}
        - {Answered: 28}
        - {Answered: 29}
        - {Answered: 30}
        - {Answered: 31}
        - {Answered: 32}
        - {Answered: 33}
        - {Answered: 34}
        - {Answered: 35}
        - {Answered: 36}
        - {Answered: 37}
        - {Answered: 38}
        - {Answered: 39}
        - {Answered: 40}
        - {Answered: 41}
        - {Answered: 42}
        - {Answered: 43}
        - {Answered: 44}
        - {Answered: 45}
        - {Answered: 46}
        - {Answered: 47}
        - {Answered: 48}
        - {Answered: 49}
        - {Answered: 50}
        - {Answered: 51}
        - {Answered: 52}
        - {Answered: 53}
        - {Answered: 54}
        - {Answered: 55}
        - {Ended: A}
        trace:
        - [{id: *29, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *30, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *31, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *32, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *33, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *34, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *35, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: *36, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [{id: *37, position: 0, pauses_before: 0, is_uncontended: false}, 8]
        - [{id: *38, position: 0, pauses_before: 0, is_uncontended: false}, 9]
        - [{id: *39, position: 0, pauses_before: 0, is_uncontended: false}, 10]
        - [{id: *40, position: 0, pauses_before: 0, is_uncontended: false}, 11]
        - [{id: *41, position: 0, pauses_before: 0, is_uncontended: false}, 12]
        - [{id: *42, position: 0, pauses_before: 0, is_uncontended: false}, 13]
        - [{id: *43, position: 0, pauses_before: 0, is_uncontended: false}, 14]
        - [{id: *44, position: 0, pauses_before: 0, is_uncontended: false}, 15]
        - [{id: *45, position: 0, pauses_before: 0, is_uncontended: false}, 16]
        - [{id: *46, position: 0, pauses_before: 0, is_uncontended: false}, 17]
        - [{id: *47, position: 0, pauses_before: 0, is_uncontended: false}, 18]
        - [{id: *48, position: 0, pauses_before: 0, is_uncontended: false}, 19]
        - [{id: *49, position: 0, pauses_before: 0, is_uncontended: false}, 20]
        - [{id: *50, position: 0, pauses_before: 0, is_uncontended: false}, 21]
        - [{id: *51, position: 0, pauses_before: 0, is_uncontended: false}, 22]
        - [{id: *52, position: 0, pauses_before: 0, is_uncontended: false}, 23]
        - [{id: *53, position: 0, pauses_before: 0, is_uncontended: false}, 24]
        - [{id: *54, position: 0, pauses_before: 0, is_uncontended: false}, 25]
        - [{id: *55, position: 0, pauses_before: 0, is_uncontended: false}, 26]
        - [{id: *56, position: 0, pauses_before: 0, is_uncontended: false}, 27]
        - [{id: *57, position: 1, pauses_before: 0, is_uncontended: true}, 28]
        - [{id: *58, position: 1, pauses_before: 0, is_uncontended: true}, 29]
        - [{id: *59, position: 1, pauses_before: 0, is_uncontended: true}, 30]
        - [{id: *60, position: 1, pauses_before: 0, is_uncontended: true}, 31]
        - [{id: *61, position: 1, pauses_before: 0, is_uncontended: true}, 32]
        - [{id: *62, position: 1, pauses_before: 0, is_uncontended: true}, 33]
        - [{id: *63, position: 1, pauses_before: 0, is_uncontended: true}, 34]
        - [{id: *64, position: 1, pauses_before: 0, is_uncontended: true}, 35]
        - [{id: *65, position: 1, pauses_before: 0, is_uncontended: true}, 36]
        - [{id: *66, position: 1, pauses_before: 0, is_uncontended: true}, 37]
        - [{id: *67, position: 1, pauses_before: 0, is_uncontended: true}, 38]
        - [{id: *68, position: 1, pauses_before: 0, is_uncontended: true}, 39]
        - [{id: *69, position: 1, pauses_before: 0, is_uncontended: true}, 40]
        - [{id: *70, position: 1, pauses_before: 0, is_uncontended: true}, 41]
        - [{id: *71, position: 1, pauses_before: 0, is_uncontended: true}, 42]
        - [{id: *72, position: 1, pauses_before: 0, is_uncontended: true}, 43]
        - [{id: *73, position: 1, pauses_before: 0, is_uncontended: true}, 44]
        - [{id: *74, position: 1, pauses_before: 0, is_uncontended: true}, 45]
        - [{id: *75, position: 1, pauses_before: 0, is_uncontended: true}, 46]
        - [{id: *76, position: 1, pauses_before: 0, is_uncontended: true}, 47]
        - [{id: *77, position: 1, pauses_before: 0, is_uncontended: true}, 48]
        - [{id: *78, position: 1, pauses_before: 0, is_uncontended: true}, 49]
        - [{id: *79, position: 1, pauses_before: 0, is_uncontended: true}, 50]
        - [{id: *80, position: 1, pauses_before: 0, is_uncontended: true}, 51]
        - [{id: *81, position: 1, pauses_before: 0, is_uncontended: true}, 52]
        - [{id: *82, position: 1, pauses_before: 0, is_uncontended: true}, 53]
        - [{id: *83, position: 1, pauses_before: 0, is_uncontended: true}, 54]
        - [{id: *84, position: 1, pauses_before: 0, is_uncontended: true}, 55]
        reached: 0
        exchanges: [*85, *86]
        endings: *87
        logs: {}
        state:
          clock: {start: 1798830866.5578663, length: 1.2555065155029297}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *88
          expired_keys: []
          ports: *89
          delay_queues: []
          has_unread_keys: false
      - plan: *90
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock d98bc4990650413095c\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd98bc4990650413095c8afab5afa0892', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *91
        - *92
        - *93
        - *94
        - *95
        - *96
        - *97
        - *98
        - *99
        - *100
        - *101
        - *102
        - *103
        - *104
        - *105
        - *106
        - *107
        - *108
        - *109
        - *110
        - *111
        - *112
        - *113
        - *114
        - *115
        - *116
        - *117
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 74251f21b4564e46afa\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "74251f21b4564e46afa6a162d90e2d3a", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *118
        - *119
        - *120
        - *121
        - *122
        - *123
        - *124
        - *125
        - *126
        - *127
        - *128
        - *129
        - *130
        - *131
        - *132
        - *133
        - *134
        - *135
        - *136
        - *137
        - *138
        - *139
        - *140
        - *141
        - *142
        - *143
        - *144
        events: *145
        trace: *146
        reached: 0
        exchanges: *147
        endings: *87
        logs: {}
        state:
          clock: {start: 1798830867.8666606, length: 1.221362590789795}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *88
          expired_keys: []
          ports: *89
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &150
        Reference:
          plan: {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 7972423874bd4ed28a3\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "7972423874bd4ed28a315edc2632125a", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *91
          - *92
          - *93
          - *94
          - *95
          - *96
          - *97
          - *98
          - *99
          - *100
          - *101
          - *102
          - *103
          - *104
          - *105
          - *106
          - *107
          - *108
          - *109
          - *110
          - *111
          - *112
          - *113
          - *114
          - *115
          - *116
          - *117
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Answered: 21}, {Answered: 22}, {Answered: 23}, {Answered: 24}, {Answered: 25}, {Answered: 26}, {Answered: 27}, {Ended: A}]
          trace:
          - [{id: *57, position: 0, pauses_before: 0, is_uncontended: true}, 0]
          - [{id: *58, position: 0, pauses_before: 0, is_uncontended: true}, 1]
          - [{id: *59, position: 0, pauses_before: 0, is_uncontended: true}, 2]
          - [{id: *60, position: 0, pauses_before: 0, is_uncontended: true}, 3]
          - [{id: *61, position: 0, pauses_before: 0, is_uncontended: true}, 4]
          - [{id: *62, position: 0, pauses_before: 0, is_uncontended: true}, 5]
          - [{id: *63, position: 0, pauses_before: 0, is_uncontended: true}, 6]
          - [{id: *64, position: 0, pauses_before: 0, is_uncontended: true}, 7]
          - [{id: *65, position: 0, pauses_before: 0, is_uncontended: true}, 8]
          - [{id: *66, position: 0, pauses_before: 0, is_uncontended: true}, 9]
          - [{id: *67, position: 0, pauses_before: 0, is_uncontended: true}, 10]
          - [{id: *68, position: 0, pauses_before: 0, is_uncontended: true}, 11]
          - [{id: *69, position: 0, pauses_before: 0, is_uncontended: true}, 12]
          - [{id: *70, position: 0, pauses_before: 0, is_uncontended: true}, 13]
          - [{id: *71, position: 0, pauses_before: 0, is_uncontended: true}, 14]
          - [{id: *72, position: 0, pauses_before: 0, is_uncontended: true}, 15]
          - [{id: *73, position: 0, pauses_before: 0, is_uncontended: true}, 16]
          - [{id: *74, position: 0, pauses_before: 0, is_uncontended: true}, 17]
          - [{id: *75, position: 0, pauses_before: 0, is_uncontended: true}, 18]
          - [{id: *76, position: 0, pauses_before: 0, is_uncontended: true}, 19]
          - [{id: *77, position: 0, pauses_before: 0, is_uncontended: true}, 20]
          - [{id: *78, position: 0, pauses_before: 0, is_uncontended: true}, 21]
          - [{id: *79, position: 0, pauses_before: 0, is_uncontended: true}, 22]
          - [{id: *80, position: 0, pauses_before: 0, is_uncontended: true}, 23]
          - [{id: *81, position: 0, pauses_before: 0, is_uncontended: true}, 24]
          - [{id: *82, position: 0, pauses_before: 0, is_uncontended: true}, 25]
          - [{id: *83, position: 0, pauses_before: 0, is_uncontended: true}, 26]
          - [{id: *84, position: 0, pauses_before: 0, is_uncontended: true}, 27]
          reached: 0
          exchanges: [*86]
          endings: {A: *28}
          logs: {}
          state:
            clock: {start: 1798830870.0568562, length: 0.7203845977783203}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *88
            expired_keys: []
            ports: *89
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &153 {order: [A, B], pauses: [*58], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 6e414a7997ce43738df\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6e414a7997ce43738df15ec05d37bcb9", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *91
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 7121d3713bda4040953\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "7121d3713bda404095320884199e0284", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *92
            - *93
            - *94
            - *95
            - *96
            - *97
            - *98
            - *99
            - *100
            - *101
            - *102
            - *103
            - *104
            - *105
            - *106
            - *107
            - *108
            - *109
            - *110
            - *111
            - *112
            - *113
            - *114
            - *115
            - *116
            - *117
            events: &154 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Answered: 21}, {Answered: 22}, {Answered: 23}, {Answered: 24}, {Answered: 25}, {Answered: 26}, {Answered: 27}, {Answered: 28}, {Ended: A}]
            trace: &155
            - *148
            - &159 [&219 {id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &160 [{id: *58, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&161 {id: *59, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [&162 {id: *60, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [&163 {id: *61, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [&164 {id: *62, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&165 {id: *63, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [&166 {id: *64, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&167 {id: *65, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [&168 {id: *66, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&169 {id: *67, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - [&170 {id: *68, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            - [&171 {id: *69, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            - [&172 {id: *70, position: 0, pauses_before: 1, is_uncontended: true}, 14]
            - [&173 {id: *71, position: 0, pauses_before: 1, is_uncontended: true}, 15]
            - [&174 {id: *72, position: 0, pauses_before: 1, is_uncontended: true}, 16]
            - [&175 {id: *73, position: 0, pauses_before: 1, is_uncontended: true}, 17]
            - [&176 {id: *74, position: 0, pauses_before: 1, is_uncontended: true}, 18]
            - [&177 {id: *75, position: 0, pauses_before: 1, is_uncontended: true}, 19]
            - [&178 {id: *76, position: 0, pauses_before: 1, is_uncontended: true}, 20]
            - [&179 {id: *77, position: 0, pauses_before: 1, is_uncontended: true}, 21]
            - [&180 {id: *78, position: 0, pauses_before: 1, is_uncontended: true}, 22]
            - [&181 {id: *79, position: 0, pauses_before: 1, is_uncontended: true}, 23]
            - [&182 {id: *80, position: 0, pauses_before: 1, is_uncontended: true}, 24]
            - [&183 {id: *81, position: 0, pauses_before: 1, is_uncontended: true}, 25]
            - [&184 {id: *82, position: 0, pauses_before: 1, is_uncontended: true}, 26]
            - [&185 {id: *83, position: 0, pauses_before: 1, is_uncontended: true}, 27]
            - [&186 {id: *84, position: 0, pauses_before: 1, is_uncontended: true}, 28]
            reached: 1
            exchanges: &156 [*86, {slot: B, request: POST /many_writes, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
            endings: &157 {A: *28, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 423\n"}}
            logs: {}
            state:
              clock: {start: 1798830869.3154092, length: 0.664771556854248}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *88
              expired_keys: []
              ports: *89
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
    locks:
    - operations: [null, false]
      baseline:
        serial: *149
        order_varies: false
        entries:
        - *150
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'wallet:lock']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *90, conditions: &151 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *90
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock a2d6e5dd521d462794c\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a2d6e5dd521d462794c14ee3da3a789e', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *91
                - *92
                - *93
                - *94
                - *95
                - *96
                - *97
                - *98
                - *99
                - *100
                - *101
                - *102
                - *103
                - *104
                - *105
                - *106
                - *107
                - *108
                - *109
                - *110
                - *111
                - *112
                - *113
                - *114
                - *115
                - *116
                - *117
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock dafa8ea3ce18466bbd5\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'dafa8ea3ce18466bbd51d47b6705b6b3', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *118
                - *119
                - *120
                - *121
                - *122
                - *123
                - *124
                - *125
                - *126
                - *127
                - *128
                - *129
                - *130
                - *131
                - *132
                - *133
                - *134
                - *135
                - *136
                - *137
                - *138
                - *139
                - *140
                - *141
                - *142
                - *143
                - *144
                events: *145
                trace: *146
                reached: 0
                exchanges: *147
                endings: *87
                logs: {}
                state:
                  clock: {start: 1798830872.8529987, length: 1.26967191696167}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *88
                  expired_keys: []
                  ports: *89
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *151
                  states:
                  - [[Absent], [{Expiring: 89999}]]
                  - [[{Expiring: 89596}], [{Expiring: 89592}]]
                  - &252 [[{Expiring: 89581}], [{Expiring: 89579}]]
                  - &298 [[{Expiring: 89575}], [{Expiring: 89574}]]
                  - &301 [[{Expiring: 89567}], [{Expiring: 89566}]]
                  - &253 [[{Expiring: 89562}], [{Expiring: 89561}]]
                  - &152 [[{Expiring: 89556}], [{Expiring: 89555}]]
                  - [[{Expiring: 89553}], [{Expiring: 89551}]]
                  - &289 [[{Expiring: 89547}], [{Expiring: 89546}]]
                  - &280 [[{Expiring: 89541}], [{Expiring: 89540}]]
                  - [[{Expiring: 89538}], [{Expiring: 89536}]]
                  - [[{Expiring: 89529}], [{Expiring: 89528}]]
                  - &371 [[{Expiring: 89526}], [{Expiring: 89524}]]
                  - &340 [[{Expiring: 89523}], [{Expiring: 89520}]]
                  - &259 [[{Expiring: 89517}], [{Expiring: 89516}]]
                  - [[{Expiring: 89512}], [{Expiring: 89509}]]
                  - [[{Expiring: 89508}], [{Expiring: 89504}]]
                  - &261 [[{Expiring: 89503}], [{Expiring: 89502}]]
                  - &283 [[{Expiring: 89499}], [{Expiring: 89496}]]
                  - &263 [[{Expiring: 89492}], [{Expiring: 89491}]]
                  - [[{Expiring: 89488}], [{Expiring: 89486}]]
                  - [[{Expiring: 89484}], [{Expiring: 89482}]]
                  - [[{Expiring: 89479}], [{Expiring: 89477}]]
                  - &191 [[{Expiring: 89474}], [{Expiring: 89473}]]
                  - [[{Expiring: 89472}], [{Expiring: 89469}]]
                  - [[{Expiring: 89467}], [{Expiring: 89464}]]
                  - [[{Expiring: 89461}], [{Expiring: 89457}]]
                  - [[{Expiring: 89452}], [Absent]]
                  - [[Absent], [{Expiring: 89996}]]
                  - [[{Expiring: 89593}], [{Expiring: 89588}]]
                  - &188 [[{Expiring: 89586}], [{Expiring: 89585}]]
                  - &255 [[{Expiring: 89580}], [{Expiring: 89578}]]
                  - [[{Expiring: 89573}], [{Expiring: 89568}]]
                  - [[{Expiring: 89565}], [{Expiring: 89562}]]
                  - *152
                  - [[{Expiring: 89553}], [{Expiring: 89549}]]
                  - &365 [[{Expiring: 89545}], [{Expiring: 89543}]]
                  - [[{Expiring: 89541}], [{Expiring: 89539}]]
                  - &189 [[{Expiring: 89537}], [{Expiring: 89536}]]
                  - &190 [[{Expiring: 89535}], [{Expiring: 89534}]]
                  - [[{Expiring: 89532}], [{Expiring: 89531}]]
                  - &258 [[{Expiring: 89530}], [{Expiring: 89529}]]
                  - &273 [[{Expiring: 89528}], [{Expiring: 89526}]]
                  - &158 [[{Expiring: 89525}], [{Expiring: 89523}]]
                  - &220 [[{Expiring: 89522}], [{Expiring: 89521}]]
                  - [[{Expiring: 89518}], [{Expiring: 89516}]]
                  - [[{Expiring: 89514}], [{Expiring: 89511}]]
                  - &260 [[{Expiring: 89510}], [{Expiring: 89509}]]
                  - &327 [[{Expiring: 89507}], [{Expiring: 89506}]]
                  - &292 [[{Expiring: 89502}], [{Expiring: 89501}]]
                  - &262 [[{Expiring: 89499}], [{Expiring: 89498}]]
                  - &284 [[{Expiring: 89491}], [{Expiring: 89490}]]
                  - [[{Expiring: 89488}], [{Expiring: 89487}]]
                  - [[{Expiring: 89483}], [{Expiring: 89481}]]
                  - [[{Expiring: 89478}], [{Expiring: 89474}]]
                  - [[{Expiring: 89470}], [Absent]]
            has_references: false
          - trial: {plan: *153, conditions: *151, is_replay: false}
            run:
              Ok:
                plan: *153
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 6ea471c719d145e99a5\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6ea471c719d145e99a5ec10661c41c06", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *91
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock cdad4885ee624f008aa\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'cdad4885ee624f008aa8f4b73df78b7d', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *92
                - *93
                - *94
                - *95
                - *96
                - *97
                - *98
                - *99
                - *100
                - *101
                - *102
                - *103
                - *104
                - *105
                - *106
                - *107
                - *108
                - *109
                - *110
                - *111
                - *112
                - *113
                - *114
                - *115
                - *116
                - *117
                events: *154
                trace: *155
                reached: 1
                exchanges: *156
                endings: *157
                logs: {}
                state:
                  clock: {start: 1798830874.1610417, length: 0.652437686920166}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *88
                  expired_keys: []
                  ports: *89
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *151
                  states:
                  - [[Absent], [{Expiring: 90000}]]
                  - [[{Expiring: 89557}], [{Expiring: 89555}]]
                  - [[{Expiring: 89542}], [{Expiring: 89539}]]
                  - &303 [[{Expiring: 89535}], [{Expiring: 89533}]]
                  - [[{Expiring: 89530}], [{Expiring: 89526}]]
                  - *158
                  - &335 [[{Expiring: 89521}], [{Expiring: 89518}]]
                  - &326 [[{Expiring: 89517}], [{Expiring: 89515}]]
                  - [[{Expiring: 89513}], [{Expiring: 89505}]]
                  - [[{Expiring: 89500}], [{Expiring: 89500}]]
                  - [[{Expiring: 89496}], [{Expiring: 89496}]]
                  - [[{Expiring: 89493}], [{Expiring: 89485}]]
                  - [[{Expiring: 89484}], [{Expiring: 89483}]]
                  - [[{Expiring: 89481}], [{Expiring: 89480}]]
                  - &287 [[{Expiring: 89478}], [{Expiring: 89477}]]
                  - &221 [[{Expiring: 89475}], [{Expiring: 89473}]]
                  - [[{Expiring: 89471}], [{Expiring: 89465}]]
                  - [[{Expiring: 89463}], [{Expiring: 89463}]]
                  - [[{Expiring: 89457}], [{Expiring: 89453}]]
                  - [[{Expiring: 89449}], [{Expiring: 89448}]]
                  - [[{Expiring: 89444}], [{Expiring: 89442}]]
                  - [[{Expiring: 89438}], [{Expiring: 89437}]]
                  - [[{Expiring: 89430}], [{Expiring: 89429}]]
                  - [[{Expiring: 89425}], [{Expiring: 89424}]]
                  - [[{Expiring: 89423}], [{Expiring: 89421}]]
                  - [[{Expiring: 89419}], [{Expiring: 89415}]]
                  - [[{Expiring: 89410}], [{Expiring: 89407}]]
                  - [[{Expiring: 89402}], [{Expiring: 89401}]]
                  - [[{Expiring: 89399}], [Absent]]
            has_references: false
          - trial: {plan: *153, conditions: &187 {keys: [[0, !bytes 'wallet:lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *153
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 2f1575d8520844e884d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "2f1575d8520844e884d052f99ade46a2", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *91
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 6e5e9565981547e9b44\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6e5e9565981547e9b4492ef82c031209", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *118
                - *119
                - *120
                - *121
                - *122
                - *123
                - *124
                - *125
                - *126
                - *127
                - *128
                - *129
                - *130
                - *131
                - *132
                - *133
                - *134
                - *135
                - *136
                - *137
                - *138
                - *139
                - *140
                - *141
                - *142
                - *143
                - *144
                - *92
                - *93
                - *94
                - *95
                - *96
                - *97
                - *98
                - *99
                - *100
                - *101
                - *102
                - *103
                - *104
                - *105
                - *106
                - *107
                - *108
                - *109
                - *110
                - *111
                - *112
                - *113
                - *114
                - *115
                - *116
                - &223 {slot: A, statement: *27, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events:
                - {Answered: 0}
                - {Paused: 1}
                - {LockExpired: A}
                - {Answered: 2}
                - {Answered: 3}
                - {Answered: 4}
                - {Answered: 5}
                - {Answered: 6}
                - {Answered: 7}
                - {Answered: 8}
                - {Answered: 9}
                - {Answered: 10}
                - {Answered: 11}
                - {Answered: 12}
                - {Answered: 13}
                - {Answered: 14}
                - {Answered: 15}
                - {Answered: 16}
                - {Answered: 17}
                - {Answered: 18}
                - {Answered: 19}
                - {Answered: 20}
                - {Answered: 21}
                - {Answered: 22}
                - {Answered: 23}
                - {Answered: 24}
                - {Answered: 25}
                - {Answered: 26}
                - {Answered: 27}
                - {Answered: 28}
                - {Answered: 29}
                - {Ended: B}
                - {Answered: 1}
                - {Answered: 30}
                - {Answered: 31}
                - {Answered: 32}
                - {Answered: 33}
                - {Answered: 34}
                - {Answered: 35}
                - {Answered: 36}
                - {Answered: 37}
                - {Answered: 38}
                - {Answered: 39}
                - {Answered: 40}
                - {Answered: 41}
                - {Answered: 42}
                - {Answered: 43}
                - {Answered: 44}
                - {Answered: 45}
                - {Answered: 46}
                - {Answered: 47}
                - {Answered: 48}
                - {Answered: 49}
                - {Answered: 50}
                - {Answered: 51}
                - {Answered: 52}
                - {Answered: 53}
                - {Answered: 54}
                - {Answered: 55}
                - {Ended: A}
                trace:
                - *148
                - *159
                - [&224 {id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&225 {id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&226 {id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [&227 {id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [&228 {id: *34, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [&229 {id: *35, position: 1, pauses_before: 1, is_uncontended: false}, 8]
                - [&230 {id: *36, position: 1, pauses_before: 1, is_uncontended: false}, 9]
                - [&231 {id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 10]
                - [&232 {id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 11]
                - [&233 {id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 12]
                - [&234 {id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 13]
                - [&235 {id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 14]
                - [&236 {id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 15]
                - [&237 {id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 16]
                - [&238 {id: *44, position: 1, pauses_before: 1, is_uncontended: false}, 17]
                - [&239 {id: *45, position: 1, pauses_before: 1, is_uncontended: false}, 18]
                - [&240 {id: *46, position: 1, pauses_before: 1, is_uncontended: false}, 19]
                - [&241 {id: *47, position: 1, pauses_before: 1, is_uncontended: false}, 20]
                - [&242 {id: *48, position: 1, pauses_before: 1, is_uncontended: false}, 21]
                - [&243 {id: *49, position: 1, pauses_before: 1, is_uncontended: false}, 22]
                - [&244 {id: *50, position: 1, pauses_before: 1, is_uncontended: false}, 23]
                - [&245 {id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 24]
                - [&246 {id: *52, position: 1, pauses_before: 1, is_uncontended: false}, 25]
                - [&247 {id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 26]
                - [&248 {id: *54, position: 1, pauses_before: 1, is_uncontended: false}, 27]
                - [&249 {id: *55, position: 1, pauses_before: 1, is_uncontended: false}, 28]
                - [&250 {id: *56, position: 1, pauses_before: 1, is_uncontended: false}, 29]
                - *160
                - [*161, 30]
                - [*162, 31]
                - [*163, 32]
                - [*164, 33]
                - [*165, 34]
                - [*166, 35]
                - [*167, 36]
                - [*168, 37]
                - [*169, 38]
                - [*170, 39]
                - [*171, 40]
                - [*172, 41]
                - [*173, 42]
                - [*174, 43]
                - [*175, 44]
                - &379 [*176, 45]
                - &368 [*177, 46]
                - &356 [*178, 47]
                - &349 [*179, 48]
                - &338 [*180, 49]
                - &318 [*181, 50]
                - &307 [*182, 51]
                - &297 [*183, 52]
                - &276 [*184, 53]
                - &265 [*185, 54]
                - &251 [*186, 55]
                reached: 1
                exchanges: *147
                endings: *87
                logs: {}
                state:
                  clock: {start: 1798830874.8583739, length: 1.2506322860717773}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *88
                  expired_keys: []
                  ports: *89
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *187
                  states:
                  - [[Absent], [{Expiring: 89999}]]
                  - [[Absent], [{Expiring: 89999}]]
                  - [[{Expiring: 89595}], [{Expiring: 89592}]]
                  - *188
                  - [[{Expiring: 89582}], [{Expiring: 89582}]]
                  - [[{Expiring: 89577}], [{Expiring: 89575}]]
                  - &343 [[{Expiring: 89571}], [{Expiring: 89570}]]
                  - &266 [[{Expiring: 89565}], [{Expiring: 89564}]]
                  - [[{Expiring: 89563}], [{Expiring: 89560}]]
                  - &267 [[{Expiring: 89559}], [{Expiring: 89558}]]
                  - [[{Expiring: 89552}], [{Expiring: 89547}]]
                  - &345 [[{Expiring: 89546}], [{Expiring: 89545}]]
                  - &272 [[{Expiring: 89543}], [{Expiring: 89540}]]
                  - &257 [[{Expiring: 89539}], [{Expiring: 89538}]]
                  - *189
                  - *190
                  - [[{Expiring: 89533}], [{Expiring: 89527}]]
                  - &254 [[{Expiring: 89525}], [{Expiring: 89524}]]
                  - [[{Expiring: 89516}], [{Expiring: 89513}]]
                  - &291 [[{Expiring: 89512}], [{Expiring: 89510}]]
                  - [[{Expiring: 89508}], [{Expiring: 89505}]]
                  - &347 [[{Expiring: 89503}], [{Expiring: 89501}]]
                  - [[{Expiring: 89499}], [{Expiring: 89497}]]
                  - &293 [[{Expiring: 89495}], [{Expiring: 89494}]]
                  - &285 [[{Expiring: 89487}], [{Expiring: 89486}]]
                  - [[{Expiring: 89485}], [{Expiring: 89483}]]
                  - &305 [[{Expiring: 89481}], [{Expiring: 89475}]]
                  - *191
                  - [[{Expiring: 89469}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
          - trial: {plan: &192 {order: [A, B], pauses: [*84, *30], swaps_workers: false}, conditions: *187, is_replay: false}
            run:
              Ok:
                plan: *192
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 29e87a38133a4e4e863\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "29e87a38133a4e4e8637b2d2fc9211c8", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *91
                - *92
                - *93
                - *94
                - *95
                - *96
                - *97
                - *98
                - *99
                - *100
                - *101
                - *102
                - *103
                - *104
                - *105
                - *106
                - *107
                - *108
                - *109
                - *110
                - *111
                - *112
                - *113
                - *114
                - *115
                - *116
                - *117
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 84d5810beb574989a8c\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "84d5810beb574989a8cc3f40f3a7eddb", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *118
                - *119
                - *120
                - *121
                - *122
                - *123
                - *124
                - *125
                - *126
                - *127
                - *128
                - *129
                - *130
                - *131
                - *132
                - *133
                - *134
                - *135
                - *136
                - *137
                - *138
                - *139
                - *140
                - *141
                - *142
                - *143
                - {slot: B, statement: *27, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events:
                - {Answered: 0}
                - {Answered: 1}
                - {Answered: 2}
                - {Answered: 3}
                - {Answered: 4}
                - {Answered: 5}
                - {Answered: 6}
                - {Answered: 7}
                - {Answered: 8}
                - {Answered: 9}
                - {Answered: 10}
                - {Answered: 11}
                - {Answered: 12}
                - {Answered: 13}
                - {Answered: 14}
                - {Answered: 15}
                - {Answered: 16}
                - {Answered: 17}
                - {Answered: 18}
                - {Answered: 19}
                - {Answered: 20}
                - {Answered: 21}
                - {Answered: 22}
                - {Answered: 23}
                - {Answered: 24}
                - {Answered: 25}
                - {Answered: 26}
                - {Paused: 27}
                - {LockExpired: A}
                - {Answered: 28}
                - {Paused: 29}
                - {Answered: 27}
                - {Ended: A}
                - {Answered: 29}
                - {Answered: 30}
                - {Answered: 31}
                - {Answered: 32}
                - {Answered: 33}
                - {Answered: 34}
                - {Answered: 35}
                - {Answered: 36}
                - {Answered: 37}
                - {Answered: 38}
                - {Answered: 39}
                - {Answered: 40}
                - {Answered: 41}
                - {Answered: 42}
                - {Answered: 43}
                - {Answered: 44}
                - {Answered: 45}
                - {Answered: 46}
                - {Answered: 47}
                - {Answered: 48}
                - {Answered: 49}
                - {Answered: 50}
                - {Answered: 51}
                - {Answered: 52}
                - {Answered: 53}
                - {Answered: 54}
                - {Answered: 55}
                - {Ended: B}
                trace:
                - *148
                - *193
                - *194
                - *195
                - *196
                - *197
                - *198
                - *199
                - *200
                - *201
                - *202
                - *203
                - *204
                - *205
                - *206
                - *207
                - *208
                - *209
                - *210
                - *211
                - *212
                - *213
                - *214
                - *215
                - *216
                - *217
                - *218
                - [*219, 28]
                - [{id: *84, position: 0, pauses_before: 2, is_uncontended: false}, 27]
                - [{id: *30, position: 1, pauses_before: 2, is_uncontended: true}, 29]
                - [{id: *31, position: 1, pauses_before: 2, is_uncontended: true}, 30]
                - [{id: *32, position: 1, pauses_before: 2, is_uncontended: true}, 31]
                - [{id: *33, position: 1, pauses_before: 2, is_uncontended: true}, 32]
                - [{id: *34, position: 1, pauses_before: 2, is_uncontended: true}, 33]
                - [{id: *35, position: 1, pauses_before: 2, is_uncontended: true}, 34]
                - [{id: *36, position: 1, pauses_before: 2, is_uncontended: true}, 35]
                - [{id: *37, position: 1, pauses_before: 2, is_uncontended: true}, 36]
                - [{id: *38, position: 1, pauses_before: 2, is_uncontended: true}, 37]
                - [{id: *39, position: 1, pauses_before: 2, is_uncontended: true}, 38]
                - [{id: *40, position: 1, pauses_before: 2, is_uncontended: true}, 39]
                - [{id: *41, position: 1, pauses_before: 2, is_uncontended: true}, 40]
                - [{id: *42, position: 1, pauses_before: 2, is_uncontended: true}, 41]
                - [{id: *43, position: 1, pauses_before: 2, is_uncontended: true}, 42]
                - [{id: *44, position: 1, pauses_before: 2, is_uncontended: true}, 43]
                - [{id: *45, position: 1, pauses_before: 2, is_uncontended: true}, 44]
                - [{id: *46, position: 1, pauses_before: 2, is_uncontended: true}, 45]
                - [{id: *47, position: 1, pauses_before: 2, is_uncontended: true}, 46]
                - [{id: *48, position: 1, pauses_before: 2, is_uncontended: true}, 47]
                - [{id: *49, position: 1, pauses_before: 2, is_uncontended: true}, 48]
                - [{id: *50, position: 1, pauses_before: 2, is_uncontended: true}, 49]
                - [{id: *51, position: 1, pauses_before: 2, is_uncontended: true}, 50]
                - [{id: *52, position: 1, pauses_before: 2, is_uncontended: true}, 51]
                - [{id: *53, position: 1, pauses_before: 2, is_uncontended: true}, 52]
                - [{id: *54, position: 1, pauses_before: 2, is_uncontended: true}, 53]
                - [{id: *55, position: 1, pauses_before: 2, is_uncontended: true}, 54]
                - [{id: *56, position: 1, pauses_before: 2, is_uncontended: true}, 55]
                reached: 2
                exchanges: *147
                endings: *87
                logs: {}
                state:
                  clock: {start: 1798830876.1572068, length: 1.3806512355804443}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *88
                  expired_keys: []
                  ports: *89
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *187
                  states:
                  - [[Absent], [{Expiring: 89994}]]
                  - [[{Expiring: 89583}], [{Expiring: 89577}]]
                  - &372 [[{Expiring: 89576}], [{Expiring: 89573}]]
                  - [[{Expiring: 89566}], [{Expiring: 89556}]]
                  - [[{Expiring: 89554}], [{Expiring: 89554}]]
                  - &359 [[{Expiring: 89553}], [{Expiring: 89552}]]
                  - [[{Expiring: 89551}], [{Expiring: 89550}]]
                  - [[{Expiring: 89545}], [{Expiring: 89545}]]
                  - [[{Expiring: 89539}], [{Expiring: 89531}]]
                  - *220
                  - [[{Expiring: 89513}], [{Expiring: 89513}]]
                  - [[{Expiring: 89511}], [{Expiring: 89507}]]
                  - &336 [[{Expiring: 89506}], [{Expiring: 89505}]]
                  - [[{Expiring: 89502}], [{Expiring: 89498}]]
                  - [[{Expiring: 89491}], [{Expiring: 89487}]]
                  - &286 [[{Expiring: 89483}], [{Expiring: 89482}]]
                  - [[{Expiring: 89479}], [{Expiring: 89478}]]
                  - *221
                  - [[{Expiring: 89472}], [{Expiring: 89471}]]
                  - [[{Expiring: 89467}], [{Expiring: 89459}]]
                  - [[{Expiring: 89458}], [{Expiring: 89456}]]
                  - [[{Expiring: 89454}], [{Expiring: 89450}]]
                  - &295 [[{Expiring: 89447}], [{Expiring: 89446}]]
                  - [[{Expiring: 89445}], [{Expiring: 89443}]]
                  - [[{Expiring: 89442}], [{Expiring: 89436}]]
                  - [[{Expiring: 89433}], [{Expiring: 89432}]]
                  - [[{Expiring: 89431}], [{Expiring: 89429}]]
                  - [[Absent], [{Expiring: 89998}]]
                  - [[{Expiring: 89594}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
          - trial: {plan: &222 {order: [A, B], pauses: [*83], swaps_workers: false}, conditions: *187, is_replay: false}
            run:
              Ok:
                plan: *222
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock ba9dae1119ea42d6811\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ba9dae1119ea42d68116ae61ca82d276', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *91
                - *92
                - *93
                - *94
                - *95
                - *96
                - *97
                - *98
                - *99
                - *100
                - *101
                - *102
                - *103
                - *104
                - *105
                - *106
                - *107
                - *108
                - *109
                - *110
                - *111
                - *112
                - *113
                - *114
                - *115
                - *116
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 85a4dfe245f940e7a45\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "85a4dfe245f940e7a454df12601377d2", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *118
                - *119
                - *120
                - *121
                - *122
                - *123
                - *124
                - *125
                - *126
                - *127
                - *128
                - *129
                - *130
                - *131
                - *132
                - *133
                - *134
                - *135
                - *136
                - *137
                - *138
                - *139
                - *140
                - *141
                - *142
                - *143
                - *144
                - *223
                events:
                - {Answered: 0}
                - {Answered: 1}
                - {Answered: 2}
                - {Answered: 3}
                - {Answered: 4}
                - {Answered: 5}
                - {Answered: 6}
                - {Answered: 7}
                - {Answered: 8}
                - {Answered: 9}
                - {Answered: 10}
                - {Answered: 11}
                - {Answered: 12}
                - {Answered: 13}
                - {Answered: 14}
                - {Answered: 15}
                - {Answered: 16}
                - {Answered: 17}
                - {Answered: 18}
                - {Answered: 19}
                - {Answered: 20}
                - {Answered: 21}
                - {Answered: 22}
                - {Answered: 23}
                - {Answered: 24}
                - {Answered: 25}
                - {Paused: 26}
                - {LockExpired: A}
                - {Answered: 27}
                - {Answered: 28}
                - {Answered: 29}
                - {Answered: 30}
                - {Answered: 31}
                - {Answered: 32}
                - {Answered: 33}
                - {Answered: 34}
                - {Answered: 35}
                - {Answered: 36}
                - {Answered: 37}
                - {Answered: 38}
                - {Answered: 39}
                - {Answered: 40}
                - {Answered: 41}
                - {Answered: 42}
                - {Answered: 43}
                - {Answered: 44}
                - {Answered: 45}
                - {Answered: 46}
                - {Answered: 47}
                - {Answered: 48}
                - {Answered: 49}
                - {Answered: 50}
                - {Answered: 51}
                - {Answered: 52}
                - {Answered: 53}
                - {Answered: 54}
                - {Ended: B}
                - {Answered: 26}
                - {Answered: 55}
                - {Ended: A}
                trace:
                - *148
                - *193
                - *194
                - *195
                - *196
                - *197
                - *198
                - *199
                - *200
                - *201
                - *202
                - *203
                - *204
                - *205
                - *206
                - *207
                - *208
                - *209
                - *210
                - *211
                - *212
                - *213
                - *214
                - *215
                - *216
                - *217
                - [*219, 27]
                - [*224, 28]
                - [*225, 29]
                - [*226, 30]
                - [*227, 31]
                - [*228, 32]
                - [*229, 33]
                - [*230, 34]
                - [*231, 35]
                - [*232, 36]
                - [*233, 37]
                - [*234, 38]
                - [*235, 39]
                - [*236, 40]
                - [*237, 41]
                - [*238, 42]
                - [*239, 43]
                - [*240, 44]
                - [*241, 45]
                - [*242, 46]
                - [*243, 47]
                - [*244, 48]
                - [*245, 49]
                - [*246, 50]
                - [*247, 51]
                - [*248, 52]
                - [*249, 53]
                - [*250, 54]
                - [*185, 26]
                - *251
                reached: 1
                exchanges: *147
                endings: *87
                logs: {}
                state:
                  clock: {start: 1798830877.6091998, length: 1.2365567684173584}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *88
                  expired_keys: []
                  ports: *89
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *187
                  states:
                  - [[Absent], [{Expiring: 90000}]]
                  - &268 [[{Expiring: 89593}], [{Expiring: 89592}]]
                  - &350 [[{Expiring: 89588}], [{Expiring: 89585}]]
                  - *252
                  - &256 [[{Expiring: 89574}], [{Expiring: 89573}]]
                  - [[{Expiring: 89570}], [{Expiring: 89567}]]
                  - *253
                  - &332 [[{Expiring: 89557}], [{Expiring: 89552}]]
                  - [[{Expiring: 89551}], [{Expiring: 89547}]]
                  - [[{Expiring: 89545}], [{Expiring: 89540}]]
                  - [[{Expiring: 89538}], [{Expiring: 89534}]]
                  - *254
                  - [[{Expiring: 89519}], [{Expiring: 89513}]]
                  - [[{Expiring: 89509}], [{Expiring: 89505}]]
                  - [[{Expiring: 89498}], [{Expiring: 89494}]]
                  - &294 [[{Expiring: 89489}], [{Expiring: 89488}]]
                  - [[{Expiring: 89484}], [{Expiring: 89481}]]
                  - [[{Expiring: 89477}], [{Expiring: 89475}]]
                  - [[{Expiring: 89471}], [{Expiring: 89469}]]
                  - &288 [[{Expiring: 89464}], [{Expiring: 89461}]]
                  - &274 [[{Expiring: 89457}], [{Expiring: 89455}]]
                  - [[{Expiring: 89451}], [{Expiring: 89448}]]
                  - [[{Expiring: 89444}], [{Expiring: 89440}]]
                  - [[{Expiring: 89438}], [{Expiring: 89432}]]
                  - [[{Expiring: 89430}], [{Expiring: 89430}]]
                  - [[{Expiring: 89424}], [{Expiring: 89423}]]
                  - [[Absent], [{Expiring: 89999}]]
                  - &361 [[{Expiring: 89594}], [{Expiring: 89592}]]
                  - &380 [[{Expiring: 89587}], [{Expiring: 89585}]]
                  - *255
                  - *256
                  - &324 [[{Expiring: 89568}], [{Expiring: 89566}]]
                  - [[{Expiring: 89559}], [{Expiring: 89543}]]
                  - *257
                  - *190
                  - [[{Expiring: 89532}], [{Expiring: 89532}]]
                  - *258
                  - &281 [[{Expiring: 89528}], [{Expiring: 89527}]]
                  - [[{Expiring: 89526}], [{Expiring: 89525}]]
                  - &315 [[{Expiring: 89523}], [{Expiring: 89523}]]
                  - &290 [[{Expiring: 89521}], [{Expiring: 89520}]]
                  - [[{Expiring: 89519}], [{Expiring: 89518}]]
                  - *259
                  - &282 [[{Expiring: 89515}], [{Expiring: 89514}]]
                  - &316 [[{Expiring: 89513}], [{Expiring: 89512}]]
                  - *260
                  - [[{Expiring: 89507}], [{Expiring: 89505}]]
                  - *261
                  - [[{Expiring: 89501}], [{Expiring: 89500}]]
                  - *262
                  - &328 [[{Expiring: 89497}], [{Expiring: 89496}]]
                  - [[{Expiring: 89494}], [{Expiring: 89494}]]
                  - *263
                  - [[{Expiring: 89490}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
          - trial: {plan: &264 {order: [A, B], pauses: [*82], swaps_workers: false}, conditions: *187, is_replay: false}
            run:
              Ok:
                plan: *264
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock d4b2b9706ae8462582d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd4b2b9706ae8462582d307a58395d862', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *91
                - *92
                - *93
                - *94
                - *95
                - *96
                - *97
                - *98
                - *99
                - *100
                - *101
                - *102
                - *103
                - *104
                - *105
                - *106
                - *107
                - *108
                - *109
                - *110
                - *111
                - *112
                - *113
                - *114
                - *115
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock e3cc179266774c1d8db\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e3cc179266774c1d8db6cf5b7ea8f68b', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *118
                - *119
                - *120
                - *121
                - *122
                - *123
                - *124
                - *125
                - *126
                - *127
                - *128
                - *129
                - *130
                - *131
                - *132
                - *133
                - *134
                - *135
                - *136
                - *137
                - *138
                - *139
                - *140
                - *141
                - *142
                - *143
                - *144
                - *116
                - *223
                events:
                - {Answered: 0}
                - {Answered: 1}
                - {Answered: 2}
                - {Answered: 3}
                - {Answered: 4}
                - {Answered: 5}
                - {Answered: 6}
                - {Answered: 7}
                - {Answered: 8}
                - {Answered: 9}
                - {Answered: 10}
                - {Answered: 11}
                - {Answered: 12}
                - {Answered: 13}
                - {Answered: 14}
                - {Answered: 15}
                - {Answered: 16}
                - {Answered: 17}
                - {Answered: 18}
                - {Answered: 19}
                - {Answered: 20}
                - {Answered: 21}
                - {Answered: 22}
                - {Answered: 23}
                - {Answered: 24}
                - {Paused: 25}
                - {LockExpired: A}
                - {Answered: 26}
                - {Answered: 27}
                - {Answered: 28}
                - {Answered: 29}
                - {Answered: 30}
                - {Answered: 31}
                - {Answered: 32}
                - {Answered: 33}
                - {Answered: 34}
                - {Answered: 35}
                - {Answered: 36}
                - {Answered: 37}
                - {Answered: 38}
                - {Answered: 39}
                - {Answered: 40}
                - {Answered: 41}
                - {Answered: 42}
                - {Answered: 43}
                - {Answered: 44}
                - {Answered: 45}
                - {Answered: 46}
                - {Answered: 47}
                - {Answered: 48}
                - {Answered: 49}
                - {Answered: 50}
                - {Answered: 51}
                - {Answered: 52}
                - {Answered: 53}
                - {Ended: B}
                - {Answered: 25}
                - {Answered: 54}
                - {Answered: 55}
                - {Ended: A}
                trace:
                - *148
                - *193
                - *194
                - *195
                - *196
                - *197
                - *198
                - *199
                - *200
                - *201
                - *202
                - *203
                - *204
                - *205
                - *206
                - *207
                - *208
                - *209
                - *210
                - *211
                - *212
                - *213
                - *214
                - *215
                - *216
                - [*219, 26]
                - [*224, 27]
                - [*225, 28]
                - [*226, 29]
                - [*227, 30]
                - [*228, 31]
                - [*229, 32]
                - [*230, 33]
                - [*231, 34]
                - [*232, 35]
                - [*233, 36]
                - [*234, 37]
                - [*235, 38]
                - [*236, 39]
                - [*237, 40]
                - [*238, 41]
                - [*239, 42]
                - [*240, 43]
                - [*241, 44]
                - [*242, 45]
                - [*243, 46]
                - [*244, 47]
                - [*245, 48]
                - [*246, 49]
                - [*247, 50]
                - [*248, 51]
                - [*249, 52]
                - [*250, 53]
                - [*184, 25]
                - *265
                - *251
                reached: 1
                exchanges: *147
                endings: *87
                logs: {}
                state:
                  clock: {start: 1798830878.909249, length: 1.1502909660339355}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *88
                  expired_keys: []
                  ports: *89
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *187
                  states:
                  - [[Absent], [{Expiring: 90000}]]
                  - &319 [[{Expiring: 89597}], [{Expiring: 89596}]]
                  - [[{Expiring: 89594}], [{Expiring: 89594}]]
                  - [[{Expiring: 89592}], [{Expiring: 89592}]]
                  - &300 [[{Expiring: 89590}], [{Expiring: 89589}]]
                  - &277 [[{Expiring: 89588}], [{Expiring: 89587}]]
                  - [[{Expiring: 89586}], [{Expiring: 89584}]]
                  - &330 [[{Expiring: 89582}], [{Expiring: 89581}]]
                  - &381 [[{Expiring: 89580}], [{Expiring: 89579}]]
                  - &278 [[{Expiring: 89578}], [{Expiring: 89577}]]
                  - &269 [[{Expiring: 89576}], [{Expiring: 89575}]]
                  - *256
                  - &311 [[{Expiring: 89572}], [{Expiring: 89571}]]
                  - &308 [[{Expiring: 89570}], [{Expiring: 89570}]]
                  - &387 [[{Expiring: 89568}], [{Expiring: 89568}]]
                  - &352 [[{Expiring: 89566}], [{Expiring: 89566}]]
                  - *266
                  - &302 [[{Expiring: 89563}], [{Expiring: 89562}]]
                  - &270 [[{Expiring: 89561}], [{Expiring: 89560}]]
                  - *267
                  - &271 [[{Expiring: 89557}], [{Expiring: 89556}]]
                  - [[{Expiring: 89555}], [{Expiring: 89555}]]
                  - &353 [[{Expiring: 89554}], [{Expiring: 89553}]]
                  - &279 [[{Expiring: 89552}], [{Expiring: 89551}]]
                  - &314 [[{Expiring: 89550}], [{Expiring: 89549}]]
                  - [[Absent], [{Expiring: 89999}]]
                  - *268
                  - [[{Expiring: 89588}], [{Expiring: 89584}]]
                  - [[{Expiring: 89583}], [{Expiring: 89580}]]
                  - *269
                  - [[{Expiring: 89572}], [{Expiring: 89569}]]
                  - &358 [[{Expiring: 89567}], [{Expiring: 89565}]]
                  - *270
                  - *271
                  - [[{Expiring: 89550}], [{Expiring: 89546}]]
                  - *272
                  - [[{Expiring: 89537}], [{Expiring: 89534}]]
                  - *273
                  - &377 [[{Expiring: 89520}], [{Expiring: 89519}]]
                  - [[{Expiring: 89513}], [{Expiring: 89511}]]
                  - [[{Expiring: 89509}], [{Expiring: 89507}]]
                  - [[{Expiring: 89505}], [{Expiring: 89503}]]
                  - &341 [[{Expiring: 89497}], [{Expiring: 89495}]]
                  - [[{Expiring: 89492}], [{Expiring: 89490}]]
                  - &304 [[{Expiring: 89487}], [{Expiring: 89484}]]
                  - [[{Expiring: 89482}], [{Expiring: 89477}]]
                  - [[{Expiring: 89473}], [{Expiring: 89472}]]
                  - [[{Expiring: 89466}], [{Expiring: 89465}]]
                  - *274
                  - [[{Expiring: 89451}], [{Expiring: 89449}]]
                  - [[{Expiring: 89444}], [{Expiring: 89441}]]
                  - [[{Expiring: 89438}], [{Expiring: 89436}]]
                  - [[{Expiring: 89433}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
          - trial: {plan: &275 {order: [A, B], pauses: [*81], swaps_workers: false}, conditions: *187, is_replay: false}
            run:
              Ok:
                plan: *275
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 64e1427c28014468812\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "64e1427c2801446881264136e2c66ee3", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *91
                - *92
                - *93
                - *94
                - *95
                - *96
                - *97
                - *98
                - *99
                - *100
                - *101
                - *102
                - *103
                - *104
                - *105
                - *106
                - *107
                - *108
                - *109
                - *110
                - *111
                - *112
                - *113
                - *114
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock fcb71c8bb7394e22b93\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'fcb71c8bb7394e22b93807feedc795a1', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *118
                - *119
                - *120
                - *121
                - *122
                - *123
                - *124
                - *125
                - *126
                - *127
                - *128
                - *129
                - *130
                - *131
                - *132
                - *133
                - *134
                - *135
                - *136
                - *137
                - *138
                - *139
                - *140
                - *141
                - *142
                - *143
                - *144
                - *115
                - *116
                - *223
                events:
                - {Answered: 0}
                - {Answered: 1}
                - {Answered: 2}
                - {Answered: 3}
                - {Answered: 4}
                - {Answered: 5}
                - {Answered: 6}
                - {Answered: 7}
                - {Answered: 8}
                - {Answered: 9}
                - {Answered: 10}
                - {Answered: 11}
                - {Answered: 12}
                - {Answered: 13}
                - {Answered: 14}
                - {Answered: 15}
                - {Answered: 16}
                - {Answered: 17}
                - {Answered: 18}
                - {Answered: 19}
                - {Answered: 20}
                - {Answered: 21}
                - {Answered: 22}
                - {Answered: 23}
                - {Paused: 24}
                - {LockExpired: A}
                - {Answered: 25}
                - {Answered: 26}
                - {Answered: 27}
                - {Answered: 28}
                - {Answered: 29}
                - {Answered: 30}
                - {Answered: 31}
                - {Answered: 32}
                - {Answered: 33}
                - {Answered: 34}
                - {Answered: 35}
                - {Answered: 36}
                - {Answered: 37}
                - {Answered: 38}
                - {Answered: 39}
                - {Answered: 40}
                - {Answered: 41}
                - {Answered: 42}
                - {Answered: 43}
                - {Answered: 44}
                - {Answered: 45}
                - {Answered: 46}
                - {Answered: 47}
                - {Answered: 48}
                - {Answered: 49}
                - {Answered: 50}
                - {Answered: 51}
                - {Answered: 52}
                - {Ended: B}
                - {Answered: 24}
                - {Answered: 53}
                - {Answered: 54}
                - {Answered: 55}
                - {Ended: A}
                trace:
                - *148
                - *193
                - *194
                - *195
                - *196
                - *197
                - *198
                - *199
                - *200
                - *201
                - *202
                - *203
                - *204
                - *205
                - *206
                - *207
                - *208
                - *209
                - *210
                - *211
                - *212
                - *213
                - *214
                - *215
                - [*219, 25]
                - [*224, 26]
                - [*225, 27]
                - [*226, 28]
                - [*227, 29]
                - [*228, 30]
                - [*229, 31]
                - [*230, 32]
                - [*231, 33]
                - [*232, 34]
                - [*233, 35]
                - [*234, 36]
                - [*235, 37]
                - [*236, 38]
                - [*237, 39]
                - [*238, 40]
                - [*239, 41]
                - [*240, 42]
                - [*241, 43]
                - [*242, 44]
                - [*243, 45]
                - [*244, 46]
                - [*245, 47]
                - [*246, 48]
                - [*247, 49]
                - [*248, 50]
                - [*249, 51]
                - [*250, 52]
                - [*183, 24]
                - *276
                - *265
                - *251
                reached: 1
                exchanges: *147
                endings: *87
                logs: {}
                state:
                  clock: {start: 1798830880.164928, length: 1.2834298610687256}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *88
                  expired_keys: []
                  ports: *89
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *187
                  states:
                  - [[Absent], [{Expiring: 89999}]]
                  - *277
                  - [[{Expiring: 89586}], [{Expiring: 89579}]]
                  - *278
                  - &363 [[{Expiring: 89575}], [{Expiring: 89573}]]
                  - &299 [[{Expiring: 89568}], [{Expiring: 89567}]]
                  - [[{Expiring: 89565}], [{Expiring: 89559}]]
                  - &344 [[{Expiring: 89557}], [{Expiring: 89557}]]
                  - *279
                  - &339 [[{Expiring: 89544}], [{Expiring: 89543}]]
                  - *280
                  - &333 [[{Expiring: 89536}], [{Expiring: 89535}]]
                  - *281
                  - [[{Expiring: 89525}], [{Expiring: 89521}]]
                  - *282
                  - [[{Expiring: 89513}], [{Expiring: 89507}]]
                  - [[{Expiring: 89506}], [{Expiring: 89504}]]
                  - *283
                  - *284
                  - *285
                  - *286
                  - *287
                  - [[{Expiring: 89473}], [{Expiring: 89467}]]
                  - *288
                  - [[Absent], [{Expiring: 89994}]]
                  - [[{Expiring: 89587}], [{Expiring: 89583}]]
                  - *269
                  - [[{Expiring: 89569}], [{Expiring: 89565}]]
                  - [[{Expiring: 89562}], [{Expiring: 89557}]]
                  - [[{Expiring: 89555}], [{Expiring: 89549}]]
                  - *289
                  - [[{Expiring: 89541}], [{Expiring: 89536}]]
                  - [[{Expiring: 89534}], [{Expiring: 89531}]]
                  - [[{Expiring: 89527}], [{Expiring: 89526}]]
                  - *290
                  - [[{Expiring: 89518}], [{Expiring: 89517}]]
                  - *291
                  - [[{Expiring: 89505}], [{Expiring: 89504}]]
                  - *292
                  - [[{Expiring: 89500}], [{Expiring: 89496}]]
                  - *293
                  - *294
                  - [[{Expiring: 89486}], [{Expiring: 89485}]]
                  - *287
                  - [[{Expiring: 89475}], [{Expiring: 89474}]]
                  - [[{Expiring: 89469}], [{Expiring: 89468}]]
                  - [[{Expiring: 89466}], [{Expiring: 89466}]]
                  - [[{Expiring: 89464}], [{Expiring: 89460}]]
                  - [[{Expiring: 89456}], [{Expiring: 89455}]]
                  - [[{Expiring: 89453}], [{Expiring: 89449}]]
                  - *295
                  - [[{Expiring: 89444}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
          - trial: {plan: &296 {order: [A, B], pauses: [*80], swaps_workers: false}, conditions: *187, is_replay: false}
            run:
              Ok:
                plan: *296
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock ad421fbf59634430a25\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ad421fbf59634430a258fe2c57a59f61', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *91
                - *92
                - *93
                - *94
                - *95
                - *96
                - *97
                - *98
                - *99
                - *100
                - *101
                - *102
                - *103
                - *104
                - *105
                - *106
                - *107
                - *108
                - *109
                - *110
                - *111
                - *112
                - *113
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock c2deb93d47e344d89a5\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c2deb93d47e344d89a54a18d3f97926d', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *118
                - *119
                - *120
                - *121
                - *122
                - *123
                - *124
                - *125
                - *126
                - *127
                - *128
                - *129
                - *130
                - *131
                - *132
                - *133
                - *134
                - *135
                - *136
                - *137
                - *138
                - *139
                - *140
                - *141
                - *142
                - *143
                - *144
                - *114
                - *115
                - *116
                - *223
                events:
                - {Answered: 0}
                - {Answered: 1}
                - {Answered: 2}
                - {Answered: 3}
                - {Answered: 4}
                - {Answered: 5}
                - {Answered: 6}
                - {Answered: 7}
                - {Answered: 8}
                - {Answered: 9}
                - {Answered: 10}
                - {Answered: 11}
                - {Answered: 12}
                - {Answered: 13}
                - {Answered: 14}
                - {Answered: 15}
                - {Answered: 16}
                - {Answered: 17}
                - {Answered: 18}
                - {Answered: 19}
                - {Answered: 20}
                - {Answered: 21}
                - {Answered: 22}
                - {Paused: 23}
                - {LockExpired: A}
                - {Answered: 24}
                - {Answered: 25}
                - {Answered: 26}
                - {Answered: 27}
                - {Answered: 28}
                - {Answered: 29}
                - {Answered: 30}
                - {Answered: 31}
                - {Answered: 32}
                - {Answered: 33}
                - {Answered: 34}
                - {Answered: 35}
                - {Answered: 36}
                - {Answered: 37}
                - {Answered: 38}
                - {Answered: 39}
                - {Answered: 40}
                - {Answered: 41}
                - {Answered: 42}
                - {Answered: 43}
                - {Answered: 44}
                - {Answered: 45}
                - {Answered: 46}
                - {Answered: 47}
                - {Answered: 48}
                - {Answered: 49}
                - {Answered: 50}
                - {Answered: 51}
                - {Ended: B}
                - {Answered: 23}
                - {Answered: 52}
                - {Answered: 53}
                - {Answered: 54}
                - {Answered: 55}
                - {Ended: A}
                trace:
                - *148
                - *193
                - *194
                - *195
                - *196
                - *197
                - *198
                - *199
                - *200
                - *201
                - *202
                - *203
                - *204
                - *205
                - *206
                - *207
                - *208
                - *209
                - *210
                - *211
                - *212
                - *213
                - *214
                - [*219, 24]
                - [*224, 25]
                - [*225, 26]
                - [*226, 27]
                - [*227, 28]
                - [*228, 29]
                - [*229, 30]
                - [*230, 31]
                - [*231, 32]
                - [*232, 33]
                - [*233, 34]
                - [*234, 35]
                - [*235, 36]
                - [*236, 37]
                - [*237, 38]
                - [*238, 39]
                - [*239, 40]
                - [*240, 41]
                - [*241, 42]
                - [*242, 43]
                - [*243, 44]
                - [*244, 45]
                - [*245, 46]
                - [*246, 47]
                - [*247, 48]
                - [*248, 49]
                - [*249, 50]
                - [*250, 51]
                - [*182, 23]
                - *297
                - *276
                - *265
                - *251
                reached: 1
                exchanges: *147
                endings: *87
                logs: {}
                state:
                  clock: {start: 1798830881.537869, length: 1.2479431629180908}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *88
                  expired_keys: []
                  ports: *89
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *187
                  states:
                  - [[Absent], [{Expiring: 90000}]]
                  - [[{Expiring: 89597}], [{Expiring: 89593}]]
                  - &321 [[{Expiring: 89592}], [{Expiring: 89591}]]
                  - [[{Expiring: 89589}], [{Expiring: 89585}]]
                  - &310 [[{Expiring: 89583}], [{Expiring: 89582}]]
                  - [[{Expiring: 89581}], [{Expiring: 89580}]]
                  - &331 [[{Expiring: 89577}], [{Expiring: 89576}]]
                  - *298
                  - *299
                  - &382 [[{Expiring: 89566}], [{Expiring: 89565}]]
                  - &312 [[{Expiring: 89564}], [{Expiring: 89563}]]
                  - [[{Expiring: 89561}], [{Expiring: 89557}]]
                  - &313 [[{Expiring: 89555}], [{Expiring: 89554}]]
                  - [[{Expiring: 89547}], [{Expiring: 89542}]]
                  - [[{Expiring: 89540}], [{Expiring: 89540}]]
                  - &325 [[{Expiring: 89538}], [{Expiring: 89537}]]
                  - [[{Expiring: 89534}], [{Expiring: 89533}]]
                  - *281
                  - [[{Expiring: 89524}], [{Expiring: 89523}]]
                  - *259
                  - [[{Expiring: 89514}], [{Expiring: 89514}]]
                  - [[{Expiring: 89508}], [{Expiring: 89507}]]
                  - [[{Expiring: 89504}], [{Expiring: 89501}]]
                  - [[Absent], [{Expiring: 90000}]]
                  - *268
                  - *300
                  - &329 [[{Expiring: 89585}], [{Expiring: 89584}]]
                  - [[{Expiring: 89580}], [{Expiring: 89576}]]
                  - &351 [[{Expiring: 89573}], [{Expiring: 89572}]]
                  - *301
                  - *302
                  - *271
                  - &364 [[{Expiring: 89551}], [{Expiring: 89549}]]
                  - [[{Expiring: 89544}], [{Expiring: 89541}]]
                  - *303
                  - &309 [[{Expiring: 89529}], [{Expiring: 89524}]]
                  - [[{Expiring: 89518}], [{Expiring: 89512}]]
                  - [[{Expiring: 89510}], [{Expiring: 89503}]]
                  - [[{Expiring: 89496}], [{Expiring: 89489}]]
                  - *304
                  - *305
                  - [[{Expiring: 89468}], [{Expiring: 89465}]]
                  - [[{Expiring: 89462}], [{Expiring: 89457}]]
                  - [[{Expiring: 89455}], [{Expiring: 89454}]]
                  - [[{Expiring: 89452}], [{Expiring: 89451}]]
                  - [[{Expiring: 89448}], [{Expiring: 89447}]]
                  - [[{Expiring: 89445}], [{Expiring: 89444}]]
                  - [[{Expiring: 89440}], [{Expiring: 89439}]]
                  - [[{Expiring: 89437}], [{Expiring: 89436}]]
                  - [[{Expiring: 89434}], [{Expiring: 89433}]]
                  - [[{Expiring: 89431}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
          - trial: {plan: &306 {order: [A, B], pauses: [*79], swaps_workers: false}, conditions: *187, is_replay: false}
            run:
              Ok:
                plan: *306
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 97af3b99b2da4a4e9fe\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "97af3b99b2da4a4e9fe67e7264f8f636", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *91
                - *92
                - *93
                - *94
                - *95
                - *96
                - *97
                - *98
                - *99
                - *100
                - *101
                - *102
                - *103
                - *104
                - *105
                - *106
                - *107
                - *108
                - *109
                - *110
                - *111
                - *112
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock a901dccf83464048be4\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a901dccf83464048be4dc8b42a3f295f', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *118
                - *119
                - *120
                - *121
                - *122
                - *123
                - *124
                - *125
                - *126
                - *127
                - *128
                - *129
                - *130
                - *131
                - *132
                - *133
                - *134
                - *135
                - *136
                - *137
                - *138
                - *139
                - *140
                - *141
                - *142
                - *143
                - *144
                - *113
                - *114
                - *115
                - *116
                - *223
                events:
                - {Answered: 0}
                - {Answered: 1}
                - {Answered: 2}
                - {Answered: 3}
                - {Answered: 4}
                - {Answered: 5}
                - {Answered: 6}
                - {Answered: 7}
                - {Answered: 8}
                - {Answered: 9}
                - {Answered: 10}
                - {Answered: 11}
                - {Answered: 12}
                - {Answered: 13}
                - {Answered: 14}
                - {Answered: 15}
                - {Answered: 16}
                - {Answered: 17}
                - {Answered: 18}
                - {Answered: 19}
                - {Answered: 20}
                - {Answered: 21}
                - {Paused: 22}
                - {LockExpired: A}
                - {Answered: 23}
                - {Answered: 24}
                - {Answered: 25}
                - {Answered: 26}
                - {Answered: 27}
                - {Answered: 28}
                - {Answered: 29}
                - {Answered: 30}
                - {Answered: 31}
                - {Answered: 32}
                - {Answered: 33}
                - {Answered: 34}
                - {Answered: 35}
                - {Answered: 36}
                - {Answered: 37}
                - {Answered: 38}
                - {Answered: 39}
                - {Answered: 40}
                - {Answered: 41}
                - {Answered: 42}
                - {Answered: 43}
                - {Answered: 44}
                - {Answered: 45}
                - {Answered: 46}
                - {Answered: 47}
                - {Answered: 48}
                - {Answered: 49}
                - {Answered: 50}
                - {Ended: B}
                - {Answered: 22}
                - {Answered: 51}
                - {Answered: 52}
                - {Answered: 53}
                - {Answered: 54}
                - {Answered: 55}
                - {Ended: A}
                trace:
                - *148
                - *193
                - *194
                - *195
                - *196
                - *197
                - *198
                - *199
                - *200
                - *201
                - *202
                - *203
                - *204
                - *205
                - *206
                - *207
                - *208
                - *209
                - *210
                - *211
                - *212
                - *213
                - [*219, 23]
                - [*224, 24]
                - [*225, 25]
                - [*226, 26]
                - [*227, 27]
                - [*228, 28]
                - [*229, 29]
                - [*230, 30]
                - [*231, 31]
                - [*232, 32]
                - [*233, 33]
                - [*234, 34]
                - [*235, 35]
                - [*236, 36]
                - [*237, 37]
                - [*238, 38]
                - [*239, 39]
                - [*240, 40]
                - [*241, 41]
                - [*242, 42]
                - [*243, 43]
                - [*244, 44]
                - [*245, 45]
                - [*246, 46]
                - [*247, 47]
                - [*248, 48]
                - [*249, 49]
                - [*250, 50]
                - [*181, 22]
                - *307
                - *297
                - *276
                - *265
                - *251
                reached: 1
                exchanges: *147
                endings: *87
                logs: {}
                state:
                  clock: {start: 1798830882.8526335, length: 1.2085137367248535}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *88
                  expired_keys: []
                  ports: *89
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *187
                  states:
                  - [[Absent], [{Expiring: 89999}]]
                  - *268
                  - &322 [[{Expiring: 89590}], [{Expiring: 89588}]]
                  - [[{Expiring: 89584}], [{Expiring: 89580}]]
                  - [[{Expiring: 89579}], [{Expiring: 89572}]]
                  - *308
                  - [[{Expiring: 89568}], [{Expiring: 89564}]]
                  - [[{Expiring: 89563}], [{Expiring: 89556}]]
                  - [[{Expiring: 89555}], [{Expiring: 89553}]]
                  - &375 [[{Expiring: 89545}], [{Expiring: 89541}]]
                  - [[{Expiring: 89539}], [{Expiring: 89537}]]
                  - *309
                  - [[{Expiring: 89521}], [{Expiring: 89517}]]
                  - [[{Expiring: 89509}], [{Expiring: 89508}]]
                  - [[{Expiring: 89503}], [{Expiring: 89500}]]
                  - [[{Expiring: 89497}], [{Expiring: 89489}]]
                  - [[{Expiring: 89487}], [{Expiring: 89485}]]
                  - [[{Expiring: 89481}], [{Expiring: 89477}]]
                  - [[{Expiring: 89475}], [{Expiring: 89468}]]
                  - [[{Expiring: 89465}], [{Expiring: 89464}]]
                  - [[{Expiring: 89459}], [{Expiring: 89449}]]
                  - [[{Expiring: 89447}], [{Expiring: 89445}]]
                  - [[Absent], [{Expiring: 90000}]]
                  - &320 [[{Expiring: 89594}], [{Expiring: 89593}]]
                  - &342 [[{Expiring: 89591}], [{Expiring: 89590}]]
                  - [[{Expiring: 89588}], [{Expiring: 89588}]]
                  - *188
                  - *310
                  - &323 [[{Expiring: 89580}], [{Expiring: 89577}]]
                  - *298
                  - *311
                  - [[{Expiring: 89569}], [{Expiring: 89568}]]
                  - *301
                  - *312
                  - *253
                  - [[{Expiring: 89559}], [{Expiring: 89559}]]
                  - [[{Expiring: 89558}], [{Expiring: 89557}]]
                  - *313
                  - *279
                  - *314
                  - *289
                  - *273
                  - *315
                  - &346 [[{Expiring: 89521}], [{Expiring: 89519}]]
                  - *316
                  - [[{Expiring: 89511}], [{Expiring: 89509}]]
                  - [[{Expiring: 89506}], [{Expiring: 89501}]]
                  - *262
                  - *263
                  - [[{Expiring: 89489}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
          - trial: {plan: &317 {order: [A, B], pauses: [*78], swaps_workers: false}, conditions: *187, is_replay: false}
            run:
              Ok:
                plan: *317
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 523df69697ec4364abc\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "523df69697ec4364abc0e7877a501bae", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *91
                - *92
                - *93
                - *94
                - *95
                - *96
                - *97
                - *98
                - *99
                - *100
                - *101
                - *102
                - *103
                - *104
                - *105
                - *106
                - *107
                - *108
                - *109
                - *110
                - *111
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock de5b7fca4b954cfdacf\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'de5b7fca4b954cfdacfeca3896c60e2f', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *118
                - *119
                - *120
                - *121
                - *122
                - *123
                - *124
                - *125
                - *126
                - *127
                - *128
                - *129
                - *130
                - *131
                - *132
                - *133
                - *134
                - *135
                - *136
                - *137
                - *138
                - *139
                - *140
                - *141
                - *142
                - *143
                - *144
                - *112
                - *113
                - *114
                - *115
                - *116
                - *223
                events:
                - {Answered: 0}
                - {Answered: 1}
                - {Answered: 2}
                - {Answered: 3}
                - {Answered: 4}
                - {Answered: 5}
                - {Answered: 6}
                - {Answered: 7}
                - {Answered: 8}
                - {Answered: 9}
                - {Answered: 10}
                - {Answered: 11}
                - {Answered: 12}
                - {Answered: 13}
                - {Answered: 14}
                - {Answered: 15}
                - {Answered: 16}
                - {Answered: 17}
                - {Answered: 18}
                - {Answered: 19}
                - {Answered: 20}
                - {Paused: 21}
                - {LockExpired: A}
                - {Answered: 22}
                - {Answered: 23}
                - {Answered: 24}
                - {Answered: 25}
                - {Answered: 26}
                - {Answered: 27}
                - {Answered: 28}
                - {Answered: 29}
                - {Answered: 30}
                - {Answered: 31}
                - {Answered: 32}
                - {Answered: 33}
                - {Answered: 34}
                - {Answered: 35}
                - {Answered: 36}
                - {Answered: 37}
                - {Answered: 38}
                - {Answered: 39}
                - {Answered: 40}
                - {Answered: 41}
                - {Answered: 42}
                - {Answered: 43}
                - {Answered: 44}
                - {Answered: 45}
                - {Answered: 46}
                - {Answered: 47}
                - {Answered: 48}
                - {Answered: 49}
                - {Ended: B}
                - {Answered: 21}
                - {Answered: 50}
                - {Answered: 51}
                - {Answered: 52}
                - {Answered: 53}
                - {Answered: 54}
                - {Answered: 55}
                - {Ended: A}
                trace:
                - *148
                - *193
                - *194
                - *195
                - *196
                - *197
                - *198
                - *199
                - *200
                - *201
                - *202
                - *203
                - *204
                - *205
                - *206
                - *207
                - *208
                - *209
                - *210
                - *211
                - *212
                - [*219, 22]
                - [*224, 23]
                - [*225, 24]
                - [*226, 25]
                - [*227, 26]
                - [*228, 27]
                - [*229, 28]
                - [*230, 29]
                - [*231, 30]
                - [*232, 31]
                - [*233, 32]
                - [*234, 33]
                - [*235, 34]
                - [*236, 35]
                - [*237, 36]
                - [*238, 37]
                - [*239, 38]
                - [*240, 39]
                - [*241, 40]
                - [*242, 41]
                - [*243, 42]
                - [*244, 43]
                - [*245, 44]
                - [*246, 45]
                - [*247, 46]
                - [*248, 47]
                - [*249, 48]
                - [*250, 49]
                - [*180, 21]
                - *318
                - *307
                - *297
                - *276
                - *265
                - *251
                reached: 1
                exchanges: *147
                endings: *87
                logs: {}
                state:
                  clock: {start: 1798830884.1861908, length: 1.1876893043518066}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *88
                  expired_keys: []
                  ports: *89
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *187
                  states:
                  - [[Absent], [{Expiring: 89999}]]
                  - *319
                  - *320
                  - *321
                  - *322
                  - [[{Expiring: 89585}], [{Expiring: 89582}]]
                  - *323
                  - &370 [[{Expiring: 89575}], [{Expiring: 89571}]]
                  - *324
                  - *270
                  - [[{Expiring: 89558}], [{Expiring: 89553}]]
                  - [[{Expiring: 89551}], [{Expiring: 89543}]]
                  - *325
                  - &334 [[{Expiring: 89533}], [{Expiring: 89532}]]
                  - [[{Expiring: 89530}], [{Expiring: 89525}]]
                  - [[{Expiring: 89523}], [{Expiring: 89519}]]
                  - *326
                  - [[{Expiring: 89513}], [{Expiring: 89509}]]
                  - *327
                  - *261
                  - *328
                  - [[Absent], [{Expiring: 89998}]]
                  - *268
                  - *329
                  - *330
                  - *331
                  - *311
                  - *299
                  - [[{Expiring: 89564}], [{Expiring: 89559}]]
                  - *332
                  - *314
                  - &354 [[{Expiring: 89545}], [{Expiring: 89544}]]
                  - *333
                  - *334
                  - [[{Expiring: 89531}], [{Expiring: 89530}]]
                  - *254
                  - *335
                  - [[{Expiring: 89516}], [{Expiring: 89515}]]
                  - [[{Expiring: 89512}], [{Expiring: 89511}]]
                  - *336
                  - [[{Expiring: 89504}], [{Expiring: 89500}]]
                  - [[{Expiring: 89496}], [{Expiring: 89493}]]
                  - [[{Expiring: 89489}], [{Expiring: 89484}]]
                  - [[{Expiring: 89482}], [{Expiring: 89481}]]
                  - [[{Expiring: 89478}], [{Expiring: 89475}]]
                  - [[{Expiring: 89470}], [{Expiring: 89469}]]
                  - [[{Expiring: 89461}], [{Expiring: 89460}]]
                  - [[{Expiring: 89458}], [{Expiring: 89457}]]
                  - [[{Expiring: 89453}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
          - trial: {plan: &337 {order: [A, B], pauses: [*77], swaps_workers: false}, conditions: *187, is_replay: false}
            run:
              Ok:
                plan: *337
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 60083bbd16a2474085c\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "60083bbd16a2474085cc8a40ae21927f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *91
                - *92
                - *93
                - *94
                - *95
                - *96
                - *97
                - *98
                - *99
                - *100
                - *101
                - *102
                - *103
                - *104
                - *105
                - *106
                - *107
                - *108
                - *109
                - *110
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock a1400e1ba257475788f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a1400e1ba257475788fb71c4f63aa9d8', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *118
                - *119
                - *120
                - *121
                - *122
                - *123
                - *124
                - *125
                - *126
                - *127
                - *128
                - *129
                - *130
                - *131
                - *132
                - *133
                - *134
                - *135
                - *136
                - *137
                - *138
                - *139
                - *140
                - *141
                - *142
                - *143
                - *144
                - *111
                - *112
                - *113
                - *114
                - *115
                - *116
                - *223
                events:
                - {Answered: 0}
                - {Answered: 1}
                - {Answered: 2}
                - {Answered: 3}
                - {Answered: 4}
                - {Answered: 5}
                - {Answered: 6}
                - {Answered: 7}
                - {Answered: 8}
                - {Answered: 9}
                - {Answered: 10}
                - {Answered: 11}
                - {Answered: 12}
                - {Answered: 13}
                - {Answered: 14}
                - {Answered: 15}
                - {Answered: 16}
                - {Answered: 17}
                - {Answered: 18}
                - {Answered: 19}
                - {Paused: 20}
                - {LockExpired: A}
                - {Answered: 21}
                - {Answered: 22}
                - {Answered: 23}
                - {Answered: 24}
                - {Answered: 25}
                - {Answered: 26}
                - {Answered: 27}
                - {Answered: 28}
                - {Answered: 29}
                - {Answered: 30}
                - {Answered: 31}
                - {Answered: 32}
                - {Answered: 33}
                - {Answered: 34}
                - {Answered: 35}
                - {Answered: 36}
                - {Answered: 37}
                - {Answered: 38}
                - {Answered: 39}
                - {Answered: 40}
                - {Answered: 41}
                - {Answered: 42}
                - {Answered: 43}
                - {Answered: 44}
                - {Answered: 45}
                - {Answered: 46}
                - {Answered: 47}
                - {Answered: 48}
                - {Ended: B}
                - {Answered: 20}
                - {Answered: 49}
                - {Answered: 50}
                - {Answered: 51}
                - {Answered: 52}
                - {Answered: 53}
                - {Answered: 54}
                - {Answered: 55}
                - {Ended: A}
                trace:
                - *148
                - *193
                - *194
                - *195
                - *196
                - *197
                - *198
                - *199
                - *200
                - *201
                - *202
                - *203
                - *204
                - *205
                - *206
                - *207
                - *208
                - *209
                - *210
                - *211
                - [*219, 21]
                - [*224, 22]
                - [*225, 23]
                - [*226, 24]
                - [*227, 25]
                - [*228, 26]
                - [*229, 27]
                - [*230, 28]
                - [*231, 29]
                - [*232, 30]
                - [*233, 31]
                - [*234, 32]
                - [*235, 33]
                - [*236, 34]
                - [*237, 35]
                - [*238, 36]
                - [*239, 37]
                - [*240, 38]
                - [*241, 39]
                - [*242, 40]
                - [*243, 41]
                - [*244, 42]
                - [*245, 43]
                - [*246, 44]
                - [*247, 45]
                - [*248, 46]
                - [*249, 47]
                - [*250, 48]
                - [*179, 20]
                - *338
                - *318
                - *307
                - *297
                - *276
                - *265
                - *251
                reached: 1
                exchanges: *147
                endings: *87
                logs: {}
                state:
                  clock: {start: 1798830885.5269377, length: 1.2161715030670166}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *88
                  expired_keys: []
                  ports: *89
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *187
                  states:
                  - [[Absent], [{Expiring: 89999}]]
                  - &369 [[{Expiring: 89596}], [{Expiring: 89595}]]
                  - *321
                  - *277
                  - *310
                  - [[{Expiring: 89579}], [{Expiring: 89571}]]
                  - [[{Expiring: 89570}], [{Expiring: 89568}]]
                  - [[{Expiring: 89564}], [{Expiring: 89550}]]
                  - [[{Expiring: 89549}], [{Expiring: 89547}]]
                  - *339
                  - [[{Expiring: 89541}], [{Expiring: 89532}]]
                  - *258
                  - [[{Expiring: 89527}], [{Expiring: 89527}]]
                  - *254
                  - *340
                  - [[{Expiring: 89518}], [{Expiring: 89515}]]
                  - [[{Expiring: 89513}], [{Expiring: 89510}]]
                  - [[{Expiring: 89500}], [{Expiring: 89499}]]
                  - *341
                  - *263
                  - [[Absent], [{Expiring: 89999}]]
                  - *342
                  - *277
                  - *310
                  - *252
                  - [[{Expiring: 89575}], [{Expiring: 89572}]]
                  - *343
                  - [[{Expiring: 89567}], [{Expiring: 89563}]]
                  - [[{Expiring: 89561}], [{Expiring: 89558}]]
                  - *344
                  - [[{Expiring: 89555}], [{Expiring: 89548}]]
                  - *345
                  - &366 [[{Expiring: 89542}], [{Expiring: 89541}]]
                  - [[{Expiring: 89540}], [{Expiring: 89531}]]
                  - [[{Expiring: 89529}], [{Expiring: 89529}]]
                  - [[{Expiring: 89528}], [{Expiring: 89525}]]
                  - [[{Expiring: 89523}], [{Expiring: 89522}]]
                  - *346
                  - [[{Expiring: 89517}], [{Expiring: 89517}]]
                  - [[{Expiring: 89516}], [{Expiring: 89506}]]
                  - *347
                  - [[{Expiring: 89499}], [{Expiring: 89499}]]
                  - [[{Expiring: 89497}], [{Expiring: 89490}]]
                  - [[{Expiring: 89485}], [{Expiring: 89484}]]
                  - [[{Expiring: 89480}], [{Expiring: 89473}]]
                  - [[{Expiring: 89471}], [{Expiring: 89467}]]
                  - [[{Expiring: 89464}], [{Expiring: 89455}]]
                  - [[{Expiring: 89450}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
          - trial: {plan: &348 {order: [A, B], pauses: [*76], swaps_workers: false}, conditions: *187, is_replay: false}
            run:
              Ok:
                plan: *348
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 7fc45002ae3b4760a9d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "7fc45002ae3b4760a9dfdd88f5e1cea6", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *91
                - *92
                - *93
                - *94
                - *95
                - *96
                - *97
                - *98
                - *99
                - *100
                - *101
                - *102
                - *103
                - *104
                - *105
                - *106
                - *107
                - *108
                - *109
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 69faa7b2ede34cf896d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "69faa7b2ede34cf896d3ea6e69bcfa75", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *118
                - *119
                - *120
                - *121
                - *122
                - *123
                - *124
                - *125
                - *126
                - *127
                - *128
                - *129
                - *130
                - *131
                - *132
                - *133
                - *134
                - *135
                - *136
                - *137
                - *138
                - *139
                - *140
                - *141
                - *142
                - *143
                - *144
                - *110
                - *111
                - *112
                - *113
                - *114
                - *115
                - *116
                - *223
                events:
                - {Answered: 0}
                - {Answered: 1}
                - {Answered: 2}
                - {Answered: 3}
                - {Answered: 4}
                - {Answered: 5}
                - {Answered: 6}
                - {Answered: 7}
                - {Answered: 8}
                - {Answered: 9}
                - {Answered: 10}
                - {Answered: 11}
                - {Answered: 12}
                - {Answered: 13}
                - {Answered: 14}
                - {Answered: 15}
                - {Answered: 16}
                - {Answered: 17}
                - {Answered: 18}
                - {Paused: 19}
                - {LockExpired: A}
                - {Answered: 20}
                - {Answered: 21}
                - {Answered: 22}
                - {Answered: 23}
                - {Answered: 24}
                - {Answered: 25}
                - {Answered: 26}
                - {Answered: 27}
                - {Answered: 28}
                - {Answered: 29}
                - {Answered: 30}
                - {Answered: 31}
                - {Answered: 32}
                - {Answered: 33}
                - {Answered: 34}
                - {Answered: 35}
                - {Answered: 36}
                - {Answered: 37}
                - {Answered: 38}
                - {Answered: 39}
                - {Answered: 40}
                - {Answered: 41}
                - {Answered: 42}
                - {Answered: 43}
                - {Answered: 44}
                - {Answered: 45}
                - {Answered: 46}
                - {Answered: 47}
                - {Ended: B}
                - {Answered: 19}
                - {Answered: 48}
                - {Answered: 49}
                - {Answered: 50}
                - {Answered: 51}
                - {Answered: 52}
                - {Answered: 53}
                - {Answered: 54}
                - {Answered: 55}
                - {Ended: A}
                trace:
                - *148
                - *193
                - *194
                - *195
                - *196
                - *197
                - *198
                - *199
                - *200
                - *201
                - *202
                - *203
                - *204
                - *205
                - *206
                - *207
                - *208
                - *209
                - *210
                - [*219, 20]
                - [*224, 21]
                - [*225, 22]
                - [*226, 23]
                - [*227, 24]
                - [*228, 25]
                - [*229, 26]
                - [*230, 27]
                - [*231, 28]
                - [*232, 29]
                - [*233, 30]
                - [*234, 31]
                - [*235, 32]
                - [*236, 33]
                - [*237, 34]
                - [*238, 35]
                - [*239, 36]
                - [*240, 37]
                - [*241, 38]
                - [*242, 39]
                - [*243, 40]
                - [*244, 41]
                - [*245, 42]
                - [*246, 43]
                - [*247, 44]
                - [*248, 45]
                - [*249, 46]
                - [*250, 47]
                - [*178, 19]
                - *349
                - *338
                - *318
                - *307
                - *297
                - *276
                - *265
                - *251
                reached: 1
                exchanges: *147
                endings: *87
                logs: {}
                state:
                  clock: {start: 1798830886.8698404, length: 1.0243163108825684}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *88
                  expired_keys: []
                  ports: *89
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *187
                  states:
                  - [[Absent], [{Expiring: 89998}]]
                  - [[{Expiring: 89593}], [{Expiring: 89590}]]
                  - *350
                  - &362 [[{Expiring: 89584}], [{Expiring: 89583}]]
                  - [[{Expiring: 89580}], [{Expiring: 89580}]]
                  - *331
                  - [[{Expiring: 89574}], [{Expiring: 89570}]]
                  - *299
                  - *266
                  - *253
                  - *267
                  - *344
                  - &389 [[{Expiring: 89556}], [{Expiring: 89553}]]
                  - &373 [[{Expiring: 89552}], [{Expiring: 89550}]]
                  - [[{Expiring: 89547}], [{Expiring: 89547}]]
                  - [[{Expiring: 89544}], [{Expiring: 89544}]]
                  - &360 [[{Expiring: 89543}], [{Expiring: 89542}]]
                  - [[{Expiring: 89541}], [{Expiring: 89537}]]
                  - *333
                  - [[Absent], [{Expiring: 90000}]]
                  - [[{Expiring: 89595}], [{Expiring: 89594}]]
                  - *321
                  - *277
                  - *188
                  - [[{Expiring: 89584}], [{Expiring: 89582}]]
                  - *252
                  - &383 [[{Expiring: 89578}], [{Expiring: 89578}]]
                  - *331
                  - &357 [[{Expiring: 89575}], [{Expiring: 89575}]]
                  - *256
                  - *351
                  - *343
                  - *299
                  - *352
                  - *266
                  - [[{Expiring: 89563}], [{Expiring: 89563}]]
                  - [[{Expiring: 89561}], [{Expiring: 89561}]]
                  - [[{Expiring: 89560}], [{Expiring: 89559}]]
                  - *267
                  - *271
                  - *353
                  - [[{Expiring: 89551}], [{Expiring: 89551}]]
                  - *314
                  - &374 [[{Expiring: 89548}], [{Expiring: 89547}]]
                  - *354
                  - [[{Expiring: 89543}], [{Expiring: 89541}]]
                  - [[{Expiring: 89539}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
          - trial: {plan: &355 {order: [A, B], pauses: [*75], swaps_workers: false}, conditions: *187, is_replay: false}
            run:
              Ok:
                plan: *355
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 0cb8553847dd4cabbde\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "0cb8553847dd4cabbde8e8c029cc716a", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *91
                - *92
                - *93
                - *94
                - *95
                - *96
                - *97
                - *98
                - *99
                - *100
                - *101
                - *102
                - *103
                - *104
                - *105
                - *106
                - *107
                - *108
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 9264fe5e33cb4dac85b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9264fe5e33cb4dac85b0d92d8a4bde02", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *118
                - *119
                - *120
                - *121
                - *122
                - *123
                - *124
                - *125
                - *126
                - *127
                - *128
                - *129
                - *130
                - *131
                - *132
                - *133
                - *134
                - *135
                - *136
                - *137
                - *138
                - *139
                - *140
                - *141
                - *142
                - *143
                - *144
                - *109
                - *110
                - *111
                - *112
                - *113
                - *114
                - *115
                - *116
                - *223
                events:
                - {Answered: 0}
                - {Answered: 1}
                - {Answered: 2}
                - {Answered: 3}
                - {Answered: 4}
                - {Answered: 5}
                - {Answered: 6}
                - {Answered: 7}
                - {Answered: 8}
                - {Answered: 9}
                - {Answered: 10}
                - {Answered: 11}
                - {Answered: 12}
                - {Answered: 13}
                - {Answered: 14}
                - {Answered: 15}
                - {Answered: 16}
                - {Answered: 17}
                - {Paused: 18}
                - {LockExpired: A}
                - {Answered: 19}
                - {Answered: 20}
                - {Answered: 21}
                - {Answered: 22}
                - {Answered: 23}
                - {Answered: 24}
                - {Answered: 25}
                - {Answered: 26}
                - {Answered: 27}
                - {Answered: 28}
                - {Answered: 29}
                - {Answered: 30}
                - {Answered: 31}
                - {Answered: 32}
                - {Answered: 33}
                - {Answered: 34}
                - {Answered: 35}
                - {Answered: 36}
                - {Answered: 37}
                - {Answered: 38}
                - {Answered: 39}
                - {Answered: 40}
                - {Answered: 41}
                - {Answered: 42}
                - {Answered: 43}
                - {Answered: 44}
                - {Answered: 45}
                - {Answered: 46}
                - {Ended: B}
                - {Answered: 18}
                - {Answered: 47}
                - {Answered: 48}
                - {Answered: 49}
                - {Answered: 50}
                - {Answered: 51}
                - {Answered: 52}
                - {Answered: 53}
                - {Answered: 54}
                - {Answered: 55}
                - {Ended: A}
                trace:
                - *148
                - *193
                - *194
                - *195
                - *196
                - *197
                - *198
                - *199
                - *200
                - *201
                - *202
                - *203
                - *204
                - *205
                - *206
                - *207
                - *208
                - *209
                - [*219, 19]
                - [*224, 20]
                - [*225, 21]
                - [*226, 22]
                - [*227, 23]
                - [*228, 24]
                - [*229, 25]
                - [*230, 26]
                - [*231, 27]
                - [*232, 28]
                - [*233, 29]
                - [*234, 30]
                - [*235, 31]
                - [*236, 32]
                - [*237, 33]
                - [*238, 34]
                - [*239, 35]
                - [*240, 36]
                - [*241, 37]
                - [*242, 38]
                - [*243, 39]
                - [*244, 40]
                - [*245, 41]
                - [*246, 42]
                - [*247, 43]
                - [*248, 44]
                - [*249, 45]
                - [*250, 46]
                - [*177, 18]
                - *356
                - *349
                - *338
                - *318
                - *307
                - *297
                - *276
                - *265
                - *251
                reached: 1
                exchanges: *147
                endings: *87
                logs: {}
                state:
                  clock: {start: 1798830888.0229936, length: 1.054771900177002}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *88
                  expired_keys: []
                  ports: *89
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *187
                  states:
                  - [[Absent], [{Expiring: 90000}]]
                  - *320
                  - *342
                  - [[{Expiring: 89587}], [{Expiring: 89586}]]
                  - *329
                  - [[{Expiring: 89581}], [{Expiring: 89577}]]
                  - *357
                  - *351
                  - &386 [[{Expiring: 89570}], [{Expiring: 89569}]]
                  - *358
                  - *253
                  - *267
                  - *152
                  - *359
                  - *314
                  - *289
                  - *360
                  - *280
                  - [[Absent], [{Expiring: 89999}]]
                  - *361
                  - *300
                  - *277
                  - *188
                  - *362
                  - *330
                  - [[{Expiring: 89579}], [{Expiring: 89578}]]
                  - *331
                  - *363
                  - [[{Expiring: 89571}], [{Expiring: 89569}]]
                  - *301
                  - *266
                  - *302
                  - *270
                  - [[{Expiring: 89558}], [{Expiring: 89558}]]
                  - *152
                  - *353
                  - *364
                  - *365
                  - *366
                  - &376 [[{Expiring: 89540}], [{Expiring: 89539}]]
                  - *325
                  - *190
                  - *334
                  - *258
                  - *281
                  - [[{Expiring: 89526}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
          - trial: {plan: &367 {order: [A, B], pauses: [*74], swaps_workers: false}, conditions: *187, is_replay: false}
            run:
              Ok:
                plan: *367
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 2748ed5527534a7dafd\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "2748ed5527534a7dafdf2091d5e7b040", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *91
                - *92
                - *93
                - *94
                - *95
                - *96
                - *97
                - *98
                - *99
                - *100
                - *101
                - *102
                - *103
                - *104
                - *105
                - *106
                - *107
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 88c191ca6ec54612a74\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "88c191ca6ec54612a74a0df5e3398aa1", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *118
                - *119
                - *120
                - *121
                - *122
                - *123
                - *124
                - *125
                - *126
                - *127
                - *128
                - *129
                - *130
                - *131
                - *132
                - *133
                - *134
                - *135
                - *136
                - *137
                - *138
                - *139
                - *140
                - *141
                - *142
                - *143
                - *144
                - *108
                - *109
                - *110
                - *111
                - *112
                - *113
                - *114
                - *115
                - *116
                - *223
                events:
                - {Answered: 0}
                - {Answered: 1}
                - {Answered: 2}
                - {Answered: 3}
                - {Answered: 4}
                - {Answered: 5}
                - {Answered: 6}
                - {Answered: 7}
                - {Answered: 8}
                - {Answered: 9}
                - {Answered: 10}
                - {Answered: 11}
                - {Answered: 12}
                - {Answered: 13}
                - {Answered: 14}
                - {Answered: 15}
                - {Answered: 16}
                - {Paused: 17}
                - {LockExpired: A}
                - {Answered: 18}
                - {Answered: 19}
                - {Answered: 20}
                - {Answered: 21}
                - {Answered: 22}
                - {Answered: 23}
                - {Answered: 24}
                - {Answered: 25}
                - {Answered: 26}
                - {Answered: 27}
                - {Answered: 28}
                - {Answered: 29}
                - {Answered: 30}
                - {Answered: 31}
                - {Answered: 32}
                - {Answered: 33}
                - {Answered: 34}
                - {Answered: 35}
                - {Answered: 36}
                - {Answered: 37}
                - {Answered: 38}
                - {Answered: 39}
                - {Answered: 40}
                - {Answered: 41}
                - {Answered: 42}
                - {Answered: 43}
                - {Answered: 44}
                - {Answered: 45}
                - {Ended: B}
                - {Answered: 17}
                - {Answered: 46}
                - {Answered: 47}
                - {Answered: 48}
                - {Answered: 49}
                - {Answered: 50}
                - {Answered: 51}
                - {Answered: 52}
                - {Answered: 53}
                - {Answered: 54}
                - {Answered: 55}
                - {Ended: A}
                trace:
                - *148
                - *193
                - *194
                - *195
                - *196
                - *197
                - *198
                - *199
                - *200
                - *201
                - *202
                - *203
                - *204
                - *205
                - *206
                - *207
                - *208
                - [*219, 18]
                - [*224, 19]
                - [*225, 20]
                - [*226, 21]
                - [*227, 22]
                - [*228, 23]
                - [*229, 24]
                - [*230, 25]
                - [*231, 26]
                - [*232, 27]
                - [*233, 28]
                - [*234, 29]
                - [*235, 30]
                - [*236, 31]
                - [*237, 32]
                - [*238, 33]
                - [*239, 34]
                - [*240, 35]
                - [*241, 36]
                - [*242, 37]
                - [*243, 38]
                - [*244, 39]
                - [*245, 40]
                - [*246, 41]
                - [*247, 42]
                - [*248, 43]
                - [*249, 44]
                - [*250, 45]
                - [*176, 17]
                - *368
                - *356
                - *349
                - *338
                - *318
                - *307
                - *297
                - *276
                - *265
                - *251
                reached: 1
                exchanges: *147
                endings: *87
                logs: {}
                state:
                  clock: {start: 1798830889.2777476, length: 1.1719245910644531}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *88
                  expired_keys: []
                  ports: *89
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *187
                  states:
                  - [[Absent], [{Expiring: 89999}]]
                  - *369
                  - *268
                  - *342
                  - *277
                  - *188
                  - *310
                  - *252
                  - *370
                  - *358
                  - [[{Expiring: 89561}], [{Expiring: 89554}]]
                  - *314
                  - [[{Expiring: 89546}], [{Expiring: 89543}]]
                  - *257
                  - [[{Expiring: 89536}], [{Expiring: 89533}]]
                  - [[{Expiring: 89530}], [{Expiring: 89527}]]
                  - *371
                  - [[Absent], [{Expiring: 89999}]]
                  - [[{Expiring: 89594}], [{Expiring: 89591}]]
                  - [[{Expiring: 89581}], [{Expiring: 89578}]]
                  - *372
                  - *299
                  - &388 [[{Expiring: 89566}], [{Expiring: 89564}]]
                  - *302
                  - [[{Expiring: 89556}], [{Expiring: 89556}]]
                  - *373
                  - *374
                  - *375
                  - *376
                  - [[{Expiring: 89537}], [{Expiring: 89532}]]
                  - [[{Expiring: 89530}], [{Expiring: 89528}]]
                  - [[{Expiring: 89525}], [{Expiring: 89522}]]
                  - *377
                  - *259
                  - *316
                  - [[{Expiring: 89510}], [{Expiring: 89507}]]
                  - [[{Expiring: 89504}], [{Expiring: 89503}]]
                  - [[{Expiring: 89500}], [{Expiring: 89498}]]
                  - [[{Expiring: 89494}], [{Expiring: 89491}]]
                  - *294
                  - [[{Expiring: 89487}], [{Expiring: 89470}]]
                  - [[{Expiring: 89462}], [{Expiring: 89461}]]
                  - [[{Expiring: 89454}], [{Expiring: 89452}]]
                  - [[{Expiring: 89450}], [{Expiring: 89449}]]
                  - [[{Expiring: 89448}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
          - trial: {plan: &378 {order: [A, B], pauses: [*73], swaps_workers: false}, conditions: *187, is_replay: false}
            run:
              Ok:
                plan: *378
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 601b6f1bd3ea4b18b83\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "601b6f1bd3ea4b18b834fe2459623143", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *91
                - *92
                - *93
                - *94
                - *95
                - *96
                - *97
                - *98
                - *99
                - *100
                - *101
                - *102
                - *103
                - *104
                - *105
                - *106
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock ca25e99000ee4cc4bd7\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ca25e99000ee4cc4bd79ac6d2465a043', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *118
                - *119
                - *120
                - *121
                - *122
                - *123
                - *124
                - *125
                - *126
                - *127
                - *128
                - *129
                - *130
                - *131
                - *132
                - *133
                - *134
                - *135
                - *136
                - *137
                - *138
                - *139
                - *140
                - *141
                - *142
                - *143
                - *144
                - *107
                - *108
                - *109
                - *110
                - *111
                - *112
                - *113
                - *114
                - *115
                - *116
                - *223
                events:
                - {Answered: 0}
                - {Answered: 1}
                - {Answered: 2}
                - {Answered: 3}
                - {Answered: 4}
                - {Answered: 5}
                - {Answered: 6}
                - {Answered: 7}
                - {Answered: 8}
                - {Answered: 9}
                - {Answered: 10}
                - {Answered: 11}
                - {Answered: 12}
                - {Answered: 13}
                - {Answered: 14}
                - {Answered: 15}
                - {Paused: 16}
                - {LockExpired: A}
                - {Answered: 17}
                - {Answered: 18}
                - {Answered: 19}
                - {Answered: 20}
                - {Answered: 21}
                - {Answered: 22}
                - {Answered: 23}
                - {Answered: 24}
                - {Answered: 25}
                - {Answered: 26}
                - {Answered: 27}
                - {Answered: 28}
                - {Answered: 29}
                - {Answered: 30}
                - {Answered: 31}
                - {Answered: 32}
                - {Answered: 33}
                - {Answered: 34}
                - {Answered: 35}
                - {Answered: 36}
                - {Answered: 37}
                - {Answered: 38}
                - {Answered: 39}
                - {Answered: 40}
                - {Answered: 41}
                - {Answered: 42}
                - {Answered: 43}
                - {Answered: 44}
                - {Ended: B}
                - {Answered: 16}
                - {Answered: 45}
                - {Answered: 46}
                - {Answered: 47}
                - {Answered: 48}
                - {Answered: 49}
                - {Answered: 50}
                - {Answered: 51}
                - {Answered: 52}
                - {Answered: 53}
                - {Answered: 54}
                - {Answered: 55}
                - {Ended: A}
                trace:
                - *148
                - *193
                - *194
                - *195
                - *196
                - *197
                - *198
                - *199
                - *200
                - *201
                - *202
                - *203
                - *204
                - *205
                - *206
                - *207
                - [*219, 17]
                - [*224, 18]
                - [*225, 19]
                - [*226, 20]
                - [*227, 21]
                - [*228, 22]
                - [*229, 23]
                - [*230, 24]
                - [*231, 25]
                - [*232, 26]
                - [*233, 27]
                - [*234, 28]
                - [*235, 29]
                - [*236, 30]
                - [*237, 31]
                - [*238, 32]
                - [*239, 33]
                - [*240, 34]
                - [*241, 35]
                - [*242, 36]
                - [*243, 37]
                - [*244, 38]
                - [*245, 39]
                - [*246, 40]
                - [*247, 41]
                - [*248, 42]
                - [*249, 43]
                - [*250, 44]
                - [*175, 16]
                - *379
                - *368
                - *356
                - *349
                - *338
                - *318
                - *307
                - *297
                - *276
                - *265
                - *251
                reached: 1
                exchanges: *147
                endings: *87
                logs: {}
                state:
                  clock: {start: 1798830890.6444602, length: 1.0377693176269531}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *88
                  expired_keys: []
                  ports: *89
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *187
                  states:
                  - [[Absent], [{Expiring: 89999}]]
                  - [[{Expiring: 89592}], [{Expiring: 89590}]]
                  - [[{Expiring: 89589}], [{Expiring: 89588}]]
                  - *380
                  - *362
                  - *330
                  - *381
                  - *278
                  - &384 [[{Expiring: 89576}], [{Expiring: 89576}]]
                  - &385 [[{Expiring: 89573}], [{Expiring: 89573}]]
                  - *343
                  - *299
                  - *382
                  - *312
                  - [[{Expiring: 89562}], [{Expiring: 89562}]]
                  - [[{Expiring: 89560}], [{Expiring: 89560}]]
                  - [[Absent], [{Expiring: 89999}]]
                  - [[{Expiring: 89596}], [{Expiring: 89596}]]
                  - *320
                  - *321
                  - *322
                  - [[{Expiring: 89587}], [{Expiring: 89587}]]
                  - *188
                  - *362
                  - *330
                  - *381
                  - *383
                  - *384
                  - *298
                  - *385
                  - *311
                  - *386
                  - *387
                  - *388
                  - *302
                  - *270
                  - *267
                  - *389
                  - [[{Expiring: 89548}], [{Expiring: 89546}]]
                  - *339
                  - *189
                  - *190
                  - *258
                  - [[{Expiring: 89524}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [[*57, [{file: wallet.py, line: 31, function: acquire, is_package: false}, {file: wallet.py, line: 95, function: many_writes, is_package: false}]]], naming_table: []}
          "3": {was_tried: true, traces: [[*84, [{file: wallet.py, line: 100, function: many_writes, is_package: false}]]], naming_table: []}
        failure: null
  unchecked: []
  independent: []
  aborted: null
