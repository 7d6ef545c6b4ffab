version: 1
scenario: kv-eventual
params: {nodes: 5, clients: 3, keys: 5, ops: 150, crashes: false}
seed: 27
calm: true
faults:
  - partition: {target: [n1, n2]}
    at: 170ms
    for: 320ms
workload:
  - {op: c2#6, put: {key: k1}, at: 0s}
  - {op: c2#28, delete: {key: k1}, at: 150ms}
  - {op: c2#32, get: {key: k1}, at: 170ms}
expect: {verdict: violated, properties: {regular: violated}, near: {broken: 36, of: 100, distinct: true}, original: found.yaml, hash: 8ca15f2980525e29, build: merged.exe, plan: defd08603b23e8a4}
