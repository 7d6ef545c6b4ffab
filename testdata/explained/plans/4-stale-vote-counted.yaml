version: 1
scenario: raft
params: {nodes: 3, clients: 1, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
seed: 4703
calm: true
faults:
  - clog: {target: n2, way: in} # after step 15
    at: 250ms
    for: 1.27s
workload: []
expect: {verdict: violated, properties: {raft.leader-completeness: violated, progress: unknown, panic: violated}, near: {broken: 50, of: 100, distinct: true}, seeds: {broken: 0, of: 15, distinct: true, params: {nodes: 5, clients: 3, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}}, tested: [checker, property, witness, "operation append", "operation cas", "operation delete", "operation get", "operation put"], original: found.yaml, hash: 0787a9cb012aa199, build: merged.exe, plan: 942e651473a5359d}
