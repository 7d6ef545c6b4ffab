version: 1
scenario: lock
params: {clients: 2, locks: 1, ops: 5, ttl: 250ms, bound: 1, snapshots: 0, late: false}
seed: 65
calm: true
faults:
  - filter: {type: locks/lock.KeepAlive}
    at: 420ms
    for: 480ms
  - delay: {extra: 0s..250ms, target: [c2, c1], way: in}
    at: 0s
    for: 1.23s
workload:
  - {op: c1#1, acquire: {lock: l1, wait: 970.713373ms}, at: 270ms}
  - {op: c2#1, acquire: {lock: l1, wait: 1.221288013s}, at: 270ms}
expect: {verdict: violated, properties: {lock.no-stray-lock: violated, progress: stalled}, near: {broken: 13, of: 100, distinct: true}, original: found.yaml, hash: 217c34987054690b, build: merged.exe, plan: 373d99a62ecae5ee}
