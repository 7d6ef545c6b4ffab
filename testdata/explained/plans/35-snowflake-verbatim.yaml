version: 1
scenario: snowflake-rollback
params: {nodes: 1, clients: 1, ops: 480, batch: 500, policy: wait, patience: 2s, back: 500ms}
seed: 1
calm: true
faults:
  - clock_step: {target: n1, by: -15.625ms} # after step 2
    at: 10ms
workload:
  - {op: c1#1, next_id: {count: 500}, at: 0s}
  - {op: c1#2, next_id: {count: 500}, at: 10ms}
expect: {verdict: violated, properties: {snowflake.increasing: violated, disjoint-id-ranges: violated}, causes: ["snowflake.increasing: … issues a smaller id than its previous one", "disjoint-id-ranges: overlapping id ranges"], near: {broken: 89, of: 100, distinct: true}, seeds: {broken: 3, of: 3, distinct: true, failed: [1, 2, 3], params: {nodes: 3, clients: 24, ops: 480, batch: 500, policy: wait, patience: 2s, back: 500ms}}, tested: [checker, property, witness, "operation ids"], original: found.yaml, hash: 6b799fe2eff41d3f, build: merged.exe, plan: c977609ebcde0b58, seal: 4e17a383}
