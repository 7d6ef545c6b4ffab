version: 1
scenario: raft-snapshot
params: {nodes: 6, clients: 1, keys: 4, ops: 13, reads: log, prevote: true, checkquorum: false, handover: 0s, batch: 1, window: 10, snapshots: 1, chunk: 64, trailing: 0, changes: single, every: 200ms, mix: all, pace: sparse, scale: 1, baddisk: true}
seed: 20
calm: true
faults:
  - disk_full: {target: n3}
    at: 590ms
    for: 10ms
workload:
  - {op: c1#1, put: {key: k1}, at: 3.04s}
expect: {verdict: violated, properties: {raft.replicas-catch-up: violated}, near: {broken: 0, of: 100, distinct: true}, seeds: {broken: 3, of: 15, distinct: true, failed: [12, 13, 15], params: {nodes: 7, clients: 3, keys: 4, ops: 200, reads: log, prevote: true, checkquorum: false, handover: 0s, batch: 1, window: 10, snapshots: 1, chunk: 64, trailing: 0, changes: single, every: 200ms, mix: all, pace: sparse, scale: 1, baddisk: true}}, tested: [checker, property, witness, "operation append", "operation cas", "operation delete", "operation get", "operation put"], original: found.yaml, hash: 915ac9f632d9d899, build: merged.exe, plan: 6185087452a9bab0}
