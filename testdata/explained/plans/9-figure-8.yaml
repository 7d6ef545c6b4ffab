version: 1
scenario: raft
params: {nodes: 3, clients: 1, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 10, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}
seed: 27
calm: true
faults: []
workload:
  - {op: c1#1, append: {key: k1}, at: 3.683218499s}
  - {op: c1#2, append: {key: k1}, at: 3.728513001s}
  - {op: c1#3, append: {key: k1}, at: 7.581543356s}
expect: {verdict: violated, properties: {raft.commits-own-term: violated}, near: {broken: 6, of: 100, distinct: true}, seeds: {broken: 3, of: 3, distinct: true, failed: [1, 2, 3], params: {nodes: 5, clients: 2, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 10, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}}, tested: [checker, property, witness, "operation append"], original: found.yaml, hash: 8e951904f4d3e660, build: merged.exe, plan: 416321099fb89756}
