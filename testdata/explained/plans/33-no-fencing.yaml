version: 1
scenario: lock-fencing
params: {clients: 2, locks: 1, ops: 120, ttl: 1s, bound: 50000, snapshots: 0, pauses: 3}
seed: 1
calm: true
faults:
  - pause: {target: holder, was: c1}
    at: 340ms
    for: 1.06s
workload: drawn
expect: {verdict: violated, properties: {lock.no-stale-write: violated}, causes: ["lock.no-stale-write: … accepts a write to … from …, a former holder"], near: {broken: 64, of: 100, distinct: true}, seeds: {broken: 3, of: 3, distinct: true, failed: [1, 2, 3], params: {clients: 4, locks: 2, ops: 120, ttl: 1s, bound: 50000, snapshots: 0, pauses: 3}}, tested: [checker, property, witness, races, restart, "operation acquire", "operation inspect", "operation release", "operation try"], original: found.yaml, hash: bb8fbc4547826da4, build: merged.exe, plan: 7f259f3460e01145, seal: b7747962}
