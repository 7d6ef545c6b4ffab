version: 1
scenario: raft
params: {nodes: 2, clients: 4, keys: 1, ops: 100, partial: true, reads: index, prevote: false, checkquorum: true, handover: 0s, batch: 2, window: 10, snapshots: 0, chunk: 65536, trailing: 0, changes: none, every: 30ms, mix: appends, pace: steady, scale: 1}
seed: 20136
semantics: 6
min_chaos: 1ns
max_chaos: 1ns
calm: true
faults: []
workload: []
expect: {verdict: stalled, properties: {progress: stalled}, causes: ["progress: no operation completed within … after the faults stopped, although these servers were healthy: …"], near: {broken: 100, of: 100, distinct: true}, original: found.yaml, hash: fa7198211826d5f9, build: merged.exe, plan: ab58130d25b206d2}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 2, clients: 4, keys: 1, ops: 100, partial: true, reads: index, prevote: false, checkquorum: true, handover: 0s, batch: 2, window: 10, snapshots: 0, chunk: 65536, trailing: 0, changes: none, every: 30ms, mix: appends, pace: steady, scale: 1}
  seed: 20136
  faults: []
  workload: []
