version: 1
scenario: twopc
params: {participants: 2, clients: 1, accounts: 6, ops: 80, audits: 2, width: 3, decisions: alone, peers: true, batch: 1, snapshots: 0}
seed: 2561
faults: []
workload: []
expect: {verdict: stalled, properties: {progress: stalled}, near: {broken: 5, of: 100, distinct: true}, seeds: {broken: 3, of: 4, distinct: true, failed: [1, 2, 4], params: {participants: 3, clients: 4, accounts: 6, ops: 80, audits: 2, width: 3, decisions: alone, peers: true, batch: 1, snapshots: 0}}, tested: [checker, property, witness, "operation audit", "operation transfer"], original: found.yaml, hash: e86ccff120869223, build: merged.exe, plan: 2282becb14eeb733}
