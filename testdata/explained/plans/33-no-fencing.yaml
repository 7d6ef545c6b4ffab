version: 1
scenario: lock-fencing
params: {clients: 2, locks: 2, ops: 120, ttl: 250ms, bound: 50000, snapshots: 0, pauses: 3}
seed: 6
calm: true
faults:
  - pause: {target: holder, was: c1}
    at: 371ms
    for: 241ms
workload:
  - {op: c1#1, try: {lock: l1}, at: 241ms}
  - {op: c2#1, acquire: {lock: l1, wait: 721.880039ms}, at: 463ms}
expect: {verdict: violated, properties: {lock.no-stale-write: violated}, near: {broken: 7, of: 100, distinct: true}, original: found.yaml, hash: 6d348154ece81f22, build: merged.exe, plan: fa69d614d0c4a7e3}
