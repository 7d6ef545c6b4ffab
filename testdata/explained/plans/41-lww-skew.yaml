version: 1
scenario: kv-hlc
params: {nodes: 3, clients: 2, keys: 5, ops: 1, skew: 300ms}
seed: 1
calm: true
faults:
  - clock_offset: {target: n1, by: 115.133ms}
    at: 0s
workload:
  - {op: c1#1, put: {key: k1}, at: 0s}
  - {op: c2#1, put: {key: k1}, at: 100ms}
expect: {verdict: violated, properties: {regular: violated}, near: {broken: 95, of: 100, distinct: true}, original: found.yaml, hash: 9e4bfe9c2f1dcb45, build: merged.exe, plan: d1c808775b377333}
