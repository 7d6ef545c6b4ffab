version: 1
scenario: raft
params: {nodes: 3, clients: 1, keys: 1, ops: 200, partial: false, reads: index, prevote: false, checkquorum: true, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 63, trailing: 0, changes: any, every: 30ms, mix: reads, pace: steady, scale: 1}
seed: 126
calm: true
faults: []
workload:
  - {op: c1#7, get: {key: k1}, at: 730ms}
  - {op: c1#9, get: {key: k1}, at: 808ms}
  - {op: c1#18, get: {key: k1}, at: 1.546s}
expect: {verdict: violated, properties: {raft.read-is-current: violated}, causes: ["raft.read-is-current: … serves a read that misses a committed entry"], near: {broken: 3, of: 100, distinct: true}, seeds: {broken: 3, of: 3, distinct: true, failed: [2, 1, 3], params: {nodes: 3, clients: 2, keys: 8, ops: 200, partial: false, reads: index, prevote: false, checkquorum: true, handover: 0s, batch: 2, window: 0, snapshots: 0, chunk: 64, trailing: 0, changes: any, every: 30ms, mix: reads, pace: sparse, scale: 1}}, tested: [checker, property, witness, "operation get", "operation put"], original: found.yaml, hash: b1ac33f06173b9d7, build: merged.exe, plan: 26ccf293a013f98e, seal: 54a21ba1}
