version: 1
scenario: kv-eventual
params: {nodes: 3, clients: 2, keys: 5, ops: 1, crashes: false}
seed: 47
calm: true
faults:
  - partition: {target: [n1, n2]} # after step 16
    at: 40ms
    for: 1.17s
workload:
  - {op: c2#1, put: {key: k5}, at: 0s}
  - {op: c1#2, delete: {key: k5}, at: 70ms}
expect: {verdict: violated, properties: {regular: violated}, causes: ["regular: stale read"], near: {broken: 92, of: 100, distinct: true}, seeds: {broken: 1, of: 27, distinct: true, failed: [11], params: {nodes: 5, clients: 3, keys: 5, ops: 150, crashes: false}}, tested: [checker, property, witness, races, restart, "operation delete", "operation get", "operation put"], original: found.yaml, hash: 45c9d802a498e2f5, build: merged.exe, plan: e8ac0781389e65f8, seal: a120b4c6}
