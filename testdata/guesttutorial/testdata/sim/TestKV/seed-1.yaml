version: 1
scenario: go-test/distsim/testdata/guesttutorial.TestKV
params: {latency: 1ms, timeout: 100ms, fault_phase: 700ms}
seed: 1
faults: []
workload: drawn
expect: {verdict: violated, properties: {panic: violated}, hash: 94c69eb35c1840ca, build: sha256-2250555a67d9d27e4bcff69f1c32dbd0, plan: 41838a666b48ed95}
