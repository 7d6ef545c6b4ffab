version: 1
scenario: shard-move
params: {nodes: 3, groups: 2, replicas: 2, snapshots: 0, clients: 3, keys: 9, ops: 200, moves: 10, reads: log}
seed: 1
calm: true
faults: []
workload:
  - {op: c1#1, put: {key: k5}, at: 290ms}
  - {op: c1#2, get: {key: k5}, at: 290ms}
expect: {verdict: violated, properties: {linearizable: violated}, causes: ["linearizable: stale read"], near: {broken: 8, of: 100, distinct: true}, seeds: {broken: 2, of: 10, distinct: true, failed: [2, 10], params: {nodes: 5, groups: 3, replicas: 3, snapshots: 0, clients: 3, keys: 9, ops: 200, moves: 10, reads: log}}, tested: [checker, property, witness, races, restart, "operation append", "operation cas", "operation delete", "operation get", "operation put"], original: found.yaml, hash: e2e10eb61bb24555, build: merged.exe, plan: 41ad53ca10493d65, seal: 2f8795f6}
