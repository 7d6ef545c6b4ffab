version: 1
scenario: lock-fencing
params: {clients: 2, locks: 1, ops: 120, ttl: 1s, bound: 50000, snapshots: 0, pauses: 3}
seed: 113
calm: true
faults:
  - pause: {target: holder, was: c2} # after step 88
    at: 176.660902ms
    for: 1.06s
workload: drawn
expect: {verdict: violated, properties: {lock.no-stale-write: violated}, near: {broken: 12, of: 100, distinct: true}, seeds: {broken: 3, of: 3, distinct: true, failed: [1, 2, 3], params: {clients: 4, locks: 2, ops: 120, ttl: 1s, bound: 50000, snapshots: 0, pauses: 3}}, tested: [checker, property, witness, races, restart, "operation acquire", "operation inspect", "operation release", "operation try"], original: found.yaml, hash: cf3213de4d7414a2, build: merged.exe, plan: a15d918c30656d26}
