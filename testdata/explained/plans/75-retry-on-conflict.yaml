version: 1
scenario: mvcc
params: {isolation: snapshot-isolation, values: lists, shards: 1, clients: 2, keys: 4, ops: 120, steps: 4}
seed: 196
calm: true
faults: []
workload:
  - {op: c1#1, txn: ["r k4", "append k1 c2#5.2"], at: 0s}
  - {op: c2#1, txn: ["append k1 c3#4.1", "append k4 c3#4.2", "r k1"], at: 0s}
  - {op: c1#2, txn: ["r k2", "r k3", "r k1"], at: 20ms}
expect: {verdict: violated, properties: {snapshot-isolation: violated, strong-snapshot-isolation: violated}, causes: ["snapshot-isolation: incompatible-order", "strong-snapshot-isolation: incompatible-order"], near: {broken: 38, of: 100, distinct: true}, seeds: {broken: 3, of: 3, distinct: true, failed: [1, 2, 3], params: {isolation: snapshot-isolation, values: lists, shards: 3, clients: 4, keys: 4, ops: 120, steps: 4}}, tested: [checker, property, witness, races, restart, "operation txn"], original: found.yaml, hash: d100b560fbf8ca28, build: merged.exe, plan: 67a268fa11765ec9, seal: 26e22fd1}
