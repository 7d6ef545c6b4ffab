version: 1
scenario: kv-eventual
params: {nodes: 5, clients: 3, keys: 5, ops: 150, crashes: false}
seed: 186
calm: true
faults:
  - partition: {target: [n1, n2]} # after step 27
    at: 168.771481ms
    for: 3s
workload:
  - {op: c2#6, put: {key: k1}, at: 0s}
  - {op: c2#28, delete: {key: k1}, at: 150ms}
  - {op: c2#32, get: {key: k1}, at: 170ms}
expect: {verdict: violated, properties: {regular: violated}, near: {broken: 50, of: 73, distinct: true}, seeds: {broken: 1, of: 26, distinct: true, failed: [27, 2], params: {nodes: 5, clients: 3, keys: 5, ops: 150, crashes: false}}, tested: [checker, property, witness, races, restart, "operation delete", "operation get", "operation put"], original: found.yaml, hash: 0453cfdd226b0ee0, build: merged.exe, plan: 603d1e5be59a6256}
