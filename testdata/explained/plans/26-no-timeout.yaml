version: 1
scenario: twopc
params: {participants: 1, clients: 1, accounts: 2, ops: 1, audits: 1, width: 2, decisions: alone, peers: true, batch: 1, snapshots: 0}
seed: 24011
max_chaos: 1.5s
faults: []
workload: {c1: 0} # each of these clients is ended after so many operations
expect: {verdict: stalled, properties: {progress: stalled}, causes: ["progress: no operation completed within … after the faults stopped, although these servers were healthy: …"], near: {broken: 0, of: 100, distinct: true}, seeds: {broken: 3, of: 3, distinct: true, failed: [3, 1, 2], params: {participants: 4, clients: 8, accounts: 2, ops: 80, audits: 2, width: 2, decisions: alone, peers: true, batch: 4, snapshots: 0}}, tested: [checker, property, witness, "operation audit"], original: found.yaml, hash: b0dadb631723492f, build: merged.exe, plan: d51c0a8bfc72289a, seal: 54bf13e6}
