version: 1
scenario: raft
params: {nodes: 3, clients: 1, keys: 2, ops: 200, partial: true, reads: index, prevote: false, checkquorum: true, handover: 0s, batch: 2, window: 10, snapshots: 0, chunk: 65536, trailing: 0, changes: none, every: 30ms, mix: appends, pace: steady, scale: 1}
seed: 1
calm: true
faults: []
workload: []
expect: {verdict: stalled, properties: {progress: stalled}, near: {broken: 10, of: 10, distinct: true}, seeds: {broken: 1, of: 1, distinct: true, failed: [4, 1], params: {nodes: 7, clients: 8, keys: 2, ops: 200, partial: true, reads: index, prevote: false, checkquorum: true, handover: 0s, batch: 2, window: 10, snapshots: 0, chunk: 65536, trailing: 0, changes: none, every: 30ms, mix: appends, pace: steady, scale: 1}}, tested: [checker, "operation append"], original: found.yaml, hash: eae1917897798272, build: merged.exe, plan: 8c171a36306f2c6c}
