version: 1
scenario: mvcc
params: {isolation: snapshot-isolation, values: lists, shards: 1, clients: 2, keys: 2, ops: 59, steps: 2}
seed: 15327
faults: []
workload:
  - {op: c1#1, txn: ["append k1 c3#10.1"], at: 0s}
  - {op: c2#1, txn: ["r k1"], at: 33ms}
expect: {verdict: violated, properties: {strong-snapshot-isolation: violated}, causes: ["strong-snapshot-isolation: G-single-realtime"], near: {broken: 2, of: 100, distinct: true}, seeds: {broken: 2, of: 5, distinct: true, failed: [5, 3], params: {isolation: snapshot-isolation, values: lists, shards: 4, clients: 4, keys: 2, ops: 120, steps: 2}}, tested: [checker, property, witness, races, restart, "operation txn"], original: found.yaml, hash: 4b535019480ea323, build: merged.exe, plan: 57d5f0355a268dfe, seal: ea1fc629}
