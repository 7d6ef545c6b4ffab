version: 1
scenario: lock
params: {clients: 2, locks: 2, ops: 80, ttl: 1s, bound: 50000, snapshots: 0, late: false}
seed: 186
calm: true
faults: []
workload:
  - {op: c1#1, try: {lock: l1}, at: 0s}
  - {op: c2#1, acquire: {lock: l1, wait: 349.266132ms}, at: 40ms}
expect: {verdict: violated, properties: {lock.owner-removes: violated, lock.failed-try-changes-nothing: violated}, causes: ["lock.owner-removes: on …, a refused request by … removes … from …, which still holds it", "lock.failed-try-changes-nothing: … refuses … to …, but changes its owner"], near: {broken: 89, of: 100, distinct: true}, seeds: {broken: 3, of: 3, distinct: true, failed: [1, 2, 3], params: {clients: 4, locks: 2, ops: 80, ttl: 1s, bound: 50000, snapshots: 0, late: false}}, tested: [checker, property, witness, restart, "operation acquire", "operation release", "operation try"], original: found.yaml, hash: 2ababd8dbe8faea5, build: merged.exe, plan: c9fbe55cfb0c7441, seal: 54d9c026}
