version: 1
scenario: raft
params: {nodes: 5, clients: 1, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}
seed: 16
calm: true
faults: []
workload:
  - {op: c1#1, get: {key: k1}, at: 46ms}
  - {op: c1#2, append: {key: k1}, at: 353ms}
  - {op: c1#3, get: {key: k1}, at: 409ms}
expect: {verdict: violated, properties: {linearizable: violated}, near: {broken: 0, of: 100, distinct: true}, seeds: {broken: 3, of: 6, distinct: true, failed: [1, 2, 6], params: {nodes: 5, clients: 2, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 10, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}}, tested: [checker, property, witness, races, restart, "operation append", "operation get"], original: found.yaml, hash: ef4ef6bb05a993c4, build: merged.exe, plan: 4fdc616f7dc9d914}
