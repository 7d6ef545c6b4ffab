version: 1
scenario: raft
params: {nodes: 3, clients: 2, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 10, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}
seed: 6721
faults: []
workload:
  - {op: c2#1, get: {key: k1}, at: 273.665981ms}
expect: {verdict: violated, properties: {raft.read-is-current: violated}, near: {broken: 1, of: 100, distinct: true}, seeds: {broken: 3, of: 4, distinct: true, failed: [1, 3, 4], params: {nodes: 5, clients: 2, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 10, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}}, tested: [checker, property, witness, "operation append", "operation get"], original: found.yaml, hash: d624e6698bbb2bb3, build: merged.exe, plan: 0bd8feb7c6da40d1}
