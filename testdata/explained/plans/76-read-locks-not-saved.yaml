version: 1
scenario: mvcc
params: {isolation: serializable, values: registers, shards: 3, clients: 8, keys: 4, ops: 120, steps: 4}
seed: 298
semantics: 6
min_chaos: 110.84256ms
max_chaos: 110.84256ms
calm: true
faults:
  - crash: {target: n2, model: torn-tail} # step 33
    at: 107.342557ms
    for: 1ns
overrides:
  - draw: {node: c7, kind: think, op: 1, k: 1} # at the start
    value: 12.269516ms
  - draw: {node: c8, kind: think, op: 1, k: 1} # at the start
    value: 25.745958ms
  - draw: {node: c8, kind: transaction, op: 1, k: 2} # in step 2
    value: 3
  - draw: {node: c8, kind: transaction, op: 1, k: 3} # in step 2
    value: 0
  - sync: {node: n2, file: log, k: 1} # in step 6
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 6
    latency: 500µs
  - sync: {node: n1, file: log, k: 1} # in step 8
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 8
    latency: 500µs
  - draw: {node: c7, kind: think, op: 2, k: 1} # in step 10
    value: 40.304386ms
  - draw: {node: c7, kind: transaction, op: 2, k: 3} # in step 12
    value: 0
  - sync: {node: n4, file: log, k: 1} # in step 16
    latency: 500µs
  - sync: {node: n4, file: directory, k: 1} # in step 16
    latency: 500µs
  - sync: {node: n1, file: log, k: 2} # in step 18
    latency: 500µs
  - draw: {node: c7, kind: think, op: 3, k: 1} # in step 20
    value: 440.4µs
  - draw: {node: c7, kind: transaction, op: 3, k: 2} # in step 21
    value: 1
  - draw: {node: c7, kind: transaction, op: 3, k: 6} # in step 21
    value: 1
  - draw: {node: c7, kind: transaction, op: 3, k: 7} # in step 21
    value: 0
  - draw: {node: c7, kind: transaction, op: 3, k: 9} # in step 21
    value: 1
  - sync: {node: n2, file: log, k: 2} # in step 29
    latency: 500µs
  - sync: {node: n3, file: log, k: 1} # in step 30
    latency: 4.000003ms
  - message: {from: c7, to: n1, type: mvcc.begin, k: 1} # step 3; sent in step 1
    latency: 33.328254ms
  - message: {from: c8, to: n1, type: mvcc.begin, k: 1} # step 28; sent in step 2
    latency: 80.096599ms
  - message: {from: n1, to: c7, type: mvcc.snapshot, k: 1} # step 4; sent in step 3
    latency: 1ms
  - message: {from: c7, to: n1, type: mvcc.commit, k: 1} # step 5; sent in step 4
    latency: 1ms
  - message: {from: n1, to: n2, type: mvcc.prepare, k: 1} # step 6; sent in step 5
    latency: 1ms
  - message: {from: n2, to: n1, type: mvcc.vote, k: 1} # step 8; sent in step 6
    latency: 1ms
  - message: {from: n1, to: c7, type: mvcc.decision, k: 1} # step 10; sent in step 8
    latency: 1ms
  - message: {from: c7, to: n1, type: mvcc.begin, k: 2} # step 13; sent in step 12
    latency: 1ms
  - message: {from: n1, to: c7, type: mvcc.snapshot, k: 2} # step 14; sent in step 13
    latency: 1ms
  - message: {from: c7, to: n1, type: mvcc.commit, k: 2} # step 15; sent in step 14
    latency: 1ms
  - message: {from: n1, to: n4, type: mvcc.prepare, k: 1} # step 16; sent in step 15
    latency: 1ms
  - message: {from: n4, to: n1, type: mvcc.vote, k: 1} # step 18; sent in step 16
    latency: 1ms
  - message: {from: n1, to: c7, type: mvcc.decision, k: 2} # step 20; sent in step 18
    latency: 1ms
  - message: {from: c7, to: n1, type: mvcc.begin, k: 3} # step 22; sent in step 21
    latency: 1ms
  - message: {from: n1, to: c7, type: mvcc.snapshot, k: 3} # step 23; sent in step 22
    latency: 1ms
  - message: {from: c7, to: n2, type: mvcc.read, k: 1} # step 24; sent in step 23
    latency: 1ms
  - message: {from: n2, to: c7, type: mvcc.version, k: 1} # step 25; sent in step 24
    latency: 1ms
  - message: {from: c7, to: n1, type: mvcc.commit, k: 3} # step 27; sent in step 25
    latency: 1ms
  - message: {from: n1, to: n3, type: mvcc.prepare, k: 1} # step 30; sent in step 27
    latency: 1.000001ms
  - message: {from: n1, to: n2, type: mvcc.prepare, k: 2} # step 29; sent in step 27
    latency: 1ms
  - message: {from: n1, to: c8, type: mvcc.snapshot, k: 1} # step 31; sent in step 28
    latency: 1.000001ms
  - message: {from: c8, to: n1, type: mvcc.commit, k: 1} # step 35; sent in step 31
    latency: 1.000001ms
  - message: {from: n1, to: n2, type: mvcc.prepare, k: 3} # step 36; sent in step 35
    latency: 1ms
