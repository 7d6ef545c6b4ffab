version: 1
scenario: raft-snapshot
params: {nodes: 1, clients: 1, keys: 3, ops: 3, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 3, window: 0, snapshots: 3, chunk: 3, trailing: 0, changes: none, every: 200ms, mix: all, pace: steady, scale: 1, baddisk: false}
seed: 16
calm: true
faults:
  - crash: {target: dirty, was: n1, model: keep-all} # step 42
    at: 350ms
    for: 10ms
workload:
  - {op: c1#1, append: {key: k2}, at: 10ms}
  - {op: c1#2, get: {key: k3}, at: 20ms}
expect: {verdict: violated, properties: {raft.state-machine-safety: violated}, near: {broken: 9, of: 100, distinct: true}, seeds: {broken: 3, of: 3, distinct: true, failed: [1, 2, 3], params: {nodes: 5, clients: 3, keys: 4, ops: 200, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 10, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: all, pace: steady, scale: 1, baddisk: false}}, tested: [checker, property, witness, "operation append", "operation get", "operation put"], original: found.yaml, hash: d9bb2275f1f69b35, build: merged.exe, plan: b445006383c58ad8}
