version: 1
scenario: mvcc
params: {isolation: snapshot-isolation, values: registers, shards: 3, clients: 4, keys: 8, ops: 120, steps: 4}
seed: 39436
faults:
  - partition: {groups: [[n1], [n2, n3, n4]]}
    at: 40.325754ms
    for: 6ms
workload:
  - {op: c2#1, txn: ["w k1 c2#1.1", "w k2 c2#1.2", "r k8"], at: 0s}
  - {op: c4#2, txn: ["r k1"], at: 74.271356ms}
expect: {verdict: violated, properties: {strong-snapshot-isolation: violated}, near: {broken: 23, of: 100, distinct: true}, original: found.yaml, hash: d95e8e0ceedcaaac, build: merged.exe, plan: 684cbd2586484e85}
