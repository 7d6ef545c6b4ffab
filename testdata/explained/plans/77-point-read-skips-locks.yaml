version: 1
scenario: mvcc
params: {isolation: snapshot-isolation, values: registers, shards: 3, clients: 4, keys: 8, ops: 120, steps: 4}
seed: 39436
semantics: 6
min_chaos: 85.271357ms
calm: true
faults: []
overrides:
  - message: {from: n1, to: n2, type: mvcc.decision, k: 1} # sent in step 11
    lost: true
  - message: {from: n1, to: n3, type: mvcc.decision, k: 1} # sent in step 11; only keeps its receiver idle
    lost: true
workload:
  - {op: c2#1, txn: ["w k1 c2#1.1", "w k2 c2#1.2", "r k8"], at: 0s}
  - {op: c4#2, txn: ["r k1"], at: 74.271356ms}
expect: {verdict: violated, properties: {strong-snapshot-isolation: violated}, causes: ["strong-snapshot-isolation: G-single-realtime"], near: {broken: 23, of: 100, distinct: true}, original: found.yaml, hash: 8ce60c08fce8eb9a, build: merged.exe, plan: 4d1f175b78d4c65a}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {isolation: snapshot-isolation, values: registers, shards: 3, clients: 4, keys: 8, ops: 120, steps: 4}
  seed: 39436
  faults:
    - partition: {groups: [[n1], [n2, n3, n4]]}
      at: 40.325754ms
      for: 6ms
  workload:
    - {op: c2#1, txn: ["w k1 c2#1.1", "w k2 c2#1.2", "r k8"], at: 0s}
    - {op: c4#2, txn: ["r k1"], at: 74.271356ms}
