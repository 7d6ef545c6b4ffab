version: 1
scenario: raft
params: {nodes: 3, clients: 1, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
seed: 9
calm: true
faults:
  - isolate: {target: leader, was: n1} # after step 15
    at: 280ms
    for: 250ms
  - filter: {type: raft/raft.Append, to: [n1]} # after step 15
    at: 280ms
    for: 780ms
workload:
  - {op: c1#1, put: {key: k1}, at: 280ms}
expect: {verdict: violated, properties: {raft.leader-completeness: violated, progress: unknown, panic: violated}, causes: ["raft.leader-completeness: … leads term … without entry …, which … committed in term …", "panic: raft: a leader overwrites a committed entry, in raft.(*Node).merge, called by raft.(*Node).answer"], near: {broken: 2, of: 100, distinct: true}, seeds: {broken: 3, of: 50, distinct: true, failed: [2, 17, 50], params: {nodes: 5, clients: 3, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}}, tested: [checker, property, witness, "operation append", "operation cas", "operation delete", "operation get", "operation put"], original: found.yaml, hash: e84a255d337d7019, build: merged.exe, plan: ded43a7827560f1b, seal: f8f8d4b1}
