version: 1
scenario: raft
params: {nodes: 2, clients: 1, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
seed: 1
semantics: 6
min_chaos: 176.104513ms
calm: true
faults: []
overrides:
  - message: {from: n2, to: c1, type: kv.Reply, k: 1} # sent in step 1; only keeps its receiver idle
    lost: true
workload:
  - {op: c1#1, append: {key: k4}, at: 0s}
expect: {verdict: violated, properties: {raft.saved-before-said: violated}, causes: ["raft.saved-before-said: … acknowledges entries before persisting them"], near: {broken: 100, of: 100, distinct: true}, original: found.yaml, hash: 057617c50b6b0617, build: merged.exe, plan: 510f0c824e1044db}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 2, clients: 1, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
  seed: 1
  calm: true
  faults: []
  workload:
    - {op: c1#1, append: {key: k4}, at: 0s}
