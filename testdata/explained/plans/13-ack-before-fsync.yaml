version: 1
scenario: raft
params: {nodes: 2, clients: 1, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
seed: 1
calm: true
faults: []
workload:
  - {op: c1#1, append: {key: k4}, at: 0s}
expect: {verdict: violated, properties: {raft.saved-before-said: violated}, causes: ["raft.saved-before-said: … acknowledges entries before persisting them"], near: {broken: 100, of: 100, distinct: true}, seeds: {broken: 3, of: 3, distinct: true, failed: [1, 2, 3], params: {nodes: 5, clients: 3, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}}, tested: [checker, "operation append", "operation put"], original: found.yaml, hash: b812ce48e8a363f2, build: merged.exe, plan: 3debf2dc1447df0c, seal: 514cf7d4}
