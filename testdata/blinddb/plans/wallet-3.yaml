version: 1
scenario: go-test/example.com/blinddb/wallet.TestWallet
params: {latency: "300µs", timeout: 1s, fault_phase: 15s, recovery_phase: 1m10s, long_fault: 1m0s}
seed: 8
faults:
  - delay: {target: n3, way: out, peers: [n1], extra: 185ms}
    at: 600ms
    for: 2500ms
