version: 1
scenario: raft-lease
params: {nodes: 5, clients: 2, keys: 4, ops: 400, ppm: 200000, bound: 200000, heartbeat: 50ms, script: true, prevote: true, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: reads, pace: steady, scale: 1}
seed: 2430
calm: true
faults:
  - isolate: {target: leader, was: n1}
    at: 342.090225ms
    for: 691.7ms
  - isolate: {target: leader, was: n3}
    at: 1.033790225s
    for: 375ms
  - clock_drift: {target: n3, ppm: -200000}
    at: 0s
  - clock_drift: {target: n5, ppm: -200000}
    at: 0s
workload:
  - {op: c1#3, put: {key: k4}, at: 342.090225ms}
  - {op: c1#5, get: {key: k3}, at: 1.361516828s}
expect: {verdict: violated, properties: {raft.read-is-current: violated}, near: {broken: 0, of: 100, distinct: true}, seeds: {broken: 3, of: 65, distinct: true, failed: [34, 57, 65], params: {nodes: 5, clients: 4, keys: 4, ops: 400, ppm: 200000, bound: 200000, heartbeat: 50ms, script: true, prevote: true, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: reads, pace: steady, scale: 1}}, tested: [checker, property, witness, "operation get", "operation put"], original: found.yaml, hash: 92aac9a27bd83ea9, build: merged.exe, plan: e01bdf3a58b4b0ac}
