version: 1
scenario: raft
params: {nodes: 2, clients: 7, keys: 3, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 500ms, batch: 8, window: 0, snapshots: 0, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: appends, pace: bursts, scale: 1}
seed: 89730
calm: true
faults:
  - partition_one_way: {target: n2, way: out, peers: [n1]} # after step 115
    at: 163.400372ms
    for: 270ms
workload:
  - {op: c1#1, append: {key: k2}, at: 0s}
  - {op: c2#1, append: {key: k2}, at: 0s}
  - {op: c3#1, append: {key: k1}, at: 0s}
  - {op: c4#1, append: {key: k2}, at: 0s}
  - {op: c5#1, append: {key: k1}, at: 0s}
  - {op: c6#1, append: {key: k3}, at: 0s}
  - {op: c7#1, append: {key: k1}, at: 0s}
expect: {verdict: violated, properties: {raft.commits-own-term: violated}, near: {broken: 5, of: 100, distinct: true}, seeds: {broken: 3, of: 3, distinct: true, failed: [3, 1, 2], params: {nodes: 3, clients: 8, keys: 4, ops: 200, partial: true, reads: index, prevote: false, checkquorum: true, handover: 500ms, batch: 8, window: 10, snapshots: 0, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: appends, pace: bursts, scale: 1}}, tested: [checker, property, witness, "operation append", "operation get", "operation put"], original: found.yaml, hash: 647ffbd253215d58, build: merged.exe, plan: 8169ef7dbb9699e0}
