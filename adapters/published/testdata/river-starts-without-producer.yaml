# The app restarts, and its connection breaks at a LISTEN of Client.Start.
version: 1
scenario: go-test/distsim/adapters/published.TestHunt/river
params: {latency: 300µs, timeout: 1s, fault_phase: 10s, recovery_phase: 30s, long_fault: 1m}
seed: 1
semantics: 2
start: 2s
faults:
  - crash: {target: n2, model: keep-all}
    at: 2s
    for: 100ms
  - reset_connection: {type: "tcp:5432", from: [n2], to: [n1], contains: 'LISTEN "public.river_insert"'}
    at: 2.05s
    for: 1s
