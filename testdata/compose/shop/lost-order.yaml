version: 1
scenario: compose
params: {format: 1, files: "compose.yaml,compose.sim.yaml", latency: "300µs", timeout: 1s, fault_phase: 20s, recovery_phase: 1m40s, long_fault: 1m0s, boots: "n1=20 n2=70 n3=2 n4=3"}
seed: 1
semantics: 3
file_system: ext4
start: 16ms
calm: true
faults:
  - crash: {target: n4}
    at: 2.4s
    for: 100µs
workload: {c1: 4} # each of these clients is ended after so many operations
expect: {verdict: stalled, properties: {exactly-once: stalled}, causes: ["exactly-once: missing shipment"]}
