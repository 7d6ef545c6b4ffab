version: 1
scenario: go-test/example.com/app/register.TestWith
params: {latency: "500µs", timeout: 50ms, fault_phase: 700ms, input: "[11,11,11]"}
seed: 1009918677
calm: true
faults:
  - crash: {target: n1}
    at: 10ms
    for: 100µs
workload: drawn
expect: {verdict: violated, properties: {linearizable: violated}, hash: fc79bec72b1f663f, build: sha256-7819da0a3b50a554cb740eee18b5553d, plan: fdca1e763ad12f9b}
