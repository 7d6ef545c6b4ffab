version: 1
scenario: kv-hlc
params: {nodes: 3, clients: 3, keys: 5, ops: 150, skew: 300ms}
seed: 104
calm: true
faults:
  - clock_offset: {target: n2, by: 70.799ms} # before step 1
    at: 1.03731ms
workload:
  - {op: c2#9, put: {key: k4}, at: 0s}
  - {op: c3#11, delete: {key: k4}, at: 60ms}
  - {op: c2#11, get: {key: k4}, at: 110ms}
expect: {verdict: violated, properties: {regular: violated}, causes: ["regular: stale read"], near: {broken: 92, of: 100, distinct: true}, seeds: {broken: 3, of: 3, distinct: true, failed: [1, 2, 3], params: {nodes: 3, clients: 3, keys: 5, ops: 150, skew: 300ms}}, tested: [checker, property, witness, races, "operation delete", "operation get", "operation put"], original: found.yaml, hash: b2c637e9516171be, build: merged.exe, plan: e558fca0f1ee1af2, seal: 3c4c991a}
