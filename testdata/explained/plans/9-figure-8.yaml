version: 1
scenario: raft
params: {nodes: 5, clients: 2, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}
seed: 21358
calm: true
faults:
  - isolate: {target: [n2, n3]}
    at: 170ms
    for: 50ms
workload:
  - {op: c1#1, append: {key: k1}, at: 20ms}
  - {op: c2#1, append: {key: k1}, at: 100ms}
expect: {verdict: violated, properties: {raft.commits-own-term: violated}, near: {broken: 3, of: 100, distinct: true}, original: found.yaml, hash: 22f6c49fd32e6b63, build: merged.exe, plan: c2230ccf6e7ce44a}
