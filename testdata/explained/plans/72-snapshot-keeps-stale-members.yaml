version: 1
scenario: raft-membership
params: {nodes: 3, clients: 1, keys: 1, ops: 200, reads: index, prevote: false, checkquorum: true, handover: 0s, batch: 1, window: 0, snapshots: 5, chunk: 64, trailing: 0, every: 200ms, mix: appends, pace: pauses, scale: 1}
seed: 4
calm: true
faults:
  - isolate: {target: leader, was: n2} # after step 15
    at: 190ms
    for: 1.16s
  - hold: {} # after step 44
    at: 710ms
    for: 290ms
workload: []
expect: {verdict: violated, properties: {raft.members-in-force: violated}, causes: ["raft.members-in-force: … uses other voters than its snapshot has"], near: {broken: 0, of: 100, distinct: true}, seeds: {broken: 3, of: 21, distinct: true, failed: [22, 6, 17, 21], params: {nodes: 5, clients: 6, keys: 1, ops: 200, reads: index, prevote: false, checkquorum: true, handover: 0s, batch: 1, window: 0, snapshots: 5, chunk: 64, trailing: 0, every: 200ms, mix: appends, pace: pauses, scale: 1}}, tested: [checker, property, witness, "operation append", "operation get"], original: found.yaml, hash: d84031b81873eafa, build: merged.exe, plan: 34d3fac2c5c98b60, seal: 3e1bce98}
