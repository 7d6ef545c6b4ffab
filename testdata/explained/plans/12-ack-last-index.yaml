version: 1
scenario: raft
params: {nodes: 3, clients: 2, keys: 3, ops: 3, partial: true, reads: index, prevote: true, checkquorum: true, handover: 0s, batch: 2, window: 0, snapshots: 0, chunk: 3, trailing: 0, changes: none, every: 30ms, mix: appends, pace: bursts, scale: 1}
seed: 313
calm: true
faults:
  - partition: {groups: [[n3], [n1, n2]]}
    at: 210ms
    for: 300ms
workload:
  - {op: c1#1, get: {key: k2}, at: 0s}
  - {op: c2#1, append: {key: k1}, at: 0s}
  - {op: c1#2, get: {key: k3}, at: 510ms}
expect: {verdict: violated, properties: {raft.match-is-true: violated, progress: stalled}, near: {broken: 1, of: 100, distinct: true}, futures: {broken: 10, of: 239, distinct: true}, original: found.yaml, hash: fd0b27b89ad6d3b4, build: merged.exe, plan: 0d690294d179cc57}
