version: 1
scenario: raft-snapshot
params: {nodes: 4, clients: 3, keys: 4, ops: 200, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 5, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: all, pace: steady, scale: 1, baddisk: false}
seed: 5988
faults: []
workload:
  - {op: c1#1, append: {key: k4}, at: 0s}
  - {op: c2#1, get: {key: k3}, at: 0s}
  - {op: c3#1, put: {key: k4}, at: 0s}
  - {op: c1#2, put: {key: k2}, at: 0s}
  - {op: c2#2, get: {key: k1}, at: 0s}
expect: {verdict: violated, properties: {raft.state-machine-safety: violated}, near: {broken: 5, of: 100, distinct: true}, seeds: {broken: 3, of: 3, distinct: true, failed: [1, 2, 3], params: {nodes: 5, clients: 3, keys: 4, ops: 200, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 10, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: all, pace: steady, scale: 1, baddisk: false}}, tested: [checker, property, witness, "operation append", "operation get", "operation put"], original: found.yaml, hash: c65f69fae88f8458, build: merged.exe, plan: a00cc1823bbe81c2}
