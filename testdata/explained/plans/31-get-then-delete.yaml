version: 1
scenario: lock
params: {clients: 2, locks: 2, ops: 80, ttl: 1s, bound: 50000, snapshots: 0, late: false}
seed: 195
calm: true
faults: []
workload:
  - {op: c1#1, acquire: {lock: l2, wait: 909.587377ms}, at: 200ms}
  - {op: c2#1, release: {lock: l2}, at: 200ms}
expect: {verdict: violated, properties: {lock.owner-removes: violated, linearizable: violated}, causes: ["lock.owner-removes: on …, a release by … removes … from …, which still holds it", "linearizable: released without a grant"], near: {broken: 45, of: 100, distinct: true}, seeds: {broken: 3, of: 6, distinct: true, failed: [3, 2, 6], params: {clients: 4, locks: 2, ops: 80, ttl: 1s, bound: 50000, snapshots: 0, late: false}}, tested: [checker, property, witness, restart, "operation acquire", "operation inspect", "operation release", "operation try"], original: found.yaml, hash: 1d96e2cce254ec2e, build: merged.exe, plan: 65caae422e9f4e6b, seal: 4a7fef4a}
