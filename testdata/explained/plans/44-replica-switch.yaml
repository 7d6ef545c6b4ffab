version: 1
scenario: kv-sequential
params: {nodes: 3, clients: 3, keys: 3, ops: 300}
seed: 2
calm: true
faults:
  - clock_drift: {target: n1, ppm: -50000} # before step 1
    at: 0s
  - clog: {target: n2, way: in} # after step 102
    at: 800ms
    for: 230ms
  - flap: {down: 1.428µs, up: 475.9ms} # after step 140
    at: 1.03s
    for: 1.8ms
workload:
  - {op: c2#1, put: {key: k1}, at: 10ms}
  - {op: c3#13, get: {key: k1}, at: 770ms}
  - {op: c3#16, put: {key: k1}, at: 870ms}
  - {op: c3#17, put: {key: k2}, at: 950ms}
  - {op: c2#16, delete: {key: k2}, at: 980ms}
  - {op: c2#18, get: {key: k1}, at: 1.03s}
  - {op: c3#21, get: {key: k2}, at: 1.06s}
expect: {verdict: violated, properties: {sequential: violated}, near: {broken: 0, of: 100, distinct: true}, seeds: {broken: 3, of: 8, distinct: true, failed: [3, 7, 8], params: {nodes: 3, clients: 3, keys: 3, ops: 300}}, tested: [checker, property, witness, races, restart, "operation delete", "operation get", "operation put"], original: found.yaml, hash: bc76b76e06fc8f53, build: merged.exe, plan: eeb726d3a2295fd3}
