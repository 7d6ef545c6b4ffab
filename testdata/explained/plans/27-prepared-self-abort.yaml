version: 1
scenario: twopc
params: {participants: 1, clients: 1, accounts: 2, ops: 2, audits: 2, width: 2, decisions: alone, peers: true, batch: 1, snapshots: 0}
seed: 13
calm: true
faults:
  - partition: {groups: [[n1], [n2]]} # after step 7
    at: 31.002658ms
    for: 281.2ms
workload:
  - {op: c1#1, audit: [a1, a2], at: 0s}
expect: {verdict: violated, properties: {twopc.agreement: violated}, near: {broken: 38, of: 100, distinct: true}, seeds: {broken: 3, of: 3, distinct: true, failed: [1, 2, 3], params: {participants: 3, clients: 4, accounts: 6, ops: 80, audits: 2, width: 3, decisions: alone, peers: true, batch: 1, snapshots: 0}}, tested: [checker, property, witness, "operation audit", "operation transfer"], original: found.yaml, hash: 4b69689a3f75943a, build: merged.exe, plan: 8b7bbd5307213e66}
