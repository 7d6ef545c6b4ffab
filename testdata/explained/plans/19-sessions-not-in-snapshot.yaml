version: 1
scenario: raft-snapshot
params: {nodes: 3, clients: 1, keys: 4, ops: 200, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 4, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: all, pace: steady, scale: 1, baddisk: false}
seed: 1
calm: true
faults:
  - disk_stall: {target: n2}
    at: 286ms
    for: 46ms
workload:
  - {op: c1#1, get: {key: k3}, at: 0s}
  - {op: c1#2, get: {key: k4}, at: 20ms}
  - {op: c1#3, get: {key: k1}, at: 290ms}
  - {op: c1#4, put: {key: k4}, at: 304ms}
expect: {verdict: violated, properties: {raft.state-machine-safety: violated}, near: {broken: 4, of: 100, distinct: true}, original: found.yaml, hash: 7d2d71d6d3df9bc3, build: merged.exe, plan: da50045a329874e1}
