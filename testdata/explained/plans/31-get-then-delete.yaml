version: 1
scenario: lock
params: {clients: 1, locks: 2, ops: 80, ttl: 1s, bound: 50000, snapshots: 0, late: false}
seed: 3
calm: true
faults:
  - delay: {extra: 0s..500ms, target: c1, way: in}
    at: 0s
    for: 1.1s
workload:
  - {op: c1#1, acquire: {lock: l2, wait: 1.856760823s}, at: 0s}
  - {op: c1#2, release: {lock: l2}, at: 1.1s}
expect: {verdict: violated, properties: {lock.owner-removes: violated}, near: {broken: 24, of: 100, distinct: true}, original: found.yaml, hash: 6775fe5715229390, build: merged.exe, plan: 1ece15c34a99403c}
