version: 1
scenario: go-test/example.com/blinddb/boxoffice.TestBoxOffice
params: {latency: "300µs", timeout: 1s, fault_phase: 15s, recovery_phase: 1m10s, long_fault: 1m0s}
seed: 1
faults:
  - hold: {target: n1, way: out, peers: [n2]}
    at: 900ms
    for: 700ms
  - hold: {target: n1, way: out, peers: [n3]}
    at: 2150ms
    for: 700ms
