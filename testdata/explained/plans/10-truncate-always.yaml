version: 1
scenario: raft
params: {nodes: 2, clients: 2, keys: 2, ops: 100, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 32767, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
seed: 7103
faults: []
workload: drawn
expect: {verdict: violated, properties: {raft.commit-on-disk: violated, raft.match-is-true: violated, progress: stalled}, causes: ["raft.commit-on-disk: … committed entry … of term …, which is on … of … disks", "raft.match-is-true: … counts entries that … has not persisted", "progress: no operation completed within … after the faults stopped, although these servers were healthy: …"], near: {broken: 44, of: 100, distinct: true}, seeds: {broken: 3, of: 9, distinct: true, failed: [1, 5, 9], params: {nodes: 5, clients: 3, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}}, tested: [checker, property, witness, races, "operation append", "operation cas", "operation delete", "operation get", "operation put"], original: found.yaml, hash: 75d02dbfea36de75, build: merged.exe, plan: 160340945703491e, seal: ccc5ca85}
