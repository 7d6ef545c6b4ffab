version: 1
scenario: raft-membership
params: {nodes: 5, clients: 1, keys: 4, ops: 99, reads: log, prevote: true, checkquorum: true, handover: 0s, batch: 64, window: 0, snapshots: 20, chunk: 32768, trailing: 0, every: 200ms, mix: all, pace: steady, scale: 1}
seed: 90091
calm: true
faults:
  - reorder: {ppm: 133675, window: 237ms}
    at: 53.2ms
    for: 384.9ms
  - delay: {extra: 135.8ms..160.3ms}
    at: 504.216372ms
    for: 529.2ms
  - partition: {target: minority, with: leader, was: [n1, n2]}
    at: 724.716372ms
    for: 620ms
workload:
  - {op: c1#1, get: {key: k2}, at: 244.9252ms}
expect: {verdict: violated, properties: {raft.one-leader-per-term: violated, raft.state-machine-safety: violated}, near: {broken: 0, of: 100, distinct: true}, futures: {broken: 10, of: 1193, distinct: true, after: 147, hash: ccf5728c7281ef38}, original: found.yaml, hash: d247cb7576e44659, build: merged.exe, plan: d795072a48c8dc17}
