version: 1
scenario: raft-lease
params: {nodes: 3, clients: 2, keys: 3, ops: 125, ppm: 500000, bound: 500000, heartbeat: 50ms, script: false, prevote: true, handover: 0s, batch: 64, window: 10, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: pauses, scale: 1}
seed: 82929
calm: true
faults:
  - crash: {target: n1, model: keep-all} # step 40
    at: 457.402ms
    for: 1µs
  - crash: {target: n3, model: keep-all} # step 42
    at: 457.404ms
    for: 1µs
workload: []
expect: {verdict: violated, properties: {raft.lease-is-exclusive: violated}, near: {broken: 22, of: 100, distinct: true}, seeds: {broken: 3, of: 8, distinct: true, failed: [6, 5, 8], params: {nodes: 3, clients: 4, keys: 4, ops: 250, ppm: 500000, bound: 500000, heartbeat: 50ms, script: false, prevote: true, handover: 0s, batch: 64, window: 10, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: pauses, scale: 1}}, tested: [checker, property, witness, "operation append", "operation cas", "operation delete", "operation get", "operation put"], original: found.yaml, hash: b1189ac8c9469569, build: merged.exe, plan: 67fae59754485d82}
