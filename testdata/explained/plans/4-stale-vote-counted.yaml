version: 1
scenario: raft
params: {nodes: 3, clients: 1, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
seed: 11
calm: true
faults:
  - clog: {target: any, was: n1} # after step 6
    at: 196ms
    for: 579ms
workload: []
expect: {verdict: violated, properties: {raft.leader-completeness: violated, progress: unknown, panic: violated}, causes: ["raft.leader-completeness: … leads term … without entry …, which … committed in term …", "panic: raft: a leader overwrites a committed entry, in raft.(*Node).merge, called by raft.(*Node).answer"], near: {broken: 7, of: 100, distinct: true}, seeds: {broken: 0, of: 15, distinct: true, params: {nodes: 5, clients: 3, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}}, tested: [checker, property, witness, "operation append", "operation cas", "operation delete", "operation get", "operation put"], original: found.yaml, hash: 8a51be2da8a0510d, build: merged.exe, plan: 904e5e570387ebda, seal: 9cca0c49}
