version: 1
scenario: raft
params: {nodes: 3, clients: 1, keys: 4, ops: 200, partial: true, reads: index, prevote: false, checkquorum: true, handover: 500ms, batch: 8, window: 0, snapshots: 0, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: appends, pace: bursts, scale: 1}
seed: 300
calm: true
faults:
  - partition: {groups: [[n1], [n2, n3]]} # before step 1
    at: 0s
    for: 510ms
  - partition: {groups: [[n2], [n1, n3]]} # after step 87
    at: 510ms
    for: 3s
workload:
  - {op: c1#1, append: {key: k3}, at: 0s}
  - {op: c1#2, append: {key: k2}, at: 0s}
  - {op: c1#3, append: {key: k2}, at: 260ms}
  - {op: c1#4, append: {key: k2}, at: 440ms}
  - {op: c1#5, append: {key: k3}, at: 460ms}
  - {op: c1#6, append: {key: k3}, at: 490ms}
  - {op: c1#7, append: {key: k3}, at: 510ms}
expect: {verdict: violated, properties: {raft.commits-own-term: violated}, causes: ["raft.commits-own-term: …, leader of term …, advanced its commit index to entry …, which is from term …"], near: {broken: 16, of: 75, distinct: true}, seeds: {broken: 3, of: 3, distinct: true, failed: [3, 1, 2], params: {nodes: 3, clients: 8, keys: 4, ops: 200, partial: true, reads: index, prevote: false, checkquorum: true, handover: 500ms, batch: 8, window: 10, snapshots: 0, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: appends, pace: bursts, scale: 1}}, tested: [checker, property, witness, "operation append", "operation get", "operation put"], original: found.yaml, hash: a5a7b9dbb5d24327, build: merged.exe, plan: 6fffaf8a3e5fda7d, seal: 621370cc}
