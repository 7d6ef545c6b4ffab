version: 1
scenario: raft
params: {nodes: 3, clients: 3, keys: 1, ops: 200, partial: false, reads: index, prevote: true, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 64, trailing: 0, changes: single, every: 30ms, mix: all, pace: steady, scale: 1}
seed: 39264
faults:
  - crash: {target: n1, model: keep-all}
    at: 168ms
    for: 100µs
  - partition: {groups: [[n3, c1, c2, c3], [n1, n2]]}
    at: 168ms
    for: 280ms
workload:
  - {op: c3#1, get: {key: k1}, at: 7ms}
expect: {verdict: violated, properties: {raft.state-machine-safety: violated, panic: violated}, near: {broken: 1, of: 100, distinct: true}, futures: {broken: 10, of: 1022, distinct: true, after: 7, hash: 6f029058abb9b495}, original: found.yaml, hash: 27202af6485cf034, build: merged.exe, plan: f6a2109f0518c347}
