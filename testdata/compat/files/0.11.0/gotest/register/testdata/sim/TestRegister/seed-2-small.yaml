version: 1
scenario: go-test/example.com/app/register.TestRegister
params: {latency: "500µs", timeout: 50ms, fault_phase: 1s}
seed: 2
calm: true
faults:
  - crash: {target: n1, model: keep-prefix} # step 3
    at: 10ms
    for: 100µs
workload: {c1: 2}
expect: {verdict: violated, properties: {linearizable: violated}, near: {broken: 47, of: 100, distinct: true}, seeds: {broken: 3, of: 21, distinct: true, failed: [2, 17, 21]}, tested: [checker, property, witness, restart, "operation read", "operation write"], original: seed-2.yaml, hash: 1e442465be66ecd8, build: sha256-7819da0a3b50a554cb740eee18b5553d, plan: 87d3ac621ab7ce5e}
