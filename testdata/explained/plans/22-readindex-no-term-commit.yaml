version: 1
scenario: raft
params: {nodes: 5, clients: 1, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}
seed: 14575
calm: true
faults:
  - hold: {target: [n1, n2], way: in, peers: [n3, n4, n5]}
    at: 154ms
    for: 33ms
  - hold: {target: n1, peers: [n2, n3, n4, n5]}
    at: 220ms
    for: 61ms
  - crash: {target: [n1, n3], model: keep-all}
    at: 281ms
    for: 28ms
workload:
  - {op: c1#1, get: {key: k1}, at: 45ms}
expect: {verdict: violated, properties: {raft.read-is-current: violated}, near: {broken: 2, of: 100, distinct: true}, futures: {broken: 10, of: 263, distinct: true}, original: found.yaml, hash: 04367150453bae7b, build: merged.exe, plan: b7cce4f5cbe3f383}
