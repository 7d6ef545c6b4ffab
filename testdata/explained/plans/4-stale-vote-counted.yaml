version: 1
scenario: raft
params: {nodes: 5, clients: 1, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
seed: 2319
calm: true
faults:
  - flap: {down: 137.5ms, up: 313.2ms}
    at: 2.1223875s
    for: 3s
  - crash: {target: n5, model: keep-all}
    at: 1.922s
    for: 3s
  - filter: {type: raft/raft.VoteRequest}
    at: 2.2615s
    for: 226.996739ms
  - clog: {target: any, was: n4}
    at: 2.8848s
    for: 3s
workload: []
expect: {verdict: violated, properties: {raft.leader-completeness: violated, progress: unknown, panic: violated}, near: {broken: 0, of: 55, distinct: true}, futures: {broken: 7, of: 726, distinct: true, after: 56, hash: 2d35f28efa426732}, seeds: {broken: 0, of: 109, distinct: true, params: {nodes: 5, clients: 3, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}}, tested: [checker, property, witness, "operation append", "operation cas", "operation delete", "operation get", "operation put"], original: found.yaml, hash: 52defdbffeeac886, build: merged.exe, plan: 825afdaa7cd39e9c}
