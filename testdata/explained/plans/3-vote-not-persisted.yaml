version: 1
scenario: raft
params: {nodes: 2, clients: 1, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
seed: 1
semantics: 6
min_chaos: 167.051602ms
calm: true
faults: []
overrides:
  - message: {from: n2, to: c1, type: kv.Reply, k: 1} # sent in step 1; only keeps its receiver idle
    lost: true
workload:
  - {op: c1#1, append: {key: k4}, at: 0s}
expect: {verdict: violated, properties: {raft.saved-before-said: violated}, causes: ["raft.saved-before-said: … sends a vote before persisting it"], near: {broken: 100, of: 100, distinct: true}, original: found.yaml, hash: d257faafa61c10bc, build: merged.exe, plan: 785d63c1353ac989}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 2, clients: 1, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
  seed: 1
  calm: true
  faults: []
  workload:
    - {op: c1#1, append: {key: k4}, at: 0s}
