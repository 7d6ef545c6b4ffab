version: 1
scenario: raft-partial-prevote
params: {nodes: 5, clients: 1, keys: 1, ops: 2, partial: false, reads: log, batch: 2, window: 0, snapshots: 0, chunk: 2, trailing: -1, mix: all, pace: steady}
seed: 11
calm: true
faults:
  - majorities_ring: {}
    at: 300ms
    for: 2s
workload: []
expect: {verdict: violated, properties: {lasting-leader: violated}, near: {broken: 38, of: 100, distinct: true}, original: found.yaml, hash: b5ab6237c79d0aa1, build: merged.exe, plan: cc2be55d0fdaea38}
