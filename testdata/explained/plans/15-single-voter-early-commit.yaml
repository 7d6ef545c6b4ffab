version: 1
scenario: raft
params: {nodes: 1, clients: 1, keys: 1, ops: 200, partial: false, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 8, window: 0, snapshots: 3, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: rare-writes, pace: pauses, scale: 1}
seed: 7
calm: true
faults: []
workload:
  - {op: c1#1, get: {key: k1}, at: 0s}
expect: {verdict: violated, properties: {raft.commit-on-disk: violated, raft.match-is-true: violated}, causes: ["raft.commit-on-disk: … committed entry … of term …, which is on … of … disks", "raft.match-is-true: … counts entries that … has not persisted"], near: {broken: 100, of: 100, distinct: true}, seeds: {broken: 3, of: 3, distinct: true, failed: [7, 1, 2, 3], params: {nodes: 1, clients: 3, keys: 1, ops: 200, partial: false, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 8, window: 0, snapshots: 3, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: rare-writes, pace: pauses, scale: 1}}, tested: [checker, "operation get", "operation put"], original: found.yaml, hash: 2461507d41ce14ee, build: merged.exe, plan: 6aaddecf52385792, seal: f22d7963}
