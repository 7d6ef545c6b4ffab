version: 1
scenario: raft-snapshot
params: {nodes: 4, clients: 1, keys: 4, ops: 200, reads: log, prevote: true, checkquorum: false, handover: 0s, batch: 1, window: 10, snapshots: 1, chunk: 64, trailing: 0, changes: single, every: 200ms, mix: all, pace: sparse, scale: 1, baddisk: true}
seed: 10
calm: true
faults:
  - crash: {target: n3, model: keep-all}
    at: 300ms
    for: 290ms
  - disk_full: {target: n3}
    at: 590ms
    for: 10ms
workload: []
expect: {verdict: violated, properties: {raft.replicas-catch-up: violated}, causes: ["raft.replicas-catch-up: … does not catch up with its leader …"], near: {broken: 1, of: 100, distinct: true}, seeds: {broken: 3, of: 15, distinct: true, failed: [12, 13, 15], params: {nodes: 7, clients: 3, keys: 4, ops: 200, reads: log, prevote: true, checkquorum: false, handover: 0s, batch: 1, window: 10, snapshots: 1, chunk: 64, trailing: 0, changes: single, every: 200ms, mix: all, pace: sparse, scale: 1, baddisk: true}}, tested: [checker, property, witness, "operation append", "operation cas", "operation delete", "operation get", "operation put"], original: found.yaml, hash: ee00bc98e3975ca4, build: merged.exe, plan: 8e93ca4111d2ab68, seal: a2797e6c}
