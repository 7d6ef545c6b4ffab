version: 1
scenario: raft-lease
params: {nodes: 3, clients: 2, keys: 4, ops: 400, ppm: 200000, bound: 200000, heartbeat: 50ms, script: true, prevote: true, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: reads, pace: steady, scale: 1}
seed: 3
calm: true
faults:
  - clock_drift: {target: n1, ppm: -200000} # before step 1
    at: 300ms
  - isolate: {target: leader, was: n1} # after step 29
    at: 400ms
    for: 400ms
workload:
  - {op: c1#1, get: {key: k4}, at: 600ms}
  - {op: c1#2, get: {key: k1}, at: 700ms}
expect: {verdict: violated, properties: {raft.read-is-current: violated}, causes: ["raft.read-is-current: … serves a read that misses a committed entry"], near: {broken: 5, of: 100, distinct: true}, seeds: {broken: 0, of: 26, distinct: true, failed: [34], params: {nodes: 5, clients: 4, keys: 4, ops: 400, ppm: 200000, bound: 200000, heartbeat: 50ms, script: true, prevote: true, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: reads, pace: steady, scale: 1}}, tested: [checker, property, witness, "operation get", "operation put"], original: found.yaml, hash: c3b41371f89e4678, build: merged.exe, plan: 7516f1ffba6ee4e1, seal: a891da47}
