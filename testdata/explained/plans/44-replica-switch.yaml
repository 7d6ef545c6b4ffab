version: 1
scenario: kv-sequential
params: {nodes: 3, clients: 1, keys: 3, ops: 300}
seed: 2
calm: true
faults:
  - clock_drift: {target: n1, ppm: -25000}
    at: 0s
  - flap: {down: 187.2ms, up: 475.9ms}
    at: 320ms
    for: 210ms
workload:
  - {op: c1#1, put: {key: k1}, at: 290ms}
  - {op: c1#2, get: {key: k1}, at: 320ms}
expect: {verdict: violated, properties: {sequential: violated, read-your-writes: violated, causal: violated}, near: {broken: 12, of: 100, distinct: true}, original: found.yaml, hash: af0389af158370af, build: merged.exe, plan: 68fc4781544f800c}
