version: 1
scenario: raft-snapshot
params: {nodes: 2, clients: 1, keys: 3, ops: 3, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 3, snapshots: 1, chunk: 3, trailing: 0, changes: single, every: 200ms, mix: all, pace: sparse, scale: 1, baddisk: true}
seed: 23
calm: true
faults:
  - crash: {target: n1, model: keep-all}
    at: 1.26s
    for: 250ms
  - disk_full: {target: n1}
    at: 1.51s
    for: 20ms
workload:
  - {op: c1#1, get: {key: k1}, at: 3.34s}
expect: {verdict: violated, properties: {raft.replicas-catch-up: violated}, near: {broken: 3, of: 100, distinct: true}, original: found.yaml, hash: 918e8993e2bcd925, build: merged.exe, plan: 583abaa18114b90c}
