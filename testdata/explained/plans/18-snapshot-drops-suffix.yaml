version: 1
scenario: raft-snapshot
params: {nodes: 5, clients: 2, keys: 4, ops: 100, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 10, chunk: 63, trailing: 0, changes: none, every: 200ms, mix: all, pace: steady, scale: 1, baddisk: false}
seed: 42074
faults:
  - pause: {target: leader, was: n5}
    at: 0s
    for: 764.753322ms
  - majorities_ring: {order: [n5, n2, n3, n4, n1]}
    at: 0s
    for: 329.853322ms
  - majorities_ring: {order: [n4, n5, n2, n1, n3]}
    at: 0s
    for: 1.000253322s
  - loss: {ppm: 267476}
    at: 126.153322ms
    for: 1.5905s
  - swizzle_clog: {target: majority, was: [n1, n2, n4], step: 249.6ms}
    at: 493.453322ms
    for: 1.3826s
workload:
  - {op: c1#1, get: {key: k4}, at: 1.846292144s}
  - {op: c1#2, delete: {key: k1}, at: 1.902202177s}
  - {op: c1#3, append: {key: k4}, at: 1.964071294s}
  - {op: c2#1, put: {key: k2}, at: 1.968329178s}
  - {op: c1#4, get: {key: k3}, at: 1.989806923s}
  - {op: c2#2, cas: {key: k1, expect: c3#5}, at: 2.001113403s}
  - {op: c1#5, get: {key: k1}, at: 2.028460388s}
  - {op: c1#6, cas: {key: k3, expect: c3#4c1#9}, at: 2.039712869s}
  - {op: c2#3, get: {key: k1}, at: 2.058209342s}
  - {op: c1#7, get: {key: k4}, at: 2.059547213s}
expect: {verdict: violated, properties: {raft.match-is-true: violated}, near: {broken: 0, of: 100, distinct: true}, futures: {broken: 9, of: 1805, distinct: true, after: 1056, hash: 77077903d2014829}, original: found.yaml, hash: 7d09a5b74115164c, build: merged.exe, plan: eee6f008bc25eeac}
