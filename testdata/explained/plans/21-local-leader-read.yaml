version: 1
scenario: raft
params: {nodes: 5, clients: 1, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}
seed: 51351
faults: []
workload:
  - {op: c1#1, append: {key: k1}, at: 90ms}
  - {op: c1#2, get: {key: k1}, at: 440ms}
expect: {verdict: violated, properties: {linearizable: violated}, near: {broken: 0, of: 100, distinct: true}, futures: {broken: 5, of: 3000, distinct: true}, original: found.yaml, hash: 303a5f5d44525c8a, build: merged.exe, plan: 7c8545ce753c995f}
