version: 1
scenario: raft-membership
params: {nodes: 5, clients: 1, keys: 4, ops: 200, reads: log, prevote: true, checkquorum: true, handover: 0s, batch: 64, window: 0, snapshots: 20, chunk: 65536, trailing: 0, every: 200ms, mix: all, pace: steady, scale: 1}
seed: 312
calm: true
faults:
  - partition: {groups: [[n2, c1], [n1, n3, n4, n5]]} # after step 61
    at: 510ms
    for: 500ms
  - partition: {groups: [[n3, c1], [n1, n2, n4, n5]]} # after step 79
    at: 720ms
    for: 450ms
workload: []
expect: {verdict: violated, properties: {raft.one-leader-per-term: violated}, causes: ["raft.one-leader-per-term: … became leader of term …, which already had the leader …"], near: {broken: 0, of: 100, distinct: true}, futures: {broken: 10, of: 631, distinct: true, after: 120, hash: f1b467ed81409464}, seeds: {broken: 0, of: 110, distinct: true, params: {nodes: 5, clients: 3, keys: 4, ops: 200, reads: log, prevote: true, checkquorum: true, handover: 0s, batch: 64, window: 0, snapshots: 20, chunk: 65536, trailing: 0, every: 200ms, mix: all, pace: steady, scale: 1}}, tested: [checker, property, witness, "operation append", "operation cas", "operation delete", "operation get", "operation put"], original: found.yaml, hash: 6b1e4a8a39d003d7, build: merged.exe, plan: a6f01f986b3865fa, seal: 424bede5}
