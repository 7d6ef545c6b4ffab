version: 1
scenario: lock
params: {clients: 4, locks: 2, ops: 8, ttl: 1s, bound: 50000, snapshots: 0, late: false}
seed: 13
calm: true
faults:
  - delay: {extra: 0s..500ms, target: [c1, c2, c3, c4], way: in}
    at: 0s
    for: 3s
workload:
  - {op: c2#1, inspect: {lock: l1}, at: 0s}
  - {op: c3#1, acquire: {lock: l1, wait: 1.910546674s}, at: 0s}
  - {op: c3#2, acquire: {lock: l1, wait: 1.156323373s}, at: 1s}
  - {op: c2#2, acquire: {lock: l1, wait: 172.093744ms}, at: 1s}
expect: {verdict: violated, properties: {lock.no-stray-lock: violated}, near: {broken: 0, of: 73, distinct: true}, seeds: {broken: 3, of: 5, distinct: true, failed: [3, 4, 5], params: {clients: 4, locks: 2, ops: 80, ttl: 1s, bound: 50000, snapshots: 0, late: false}}, tested: [checker, property, witness, restart, "operation acquire", "operation inspect", "operation release", "operation try"], original: found.yaml, hash: 70c8fe9d2234f5fb, build: merged.exe, plan: 50bc93c86ac8f627}
