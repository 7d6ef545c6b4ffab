version: 1
scenario: go-test/example.com/app/outage.TestRegions
params: {latency: 30ms, timeout: 3s, fault_phase: 1m40s}
seed: 2
calm: true
faults:
  - crash: {target: n1, model: keep-all} # step 22
    at: 800ms
    for: 100µs
workload: {c1: 2}
expect: {verdict: stalled, properties: {max-outage: stalled}, near: {broken: 10, of: 19, distinct: true}, seeds: {broken: 3, of: 6, distinct: true, failed: [1, 2, 6]}, tested: [property, witness, "operation request"], original: seed-1.yaml, hash: 7457b5c4718d5ad7, build: sha256-55a51bba2ccb9dc022a45c3abdd39fab, plan: f525a59e26b9a83c}
