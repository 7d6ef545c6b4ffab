version: 1
scenario: mvcc
params: {isolation: serializable, values: lists, shards: 3, clients: 2, keys: 4, ops: 120, steps: 4}
seed: 83371
calm: true
faults:
  - partition: {groups: [[n1, n4], [n2, n3]]} # after step 8
    at: 26ms
    for: 3ms
  - partition_one_way: {target: [n1, n2], way: out, peers: [n3, n4]} # after step 10
    at: 32ms
    for: 29ms
  - crash: {target: n2, model: keep-all} # step 19
    at: 90ms
    for: 100µs
workload:
  - {op: c1#1, txn: ["append k4 c8#1.1", "append k2 c8#1.2", "r k4", "append k4 c8#1.4"], at: 0s}
  - {op: c2#1, txn: ["append k1 c7#1.1", "r k1", "r k3", "r k4"], at: 9ms}
  - {op: c1#2, txn: ["r k1"], at: 142ms}
expect: {verdict: violated, properties: {strict-serializable: violated}, near: {broken: 21, of: 100, distinct: true}, seeds: {broken: 0, of: 29, distinct: true, failed: [298], params: {isolation: serializable, values: registers, shards: 3, clients: 8, keys: 4, ops: 120, steps: 4}}, tested: [checker, property, witness, races, restart, "operation txn"], original: found.yaml, hash: 5ed3548e6822cfe3, build: merged.exe, plan: 3878a72e7a53de7b}
