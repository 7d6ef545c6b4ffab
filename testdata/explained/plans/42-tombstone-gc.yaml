version: 1
scenario: kv-eventual
params: {nodes: 4, clients: 2, keys: 5, ops: 150, crashes: false}
seed: 2
calm: true
faults:
  - clog: {target: n4}
    at: 20ms
    for: 1.06s
  - delay: {extra: 0s..80.8ms}
    at: 140ms
    for: 90ms
  - partition_one_way: {target: n2, way: out}
    at: 240ms
    for: 1.27s
workload:
  - {op: c1#1, put: {key: k5}, at: 0s}
  - {op: c2#1, delete: {key: k5}, at: 80ms}
  - {op: c1#2, get: {key: k5}, at: 150ms}
expect: {verdict: violated, properties: {regular: violated}, near: {broken: 92, of: 100, distinct: true}, original: found.yaml, hash: e3932d76605deb20, build: merged.exe, plan: 72ebe9aca9ea784a}