workload: {c1: 0, c2: 0, c3: 0, c4: 0, c5: 0, c6: 0, c7: 3, c8: 1} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {strict-serializable: violated}, causes: ["strict-serializable: G2-item-process"], near: {broken: 0, of: 100, distinct: true}, futures: {broken: 10, of: 595, distinct: true}, original: found.yaml, hash: 5a296ac7bd408c42, build: merged.exe, plan: defbdf626a1a8d85}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {isolation: serializable, values: registers, shards: 1, clients: 8, keys: 4, ops: 120, steps: 4}
  seed: 56964
  faults:
    - crash: {target: [n1, n2], model: torn-tail}
      at: 700.101726ms
      for: 100µs
  workload:
    - {op: c1#1, txn: ["w k1 c6#1.1", "r k2", "w k3 c6#1.3", "w k3 c6#1.4"], at: 1.095673ms}
    - {op: c2#1, txn: ["r k4", "w k3 c8#1.2"], at: 3.969848ms}
    - {op: c3#1, txn: ["w k3 c2#1.1", "r k2", "r k3", "w k3 c2#1.4"], at: 8.512831ms}
    - {op: c4#1, txn: ["w k2 c4#1.1", "r k4", "w k1 c4#1.3", "w k4 c4#1.4"], at: 17.009629ms}
    - {op: c5#1, txn: ["w k1 c7#1.1", "r k1", "w k1 c7#1.3", "r k1"], at: 44.028678ms}
    - {op: c6#1, txn: ["r k1", "r k3", "w k1 c5#1.3"], at: 46.307303ms}
    - {op: c7#1, txn: ["w k3 c1#1.1"], at: 46.860615ms}
    - {op: c2#2, txn: ["r k2", "w k4 c8#2.2", "w k2 c8#2.3", "w k2 c8#2.4"], at: 61.573865ms}
    - {op: c1#2, txn: ["w k3 c6#2.1"], at: 65.772276ms}
    - {op: c4#2, txn: ["w k2 c4#2.1", "w k4 c4#2.2", "r k3", "w k1 c4#2.4"], at: 80.705257ms}
    - {op: c8#1, txn: ["w k2 c3#2.1", "r k2"], at: 109.572035ms}
    - {op: c6#2, txn: ["w k4 c5#2.1"], at: 127.028622ms}
    - {op: c7#2, txn: ["w k2 c1#2.1", "w k3 c1#2.2", "w k4 c1#2.3", "r k4"], at: 133.328712ms}
    - {op: c5#2, txn: ["w k1 c7#2.1", "w k1 c7#2.2"], at: 143.577061ms}
    - {op: c4#3, txn: ["w k3 c4#3.1", "r k1", "w k1 c4#3.3", "w k2 c4#3.4"], at: 157.313087ms}
    - {op: c6#3, txn: ["w k1 c5#3.1", "r k1", "r k1"], at: 164.62982ms}
    - {op: c5#3, txn: ["w k2 c7#3.1", "r k2", "w k1 c7#3.3", "w k4 c7#3.4"], at: 173.680981ms}
    - {op: c1#3, txn: ["r k1", "r k2", "w k2 c6#4.3", "w k3 c6#4.4"], at: 186.450754ms}
    - {op: c3#2, txn: ["w k3 c2#2.1", "r k3", "w k2 c2#2.3"], at: 199.943322ms}
    - {op: c8#2, txn: ["w k4 c3#3.1", "w k1 c3#3.2", "r k1"], at: 203.779403ms}
    - {op: c2#3, txn: ["r k3", "r k2", "w k4 c8#3.3"], at: 216.728222ms}
    - {op: c7#3, txn: ["r k3", "w k1 c1#3.2"], at: 219.519069ms}
    - {op: c6#4, txn: ["w k1 c5#4.1", "w k2 c5#4.2", "r k3", "r k1"], at: 241.735524ms}
    - {op: c5#4, txn: ["r k2", "w k2 c7#4.2"], at: 241.765676ms}
    - {op: c1#4, txn: ["r k3", "w k1 c6#5.2", "w k3 c6#5.3", "w k1 c6#5.4"], at: 250.998813ms}
    - {op: c3#3, txn: ["w k1 c2#3.1", "w k1 c2#3.2"], at: 267.146784ms}
    - {op: c7#4, txn: ["w k3 c1#4.1"], at: 286.273585ms}
    - {op: c5#5, txn: ["r k2", "w k3 c7#5.2", "w k4 c7#5.3"], at: 298.80101ms}
    - {op: c6#5, txn: ["w k2 c5#5.1"], at: 316.680813ms}
    - {op: c4#4, txn: ["w k4 c4#5.1"], at: 324.597338ms}
    - {op: c2#4, txn: ["w k2 c8#4.1", "w k3 c8#4.2"], at: 331.331132ms}
    - {op: c3#4, txn: ["w k1 c2#4.1", "r k2"], at: 354.506668ms}
    - {op: c7#5, txn: ["w k2 c1#5.1", "r k4"], at: 356.12247ms}
    - {op: c8#3, txn: ["w k1 c3#5.1"], at: 367.664549ms}
    - {op: c4#5, txn: ["w k4 c4#6.1", "w k1 c4#6.2", "r k1"], at: 373.64809ms}
    - {op: c6#6, txn: ["r k1", "w k3 c5#6.2", "r k2", "w k3 c5#6.4"], at: 380.370396ms}
    - {op: c8#4, txn: ["r k3", "w k1 c3#6.2", "r k4", "w k3 c3#6.4"], at: 407.633663ms}
    - {op: c5#6, txn: ["r k4", "w k2 c7#6.2", "r k2"], at: 408.05763ms}
    - {op: c1#5, txn: ["w k4 c6#7.1", "r k3", "w k4 c6#7.3", "w k4 c6#7.4"], at: 417.691307ms}
    - {op: c3#5, txn: ["r k1", "r k3", "w k3 c2#5.3", "w k1 c2#5.4"], at: 431.546515ms}
    - {op: c7#6, txn: ["r k4", "r k2", "w k2 c1#6.3"], at: 456.97202ms}
    - {op: c4#6, txn: ["w k4 c4#7.1", "r k1", "r k2", "r k1"], at: 464.778088ms}
    - {op: c1#6, txn: ["w k1 c6#8.1", "r k4"], at: 475.967087ms}
    - {op: c6#7, txn: ["w k4 c5#7.1"], at: 479.466601ms}
    - {op: c8#5, txn: ["w k2 c3#7.1", "r k3", "w k3 c3#7.3", "w k3 c3#7.4"], at: 484.220719ms}
    - {op: c3#6, txn: ["r k1", "r k4", "r k4"], at: 490.303709ms}
    - {op: c5#7, txn: ["w k1 c7#7.1"], at: 505.122726ms}
    - {op: c2#5, txn: ["w k1 c8#6.1"], at: 513.49204ms}
    - {op: c7#7, txn: ["r k4"], at: 555.055317ms}
    - {op: c3#7, txn: ["r k1", "r k1", "w k1 c2#7.3"], at: 563.705634ms}
    - {op: c2#6, txn: ["r k3", "w k1 c8#7.2", "r k3", "r k1"], at: 563.705634ms}
    - {op: c7#8, txn: ["w k3 c1#8.1"], at: 589.028138ms}
    - {op: c3#8, txn: ["r k3", "w k2 c2#8.2", "r k3", "w k2 c2#8.4"], at: 590.264101ms}
    - {op: c6#8, txn: ["r k4", "r k3", "w k1 c5#8.3", "w k4 c5#8.4"], at: 611.454818ms}
    - {op: c8#6, txn: ["w k1 c3#8.1", "w k2 c3#8.2", "r k1", "r k3"], at: 621.616815ms}
    - {op: c2#7, txn: ["w k3 c8#8.1"], at: 660.452174ms}
    - {op: c7#9, txn: ["r k4", "w k2 c1#9.2", "w k5 c1#9.3"], at: 663.947402ms}
    - {op: c1#7, txn: ["w k4 c6#11.1"], at: 688.531911ms}
    - {op: c1#8, txn: ["r k2", "r k4", "r k4"], at: 700.102726ms}
