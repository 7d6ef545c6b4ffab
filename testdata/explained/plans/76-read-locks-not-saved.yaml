version: 1
scenario: mvcc
params: {isolation: serializable, values: lists, shards: 3, clients: 8, keys: 4, ops: 120, steps: 4}
seed: 94363
semantics: 5
min_chaos: 88.514141ms
calm: true
faults:
  - crash: {target: n3, model: keep-all} # step 8
    at: 8.000001ms
    for: 1ns
overrides:
  - sync: {node: n3, file: log, k: 1} # in step 6
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 6
    latency: 500µs
  - message: {from: c2, to: n1, type: mvcc.begin, k: 1} # step 1; sent at the start
    latency: 1ms
  - message: {from: n1, to: c2, type: mvcc.snapshot, k: 1} # step 2; sent in step 1
    latency: 1ms
  - message: {from: c2, to: n3, type: mvcc.read, k: 1} # step 3; sent in step 2
    latency: 1ms
  - message: {from: n3, to: c2, type: mvcc.version, k: 1} # step 4; sent in step 3
    latency: 1ms
  - message: {from: c2, to: n1, type: mvcc.commit, k: 1} # step 5; sent in step 4
    latency: 1ms
  - message: {from: n1, to: n2, type: mvcc.prepare, k: 1} # step 20; sent in step 5
    latency: 80.01212ms
  - message: {from: n1, to: n3, type: mvcc.prepare, k: 1} # step 6; sent in step 5
    latency: 1ms
workload:
  - {op: c2#1, txn: ["r k2", "append k1 c2#1.2"], at: 0s}
  - {op: c7#1, txn: ["append k2 c7#1.1"], at: 55ms}
  - {op: c4#2, txn: ["r k2", "r k1"], at: 80ms}
expect: {verdict: violated, properties: {strict-serializable: violated, serializable: violated}, causes: ["serializable: G2-item", "strict-serializable: G2-item"], near: {broken: 0, of: 100, distinct: true}, futures: {broken: 10, of: 820, distinct: true}, original: found.yaml, hash: 605214030e351bd1, build: merged.exe, plan: 5bfb71fc085bba26}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {isolation: serializable, values: lists, shards: 3, clients: 8, keys: 4, ops: 120, steps: 4}
  seed: 94363
  faults:
    - crash: {target: n3, model: keep-all}
      at: 56ms
      for: 100µs
    - partition: {groups: [[n2, n4], [n1, n3]]}
      at: 57ms
      for: 1ms
  workload:
    - {op: c2#1, txn: ["r k2", "append k1 c2#1.2"], at: 0s}
    - {op: c7#1, txn: ["append k2 c7#1.1"], at: 55ms}
    - {op: c4#2, txn: ["r k2", "r k1"], at: 80ms}
