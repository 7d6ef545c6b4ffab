version: 1
scenario: raft
params: {nodes: 2, clients: 1, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
seed: 1
semantics: 6
min_chaos: 167.611545ms
calm: true
faults: []
overrides:
  - message: {from: c1, to: n2, type: kv.Request, k: 1} # sent at the start; only keeps its receiver idle
    lost: true
workload:
  - {op: c1#1, append: {key: k4}, at: 0s}
expect: {verdict: violated, properties: {raft.saved-before-said: violated}, causes: ["raft.saved-before-said: … sends a vote before persisting it"], near: {broken: 100, of: 100, distinct: true}, original: found.yaml, hash: 59f79934267468a4, build: merged.exe, plan: 6f2c8194e20fa2e4}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 2, clients: 1, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
  seed: 1
  calm: true
  faults: []
  workload:
    - {op: c1#1, append: {key: k4}, at: 0s}
