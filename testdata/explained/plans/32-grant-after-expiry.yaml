version: 1
scenario: lock
params: {clients: 4, locks: 2, ops: 80, ttl: 1s, bound: 50000, snapshots: 0, late: false}
seed: 82
calm: true
faults: []
workload: drawn
expect: {verdict: violated, properties: {lock.no-stray-lock: violated, lock.first-come-first-served: violated, progress: stalled}, causes: ["lock.no-stray-lock: on … still belongs to …, whose lease has expired", "lock.first-come-first-served: … grants … to …, although … has waited longer", "progress: no operation completed within … after the faults stopped, although these servers were healthy: …"], near: {broken: 2, of: 100, distinct: true}, seeds: {broken: 3, of: 5, distinct: true, failed: [3, 4, 5], params: {clients: 4, locks: 2, ops: 80, ttl: 1s, bound: 50000, snapshots: 0, late: false}}, tested: [checker, property, witness, races, restart, "operation acquire", "operation inspect", "operation release", "operation try"], original: found.yaml, hash: c2f899769219b021, build: merged.exe, plan: 5338cf1fe20ffdf5, seal: aa7572e4}
