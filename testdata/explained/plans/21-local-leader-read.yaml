version: 1
scenario: raft
params: {nodes: 3, clients: 2, keys: 1, ops: 200, partial: false, reads: index, prevote: false, checkquorum: false, handover: 500ms, batch: 1, window: 0, snapshots: 0, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: rare-writes, pace: steady, scale: 1}
seed: 46
calm: true
faults:
  - isolate: {target: n3} # after step 8
    at: 174.506586ms
    for: 3s
workload:
  - {op: c1#1, get: {key: k1}, at: 390ms}
  - {op: c1#2, put: {key: k1}, at: 410ms}
  - {op: c2#2, get: {key: k1}, at: 440ms}
expect: {verdict: violated, properties: {linearizable: violated}, causes: ["linearizable: stale read"], near: {broken: 0, of: 73, distinct: true}, seeds: {broken: 3, of: 6, distinct: true, failed: [6, 1, 3], params: {nodes: 4, clients: 3, keys: 1, ops: 200, partial: false, reads: index, prevote: false, checkquorum: false, handover: 500ms, batch: 1, window: 0, snapshots: 0, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: rare-writes, pace: steady, scale: 1}}, tested: [checker, property, witness, races, restart, "operation get", "operation put"], original: found.yaml, hash: 7b8280bb8e29a4d5, build: merged.exe, plan: b95cc3a72872ff5e, seal: a47cd556}
