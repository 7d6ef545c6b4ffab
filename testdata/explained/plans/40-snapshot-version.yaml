version: 1
scenario: es-snapshot
params: {nodes: 1, snapshots: 0, clients: 1, every: 1, crashes: 3, accounts: 2}
seed: 88549
calm: true
faults:
  - crash: {target: c1, model: keep-all} # step 21
    at: 300ms
    for: 100µs
workload: drawn
expect: {verdict: violated, properties: {same-as-replay: violated}, causes: ["same-as-replay: wrong balance"], near: {broken: 22, of: 100, distinct: true}, seeds: {broken: 3, of: 5, distinct: true, failed: [3, 4, 5], params: {nodes: 3, snapshots: 0, clients: 2, every: 3, crashes: 4, accounts: 4}}, tested: [checker, property, witness, races, restart, "operation append", "operation read", "operation read_all"], original: found.yaml, hash: b52460028267f337, build: merged.exe, plan: 29129f0b0959c268, seal: dd50c2fa}
