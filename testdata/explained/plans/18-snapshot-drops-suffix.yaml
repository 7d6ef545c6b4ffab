version: 1
scenario: raft-snapshot
params: {nodes: 5, clients: 3, keys: 4, ops: 200, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 10, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: all, pace: steady, scale: 1, baddisk: false}
seed: 259
faults:
  - pause: {target: leader, was: n3}
    at: 238.2ms
    for: 2.0044s
  - majorities_ring: {order: [n5, n2, n3, n4, n1]}
    at: 0s
    for: 1.2176s
  - swizzle_clog: {target: majority, was: [n3, n4, n5], step: 249.6ms}
    at: 492.825024ms
    for: 3s
workload:
  - {op: c1#1, put: {key: k2}, at: 5.626658ms}
  - {op: c3#1, get: {key: k4}, at: 13.478567ms}
  - {op: c2#1, put: {key: k3}, at: 33.186796ms}
  - {op: c2#2, get: {key: k3}, at: 247.306049ms}
  - {op: c1#2, get: {key: k2}, at: 573.021269ms}
  - {op: c3#2, cas: {key: k1, value: c3#2}, at: 581.752196ms}
  - {op: c2#3, put: {key: k1}, at: 592.292638ms}
  - {op: c2#4, get: {key: k3}, at: 660.47011ms}
  - {op: c3#3, delete: {key: k1}, at: 661.204501ms}
expect: {verdict: violated, properties: {raft.match-is-true: violated, progress: stalled}, causes: ["raft.match-is-true: … truncated its log to entry …, although …, leader of term …, has its acknowledgement of entry …", "progress: no operation completed within … after the faults stopped, although these servers were healthy: …"], near: {broken: 0, of: 81, distinct: true}, futures: {broken: 10, of: 80, distinct: true, after: 1334, hash: da7ff9dc1bc102ab}, seeds: {broken: 1, of: 102, distinct: true, failed: [26], params: {nodes: 5, clients: 3, keys: 4, ops: 200, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 10, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: all, pace: steady, scale: 1, baddisk: false}}, tested: [checker, property, witness, races, "operation append", "operation cas", "operation delete", "operation get", "operation put"], original: found.yaml, hash: 10f4dd6eb04f13a0, build: merged.exe, plan: 22278af8877b0015, seal: d4f78ddb}
