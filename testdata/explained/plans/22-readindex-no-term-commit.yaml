version: 1
scenario: raft
params: {nodes: 5, clients: 2, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 10, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}
seed: 71
calm: true
faults: []
workload:
  - {op: c1#1, append: {key: k1}, at: 25ms}
  - {op: c2#1, append: {key: k1}, at: 79ms}
  - {op: c1#3, get: {key: k1}, at: 321ms}
expect: {verdict: violated, properties: {raft.read-is-current: violated}, near: {broken: 1, of: 100, distinct: true}, seeds: {broken: 3, of: 4, distinct: true, failed: [1, 3, 4], params: {nodes: 5, clients: 2, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 10, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}}, tested: [checker, property, witness, races, "operation append", "operation get"], original: found.yaml, hash: bef397facca7bd56, build: merged.exe, plan: 8ba271904dfd23de}
