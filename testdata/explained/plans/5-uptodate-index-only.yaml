version: 1
scenario: raft
params: {nodes: 5, clients: 1, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
seed: 1556
calm: true
faults:
  - majorities_ring: {order: [n1, n4, n5, n2, n3]} # before step 1
    at: 0s
    for: 2.4s
workload: []
expect: {verdict: violated, properties: {raft.leader-completeness: violated, progress: unknown, panic: violated}, near: {broken: 0, of: 100, distinct: true}, seeds: {broken: 3, of: 50, distinct: true, failed: [2, 17, 50], params: {nodes: 5, clients: 3, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}}, tested: [checker, property, witness, "operation append", "operation cas", "operation delete", "operation get", "operation put"], original: found.yaml, hash: dba830ca8632b161, build: merged.exe, plan: 2b78e55aeb46a6b2}
