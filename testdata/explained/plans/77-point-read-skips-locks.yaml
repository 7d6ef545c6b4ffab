version: 1
scenario: mvcc
params: {isolation: snapshot-isolation, values: registers, shards: 1, clients: 2, keys: 8, ops: 120, steps: 4}
seed: 1
calm: true
faults:
  - isolate: {target: n1} # after step 8
    at: 44ms
    for: 51ms
workload:
  - {op: c1#1, txn: ["r k5", "w k6 c2#1.2", "w k5 c2#1.3"], at: 0s}
  - {op: c2#1, txn: ["r k5"], at: 77ms}
expect: {verdict: violated, properties: {strong-snapshot-isolation: violated}, near: {broken: 44, of: 100, distinct: true}, seeds: {broken: 3, of: 8, distinct: true, failed: [1, 2, 8], params: {isolation: snapshot-isolation, values: registers, shards: 3, clients: 4, keys: 8, ops: 120, steps: 4}}, tested: [checker, property, witness, races, restart, "operation txn"], original: found.yaml, hash: e6d19b110ab35fc8, build: merged.exe, plan: c50f32b0565fbd1c}
