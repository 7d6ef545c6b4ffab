# The workers look for abandoned jobs only once, a minute after they start. Later, Redis hands them jobs, but its replies are lost.
version: 1
scenario: go-test/distsim/adapters/published.TestHunt/asynq
params: {latency: 300µs, timeout: 1s, fault_phase: 20s, recovery_phase: 3m, long_fault: 1m}
seed: 1
semantics: 2
start: 62s
settle: 1s
faults:
  - partition_one_way: {target: n1, way: out}
    at: 63.9s
    for: 5s
