version: 1
scenario: raft
params: {nodes: 3, clients: 1, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
seed: 1
calm: true
faults: []
workload: []
expect: {verdict: stalled, properties: {progress: stalled}, causes: ["progress: no operation completed within … after the faults stopped, although these servers were healthy: …"], near: {broken: 10, of: 10, distinct: true}, seeds: {broken: 2, of: 2, distinct: true, failed: [1, 2], params: {nodes: 5, clients: 3, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}}, tested: [checker], original: found.yaml, hash: 04964717021475d7, build: merged.exe, plan: e39c95207956a48e, seal: 6e04d82e}
