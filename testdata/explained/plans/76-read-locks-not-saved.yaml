version: 1
scenario: mvcc
params: {isolation: serializable, values: registers, shards: 2, clients: 2, keys: 2, ops: 1, steps: 1}
seed: 43800
calm: true
faults:
  - crash: {target: n3, model: keep-all} # step 14
    at: 33.160297ms
    for: 100µs
workload:
  - {op: c1#1, txn: ["r k4", "w k4 c4#1.2", "r k1", "r k4"], at: 0s}
  - {op: c2#1, txn: ["r k4", "w k3 c1#1.2"], at: 0s}
  - {op: c1#2, txn: ["r k3", "r k3"], at: 7.695304ms}
expect: {verdict: violated, properties: {strict-serializable: violated}, causes: ["strict-serializable: G2-item-process"], near: {broken: 27, of: 100, distinct: true}, seeds: {broken: 0, of: 29, distinct: true, params: {isolation: serializable, values: registers, shards: 3, clients: 8, keys: 4, ops: 120, steps: 4}}, tested: [checker, property, witness, races, restart, "operation txn"], original: found.yaml, hash: 6922baccd4b1f2bc, build: merged.exe, plan: 90a6a1ebdc7b1206, seal: 09733c7c}
