version: 1
scenario: raft-partial-prevote
params: {nodes: 5, clients: 1, keys: 4, ops: 200, partial: false, reads: log, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, mix: all, pace: steady}
seed: 1
calm: true
faults:
  - majorities_ring: {}
    at: 0s
    for: 4s
workload: []
expect: {verdict: violated, properties: {lasting-leader: violated}, causes: ["lasting-leader: … leads term …, the sixth leader since the links failed, although every server reaches a majority"], near: {broken: 100, of: 100, distinct: true}, seeds: {broken: 3, of: 3, distinct: true, failed: [1, 2, 3], params: {nodes: 5, clients: 3, keys: 4, ops: 200, partial: false, reads: log, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, mix: all, pace: steady}}, tested: [checker, "operation append", "operation cas", "operation delete", "operation get", "operation put"], original: found.yaml, hash: 557e8b271ee89522, build: merged.exe, plan: ce862f68798947e9, seal: 862b7f3d}
