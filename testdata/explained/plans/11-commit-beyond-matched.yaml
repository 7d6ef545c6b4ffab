version: 1
scenario: raft
params: {nodes: 3, clients: 3, keys: 1, ops: 200, partial: false, reads: index, prevote: true, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 32, trailing: 0, changes: single, every: 30ms, mix: all, pace: steady, scale: 1}
seed: 12418
faults:
  - partition: {groups: [[n1], [n2]]}
    at: 193ms
    for: 311ms
workload:
  - {op: c2#1, get: {key: k1}, at: 37ms}
expect: {verdict: violated, properties: {raft.state-machine-safety: violated}, near: {broken: 2, of: 100, distinct: true}, futures: {broken: 10, of: 1477, distinct: true}, original: found.yaml, hash: 23ec360952205a79, build: merged.exe, plan: d3c38338aa55a674}
