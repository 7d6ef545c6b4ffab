version: 1
scenario: raft-snapshot
params: {nodes: 3, clients: 2, keys: 4, ops: 199, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 2, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: all, pace: steady, scale: 1, baddisk: false}
seed: 14607
faults: []
workload:
  - {op: c1#1, get: {key: k3}, at: 0s}
  - {op: c2#2, append: {key: k4}, at: 0s}
expect: {verdict: violated, properties: {raft.state-machine-safety: violated}, causes: ["raft.state-machine-safety: … diverge after applying the same entries"], near: {broken: 46, of: 100, distinct: true}, seeds: {broken: 3, of: 3, distinct: true, failed: [1, 2, 3], params: {nodes: 5, clients: 3, keys: 4, ops: 200, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 10, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: all, pace: steady, scale: 1, baddisk: false}}, tested: [checker, property, witness, "operation append", "operation get", "operation put"], original: found.yaml, hash: fd42bf705af8f54c, build: merged.exe, plan: 7b6a679de7ae913a, seal: bb824f7e}
