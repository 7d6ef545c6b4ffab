version: 1
scenario: raft
params: {nodes: 2, clients: 1, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
seed: 1
semantics: 6
min_chaos: 251.853888ms
calm: true
faults: []
overrides:
  - sync: {node: n1, file: raft/log, k: 1} # in step 1
    latency: 500µs
  - message: {from: n2, to: c1, type: kv.Reply, k: 1} # not within the steps
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # step 3; sent in step 1
    latency: 1ms
workload: []
expect: {verdict: violated, properties: {raft.saved-before-said: violated}, causes: ["raft.saved-before-said: … acknowledges entries before persisting them"], near: {broken: 100, of: 100, distinct: true}, original: found.yaml, hash: 05e1f8b722c6c32d, build: merged.exe, plan: 240bb9a93c12a1eb}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 2, clients: 1, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
  seed: 1
  calm: true
  faults: []
  workload:
    - {op: c1#1, append: {key: k4}, at: 0s}
