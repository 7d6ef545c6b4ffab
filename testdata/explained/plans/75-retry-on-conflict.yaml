version: 1
scenario: mvcc
params: {isolation: snapshot-isolation, values: lists, shards: 1, clients: 2, keys: 4, ops: 120, steps: 4}
seed: 2
calm: true
faults: []
workload:
  - {op: c1#1, txn: ["append k3 c2#1.1", "r k3", "append k1 c2#1.3", "r k1"], at: 0s}
  - {op: c2#1, txn: ["append k1 c1#1.1", "r k3", "r k1", "append k1 c1#1.4"], at: 0s}
expect: {verdict: violated, properties: {snapshot-isolation: violated, strong-snapshot-isolation: violated}, near: {broken: 95, of: 100, distinct: true}, seeds: {broken: 3, of: 3, distinct: true, failed: [2, 1, 3], params: {isolation: snapshot-isolation, values: lists, shards: 4, clients: 4, keys: 4, ops: 120, steps: 4}}, tested: [checker, property, witness, races, restart, "operation txn"], original: found.yaml, hash: 33ebd4eecdc9d1d0, build: merged.exe, plan: 28e12bc4d114165d}
