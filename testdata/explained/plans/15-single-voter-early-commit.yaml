version: 1
scenario: raft
params: {nodes: 1, clients: 1, keys: 1, ops: 200, partial: false, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 8, window: 0, snapshots: 3, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: rare-writes, pace: pauses, scale: 1}
seed: 7
semantics: 6
min_chaos: 276.031635ms
calm: true
faults: []
overrides:
  - message: {from: n1, to: c1, type: kv.Reply, k: 1} # not within the steps
    lost: true
workload: []
expect: {verdict: violated, properties: {raft.commit-on-disk: violated, raft.match-is-true: violated}, causes: ["raft.commit-on-disk: … committed entry … of term …, which is on … of … disks", "raft.match-is-true: … counts entries that … has not persisted"], near: {broken: 100, of: 100, distinct: true}, original: found.yaml, hash: adb0e958df3b660d, build: merged.exe, plan: 8212202ec1ee0113}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 1, clients: 1, keys: 1, ops: 200, partial: false, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 8, window: 0, snapshots: 3, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: rare-writes, pace: pauses, scale: 1}
  seed: 7
  calm: true
  faults: []
  workload:
    - {op: c1#1, get: {key: k1}, at: 0s}
