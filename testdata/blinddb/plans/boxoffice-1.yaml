version: 1
scenario: go-test/example.com/blinddb/boxoffice.TestBoxOffice
params: {latency: "300µs", timeout: 1s, fault_phase: 15s, recovery_phase: 1m10s, long_fault: 1m0s}
seed: 1
faults:
  - pause: {target: n2}
    at: 800ms
    for: 1100ms
  - pause: {target: n3}
    at: 2400ms
    for: 1100ms
