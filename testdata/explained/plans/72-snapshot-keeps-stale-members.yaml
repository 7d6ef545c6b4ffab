version: 1
scenario: raft-membership
params: {nodes: 3, clients: 1, keys: 1, ops: 200, reads: index, prevote: true, checkquorum: true, handover: 0s, batch: 1, window: 0, snapshots: 5, chunk: 64, trailing: 0, every: 200ms, mix: appends, pace: pauses, scale: 1}
seed: 22
calm: true
faults:
  - isolate: {target: leader, was: n1} # after step 46
    at: 230ms
    for: 390ms
  - flap: {down: 15.66875ms, up: 344ms} # after step 46
    at: 230ms
    for: 460ms
workload:
  - {op: c1#1, append: {key: k1}, at: 20ms}
  - {op: c1#2, append: {key: k1}, at: 30ms}
expect: {verdict: violated, properties: {raft.members-in-force: violated}, near: {broken: 6, of: 100, distinct: true}, seeds: {broken: 1, of: 14, distinct: true, failed: [22, 6], params: {nodes: 5, clients: 6, keys: 1, ops: 200, reads: index, prevote: false, checkquorum: true, handover: 0s, batch: 1, window: 0, snapshots: 5, chunk: 64, trailing: 0, every: 200ms, mix: appends, pace: pauses, scale: 1}}, tested: [checker, property, witness, "operation append", "operation get"], original: found.yaml, hash: f2e2648b012989f0, build: merged.exe, plan: 204b8e023285a73e}
