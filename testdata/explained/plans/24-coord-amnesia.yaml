version: 1
scenario: twopc
params: {participants: 1, clients: 1, accounts: 6, ops: 80, audits: 2, width: 2, decisions: alone, peers: false, batch: 1, snapshots: 0}
seed: 2
calm: true
faults: []
workload:
  - {op: c1#1, transfer: {a2: -18, a5: 18}, at: 0s}
expect: {verdict: violated, properties: {twopc.saved-before-said: violated}, causes: ["twopc.saved-before-said: … reports that … is committed before persisting it"], near: {broken: 100, of: 100, distinct: true}, seeds: {broken: 3, of: 3, distinct: true, failed: [2, 1, 3], params: {participants: 4, clients: 4, accounts: 6, ops: 80, audits: 2, width: 2, decisions: alone, peers: false, batch: 16, snapshots: 0}}, tested: [checker, "operation audit", "operation transfer"], original: found.yaml, hash: 70989ddc0d7986ab, build: merged.exe, plan: 157ff16d11cefb39, seal: 5ded3e0f}
