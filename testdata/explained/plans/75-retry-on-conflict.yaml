version: 1
scenario: mvcc
params: {isolation: snapshot-isolation, values: lists, shards: 1, clients: 2, keys: 4, ops: 120, steps: 4}
seed: 2
calm: true
faults: []
workload:
  - {op: c1#1, txn: ["r k3", "append k3 c3#1.2", "append k1 c3#1.3"], at: 0s}
  - {op: c2#1, txn: ["append k3 c2#1.1", "r k3", "append k1 c2#1.3", "r k1"], at: 0s}
expect: {verdict: violated, properties: {snapshot-isolation: violated, strong-snapshot-isolation: violated}, near: {broken: 95, of: 100, distinct: true}, original: found.yaml, hash: cd8767212f1634e9, build: merged.exe, plan: 4b29017f05ccca7f}
