version: 1
scenario: lock
params: {clients: 2, locks: 2, ops: 80, ttl: 1s, bound: 50000, snapshots: 0, late: false}
seed: 1
calm: true
faults: []
workload:
  - {op: c1#1, try: {lock: l1}, at: 0s}
  - {op: c2#1, acquire: {lock: l1, wait: 349.266132ms}, at: 40ms}
expect: {verdict: violated, properties: {lock.owner-removes: violated, lock.failed-try-changes-nothing: violated}, near: {broken: 87, of: 100, distinct: true}, original: found.yaml, hash: 66f02a03ecec75d0, build: merged.exe, plan: b9b289f6165a5f73}
