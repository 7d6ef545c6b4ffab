version: 1
scenario: kv-hlc
params: {nodes: 3, clients: 2, keys: 5, ops: 1, skew: 300ms}
seed: 12
calm: true
faults:
  - clock_offset: {target: n1, by: 82.458ms} # before step 1
    at: 0s
workload:
  - {op: c1#1, put: {key: k3}, at: 0s}
  - {op: c2#1, delete: {key: k3}, at: 60ms}
expect: {verdict: violated, properties: {regular: violated}, near: {broken: 95, of: 100, distinct: true}, seeds: {broken: 3, of: 3, distinct: true, failed: [1, 2, 3], params: {nodes: 3, clients: 3, keys: 5, ops: 150, skew: 300ms}}, tested: [checker, property, races, "operation delete", "operation get", "operation put"], original: found.yaml, hash: e055f96939ba9adb, build: merged.exe, plan: 41fd0acf08c82565}
