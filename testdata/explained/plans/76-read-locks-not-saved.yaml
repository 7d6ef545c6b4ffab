version: 1
scenario: mvcc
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
expect: {verdict: violated, properties: {strict-serializable: violated, serializable: violated}, near: {broken: 0, of: 100, distinct: true}, futures: {broken: 10, of: 820, distinct: true}, original: found.yaml, hash: 650955a1a075f98e, build: merged.exe, plan: 96af07de82583a0e}
