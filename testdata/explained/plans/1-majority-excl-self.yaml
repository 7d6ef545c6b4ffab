version: 1
scenario: raft
params: {nodes: 5, clients: 1, keys: 1, ops: 1, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}
seed: 59423
calm: true
faults:
  - hold: {target: [n2, n3], peers: [n1, n4, n5]}
    at: 310ms
    for: 40ms
  - hold: {target: [n2, n4], peers: [n1, n3, n5]}
    at: 350ms
    for: 60ms
  - partition: {groups: [[n2, n3], [n1, n4, n5]]}
    at: 410ms
    for: 40ms
  - hold: {target: [n2, n4], way: in, peers: [n1, n3, n5]}
    at: 500ms
    for: 40ms
workload: []
expect: {verdict: violated, properties: {raft.leader-completeness: violated, panic: violated}, near: {broken: 0, of: 100, distinct: true}, futures: {broken: 10, of: 2240, distinct: true}, original: found.yaml, hash: 4004ead5d01f674f, build: merged.exe, plan: f109007161dfa603}
