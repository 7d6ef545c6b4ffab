version: 1
scenario: mvcc
params: {isolation: snapshot-isolation, values: lists, shards: 1, clients: 2, keys: 2, ops: 8, steps: 2}
seed: 13
calm: true
faults:
  - partition: {groups: [[n1], [n2]]} # after step 6
    at: 31.000987ms
    for: 83.8ms
workload:
  - {op: c1#1, txn: ["append k2 c1#1.1", "append k1 c1#1.2"], at: 0s}
  - {op: c2#1, txn: ["r k1"], at: 70.032499ms}
expect: {verdict: violated, properties: {strong-snapshot-isolation: violated}, near: {broken: 36, of: 100, distinct: true}, seeds: {broken: 3, of: 5, distinct: true, failed: [5, 1, 3], params: {isolation: snapshot-isolation, values: lists, shards: 4, clients: 4, keys: 2, ops: 120, steps: 2}}, tested: [checker, property, witness, races, restart, "operation txn"], original: found.yaml, hash: 53334a542baf4676, build: merged.exe, plan: d9117490e0515533}
