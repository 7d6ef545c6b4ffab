version: 1
scenario: raft
params: {nodes: 4, clients: 1, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 10, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}
seed: 6
calm: true
faults:
  - isolate: {target: n1} # after step 126
    at: 770ms
    for: 350ms
workload: []
expect: {verdict: violated, properties: {raft.leader-completeness: violated, raft.one-leader-per-term: violated, panic: violated}, near: {broken: 1, of: 100, distinct: true}, seeds: {broken: 3, of: 10, distinct: true, failed: [1, 2, 10], params: {nodes: 5, clients: 2, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 10, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}}, tested: [checker, property, witness, "operation append", "operation get"], original: found.yaml, hash: f2afa3ead0000877, build: merged.exe, plan: c79d920abcecc286}
