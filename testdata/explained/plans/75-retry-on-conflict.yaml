version: 1
scenario: mvcc
params: {isolation: snapshot-isolation, values: lists, shards: 1, clients: 2, keys: 4, ops: 120, steps: 4}
seed: 2
semantics: 6
min_chaos: 11.000003ms
max_chaos: 11.000003ms
calm: true
faults: []
overrides:
  - message: {from: c1, to: n1, type: mvcc.begin, k: 1} # step 1; sent at the start
    latency: 1.000001ms
  - message: {from: n1, to: c1, type: mvcc.snapshot, k: 1} # step 2; sent in step 1
    latency: 2ms
  - message: {from: c1, to: n2, type: mvcc.read, k: 1} # step 3; sent in step 2
    latency: 1ms
  - message: {from: n2, to: c1, type: mvcc.version, k: 1} # step 4; sent in step 3
    latency: 1ms
  - message: {from: c1, to: n1, type: mvcc.commit, k: 1} # step 6; sent in step 4
    latency: 1ms
  - message: {from: n1, to: n2, type: mvcc.prepare, k: 1} # step 7; sent in step 6
    latency: 1ms
workload:
  - {op: c1#1, txn: ["r k3", "append k3 c3#1.2", "append k1 c3#1.3"], at: 0s}
  - {op: c2#1, txn: ["append k3 c2#1.1", "r k3", "append k1 c2#1.3", "r k1"], at: 0s}
expect: {verdict: violated, properties: {snapshot-isolation: violated, strong-snapshot-isolation: violated}, causes: ["snapshot-isolation: incompatible-order", "strong-snapshot-isolation: incompatible-order"], near: {broken: 95, of: 100, distinct: true}, original: found.yaml, hash: fdb40f90d06e943f, build: merged.exe, plan: 05ae48c0c99954a1}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {isolation: snapshot-isolation, values: lists, shards: 1, clients: 2, keys: 4, ops: 120, steps: 4}
  seed: 2
  calm: true
  faults: []
  workload:
    - {op: c1#1, txn: ["r k3", "append k3 c3#1.2", "append k1 c3#1.3"], at: 0s}
    - {op: c2#1, txn: ["append k3 c2#1.1", "r k3", "append k1 c2#1.3", "r k1"], at: 0s}
