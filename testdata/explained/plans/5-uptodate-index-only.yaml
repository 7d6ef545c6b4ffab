version: 1
scenario: raft
params: {nodes: 5, clients: 1, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
seed: 9
calm: true
faults:
  - isolate: {target: leader, was: n5}
    at: 213ms
    for: 213ms
  - hold: {}
    at: 290ms
    for: 147ms
  - majorities_ring: {order: [n1, n4, n5, n2, n3]}
    at: 437ms
    for: 342ms
workload: []
expect: {verdict: violated, properties: {raft.leader-completeness: violated, progress: unknown, panic: violated}, near: {broken: 0, of: 100, distinct: true}, futures: {broken: 10, of: 2148, distinct: true}, original: found.yaml, hash: 479d4e801fb9323d, build: merged.exe, plan: 8e7f54f094d11464}
