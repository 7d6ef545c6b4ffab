version: 1
scenario: raft
params: {nodes: 2, clients: 1, keys: 1, ops: 198, partial: false, reads: index, prevote: false, checkquorum: true, handover: 0s, batch: 2, window: 0, snapshots: 0, chunk: 64, trailing: -1, changes: none, every: 30ms, mix: reads, pace: sparse, scale: 1}
seed: 41
calm: true
faults: []
workload:
  - {op: c1#1, get: {key: k1}, at: 100ms}
expect: {verdict: violated, properties: {raft.one-leader-per-term: violated, progress: unknown, panic: violated}, causes: ["raft.one-leader-per-term: … became leader of term …, which already had the leader …", "panic: raft: two leaders in one term, in raft.(*Node).heed, called by raft.(*Node).onAppend"], near: {broken: 10, of: 100, distinct: true}, seeds: {broken: 3, of: 3, distinct: true, failed: [2, 1, 3], params: {nodes: 3, clients: 2, keys: 8, ops: 200, partial: false, reads: index, prevote: false, checkquorum: true, handover: 0s, batch: 2, window: 0, snapshots: 0, chunk: 64, trailing: 0, changes: any, every: 30ms, mix: reads, pace: sparse, scale: 1}}, tested: [checker, property, witness, "operation get", "operation put"], original: found.yaml, hash: 320ea79d1db15bd1, build: merged.exe, plan: 566b661a73c70bf5, seal: 42a4dcab}
