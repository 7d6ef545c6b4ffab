version: 1
scenario: twopc
params: {participants: 1, clients: 1, accounts: 6, ops: 80, audits: 2, width: 3, decisions: raft, peers: true, batch: 1, snapshots: 0}
seed: 1
calm: true
faults: []
workload:
  - {op: c1#1, transfer: {a2: -51, a3: 26, a5: 25}, at: 0s}
expect: {verdict: violated, properties: {twopc.saved-before-said: violated, twopc.all-voted-yes: violated}, causes: ["twopc.saved-before-said: … reports that … is prepared before persisting it", "twopc.all-voted-yes: … commits … before … persists its yes vote"], near: {broken: 100, of: 100, distinct: true}, seeds: {broken: 3, of: 3, distinct: true, failed: [1, 2, 3], params: {participants: 3, clients: 4, accounts: 6, ops: 80, audits: 2, width: 3, decisions: raft, peers: true, batch: 1, snapshots: 0}}, tested: [checker, "operation audit", "operation transfer"], original: found.yaml, hash: 38120379e0de485c, build: merged.exe, plan: e553309121d72d25, seal: ce16512a}
