version: 1
scenario: snowflake-epoch
params: {nodes: 1, clients: 1, ops: 480, batch: 500, policy: wait, patience: 2s, left: 1.5s}
seed: 1
calm: true
faults: []
workload:
  - {op: c1#1, next_id: {count: 500}, at: 1s}
expect: {verdict: violated, properties: {snowflake.saved-before-said: violated}, causes: ["snowflake.saved-before-said: … issues an id beyond its persisted high-water mark"], near: {broken: 75, of: 100, distinct: true}, seeds: {broken: 3, of: 4, distinct: true, failed: [2, 3, 4], params: {nodes: 3, clients: 24, ops: 480, batch: 500, policy: wait, patience: 2s, left: 1.5s}}, tested: [checker, property, witness, "operation ids"], original: found.yaml, hash: 3e3b22429ad16728, build: merged.exe, plan: 5940af80405182a1, seal: 44662705}
