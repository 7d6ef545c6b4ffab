version: 1
scenario: raft-lease
params: {nodes: 3, clients: 2, keys: 4, ops: 5, ppm: 500000, bound: 500000, heartbeat: 50ms, script: false, prevote: true, handover: 0s, batch: 1, window: 5, snapshots: 0, chunk: 1, trailing: -1, changes: none, every: 100ms, mix: all, pace: pauses, scale: 1}
seed: 94789
calm: true
faults:
  - crash: {target: n1, model: keep-all} # step 58
    at: 741.891ms
    for: 1µs
  - crash: {target: n3, model: keep-all} # step 60
    at: 741.893ms
    for: 1µs
workload: []
expect: {verdict: violated, properties: {raft.lease-is-exclusive: violated}, causes: ["raft.lease-is-exclusive: … of … voters would elect another leader while … holds its lease of term …"], near: {broken: 21, of: 100, distinct: true}, seeds: {broken: 3, of: 8, distinct: true, failed: [6, 5, 8], params: {nodes: 3, clients: 4, keys: 4, ops: 250, ppm: 500000, bound: 500000, heartbeat: 50ms, script: false, prevote: true, handover: 0s, batch: 64, window: 10, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: pauses, scale: 1}}, tested: [checker, property, witness, "operation append", "operation cas", "operation delete", "operation get", "operation put"], original: found.yaml, hash: d606997a8ed56dc0, build: merged.exe, plan: da0c2456b215a1cf, seal: 935e8f88}
