version: 1
scenario: raft-lease
params: {nodes: 3, clients: 2, keys: 4, ops: 250, ppm: 500000, bound: 500000, heartbeat: 50ms, script: false, prevote: true, handover: 0s, batch: 64, window: 10, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: pauses, scale: 1}
seed: 82929
calm: true
faults:
  - crash: {target: n1, model: keep-all}
    at: 457.402ms
    for: 1µs
  - crash: {target: n3, model: keep-all}
    at: 457.404ms
    for: 1µs
workload: []
expect: {verdict: violated, properties: {raft.lease-is-exclusive: violated}, near: {broken: 22, of: 100, distinct: true}, original: found.yaml, hash: b1189ac8c9469569, build: merged.exe, plan: cc03a25de5f478e2}
