# app1 commits every row late. Meanwhile app2 commits later rows, and the subscribers move past them.
version: 1
scenario: go-test/distsim/adapters/published.TestHunt/watermill
params: {latency: 300µs, timeout: 1s, fault_phase: 50s, recovery_phase: 1m, long_fault: 1m}
seed: 1
semantics: 2
start: 5s
settle: 1s
faults:
  - stall: {target: n2, lines: ["watermill.publish+13"], by: 1s, always: true}
    at: 5s
    for: 40s
