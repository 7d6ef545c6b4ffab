version: 1
scenario: raft
params: {nodes: 3, clients: 2, keys: 4, ops: 200, partial: true, reads: index, prevote: true, checkquorum: true, handover: 0s, batch: 2, window: 0, snapshots: 20, chunk: 65536, trailing: 0, changes: none, every: 30ms, mix: appends, pace: bursts, scale: 1}
seed: 58
calm: true
faults:
  - clog: {target: n2, way: in}
    at: 3.476464845s
    for: 1.5s
  - crash: {target: dirty, was: n3, model: keep-prefix}
    at: 4.2s
    for: 3s
  - clock_freeze: {target: n2}
    at: 4.672949217s
    for: 3s
workload:
  - {op: c1#1, append: {key: k2}, at: 3.9s}
  - {op: c1#2, get: {key: k3}, at: 4s}
  - {op: c2#1, append: {key: k2}, at: 4.1s}
expect: {verdict: violated, properties: {raft.match-is-true: violated}, causes: ["raft.match-is-true: … counts entries that … has not persisted"], near: {broken: 0, of: 65, distinct: true}, seeds: {broken: 3, of: 47, distinct: true, failed: [1, 32, 47], params: {nodes: 3, clients: 3, keys: 4, ops: 200, partial: true, reads: index, prevote: true, checkquorum: true, handover: 0s, batch: 2, window: 0, snapshots: 20, chunk: 65536, trailing: 0, changes: none, every: 30ms, mix: appends, pace: bursts, scale: 1}}, tested: [checker, property, witness, races, "operation append", "operation get", "operation put"], original: found.yaml, hash: 06ea9e54406e406f, build: merged.exe, plan: e58096d0c0f8612d, seal: 02b49040}
