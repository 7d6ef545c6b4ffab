version: 1
scenario: es-snapshot
params: {nodes: 1, snapshots: 0, clients: 1, every: 1, crashes: 1, accounts: 1}
seed: 406
calm: true
faults:
  - crash: {target: c1, model: keep-all} # step 24
    at: 300ms
    for: 100µs
workload: {c1: 8, c2: 7}
expect: {verdict: violated, properties: {same-as-replay: violated}, near: {broken: 6, of: 100, distinct: true}, seeds: {broken: 3, of: 5, distinct: true, failed: [3, 4, 5], params: {nodes: 3, snapshots: 0, clients: 2, every: 3, crashes: 4, accounts: 4}}, tested: [checker, property, witness, races, restart, "operation append", "operation read", "operation read_all"], original: found.yaml, hash: 918b868dd8ce933f, build: merged.exe, plan: 78d502c4803657cb}
