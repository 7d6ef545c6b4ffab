version: 1
scenario: kv-sequential
params: {nodes: 3, clients: 2, keys: 1, ops: 300}
seed: 125
calm: true
faults:
  - flap: {down: 187.2ms, up: 475.9ms} # before step 1
    at: 126.607463ms
    for: 3s
workload:
  - {op: c1#1, delete: {key: k2}, at: 128.617105ms}
  - {op: c1#2, get: {key: k1}, at: 549.817816ms}
  - {op: c2#1, get: {key: k2}, at: 817.432193ms}
  - {op: c2#2, put: {key: k1}, at: 1.049124939s}
  - {op: c2#3, put: {key: k2}, at: 1.428840072s}
  - {op: c2#4, get: {key: k2}, at: 1.428840072s}
expect: {verdict: violated, properties: {sequential: violated}, causes: ["sequential: no common order"], near: {broken: 20, of: 73, distinct: true}, seeds: {broken: 0, of: 8, distinct: true, params: {nodes: 3, clients: 3, keys: 3, ops: 300}}, tested: [checker, property, witness, races, restart, "operation delete", "operation get", "operation put"], original: found.yaml, hash: 585f2ff472aa7a36, build: merged.exe, plan: ecbe56c57c862ac2, seal: 714c9044}
