version: 1
scenario: compose
params: {format: 1, files: "compose.yaml,compose.sim.yaml", latency: "300µs", timeout: 1s, fault_phase: 15s, recovery_phase: 1m10s, long_fault: 1m0s, warm_up: 150ms, boots: "n1=20 n2=70 n3=2 n4=3", boot_seed: 1}
seed: 1
semantics: 8
file_system: ext4
start: 13ms
calm: true
faults:
  - crash: {target: n4, model: keep-all}
    at: 200ms
    for: 100µs
workload: {c1: 1} # each of these clients is ended after so many operations
expect: {verdict: stalled, properties: {exactly-once: stalled}, causes: ["exactly-once: missing shipment"]}
