version: 1
scenario: raft
params: {nodes: 5, clients: 3, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
seed: 14
faults: []
workload:
  - {op: c1#2, get: {key: k1}, at: 304ms}
  - {op: c3#2, put: {key: k4}, at: 304ms}
expect: {verdict: violated, properties: {raft.commit-on-disk: violated, raft.match-is-true: violated, progress: stalled}, near: {broken: 0, of: 100, distinct: true}, futures: {broken: 9, of: 2065, distinct: true}, original: found.yaml, hash: 5bdafb28f872cbb8, build: merged.exe, plan: b958ca9414c18cc1}
