version: 1
scenario: raft
params: {nodes: 2, clients: 4, keys: 1, ops: 100, partial: true, reads: index, prevote: false, checkquorum: true, handover: 0s, batch: 2, window: 10, snapshots: 0, chunk: 65536, trailing: 0, changes: none, every: 30ms, mix: appends, pace: steady, scale: 1}
seed: 20136
faults: []
workload: []
expect: {verdict: stalled, properties: {progress: stalled}, near: {broken: 100, of: 100, distinct: true}, original: found.yaml, hash: 42109dea607ad7a9, build: merged.exe, plan: a100f6e5027c40a6}
