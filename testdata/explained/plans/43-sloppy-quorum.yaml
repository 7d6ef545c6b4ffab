version: 1
scenario: kv-eventual
params: {nodes: 5, clients: 3, keys: 5, ops: 150, crashes: false}
seed: 137
calm: true
faults:
  - partition: {target: [n1, n2]} # after step 27
    at: 170.146825ms
    for: 3s
workload:
  - {op: c2#6, put: {key: k1}, at: 0s}
  - {op: c2#28, delete: {key: k1}, at: 150ms}
  - {op: c2#32, get: {key: k1}, at: 170ms}
expect: {verdict: violated, properties: {regular: violated}, causes: ["regular: stale read"], near: {broken: 52, of: 73, distinct: true}, seeds: {broken: 1, of: 26, distinct: true, failed: [27, 2], params: {nodes: 5, clients: 3, keys: 5, ops: 150, crashes: false}}, tested: [checker, property, witness, races, restart, "operation delete", "operation get", "operation put"], original: found.yaml, hash: 12827b8d4292b16b, build: merged.exe, plan: 65f34cbd699b5485, seal: acb58667}
