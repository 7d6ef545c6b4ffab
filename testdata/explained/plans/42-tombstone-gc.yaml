version: 1
scenario: kv-eventual
params: {nodes: 4, clients: 2, keys: 5, ops: 150, crashes: false}
seed: 295
calm: true
faults:
  - clog: {target: n4}
    at: 0s
    for: 1.06s
  - partition_one_way: {target: n2, way: out}
    at: 321.552737ms
    for: 3s
workload:
  - {op: c1#1, put: {key: k5}, at: 0s}
  - {op: c2#1, delete: {key: k5}, at: 80ms}
  - {op: c1#2, get: {key: k5}, at: 150ms}
expect: {verdict: violated, properties: {regular: violated}, near: {broken: 66, of: 75, distinct: true}, seeds: {broken: 1, of: 27, distinct: true, failed: [11], params: {nodes: 5, clients: 3, keys: 5, ops: 150, crashes: false}}, tested: [checker, property, witness, races, restart, "operation delete", "operation get", "operation put"], original: found.yaml, hash: e5c558771501cdbe, build: merged.exe, plan: 8818649e8bbdc911}
