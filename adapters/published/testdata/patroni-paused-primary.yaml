# The primary is paused until its successor has acknowledged commits, has been paused too, and has lost the lock.
# Its cache of etcd still calls it the leader, so it creates the missing key again, and the successor is rewound.
# Patroni's manual asks for a watchdog against such pauses, and this test has none.
version: 1
scenario: go-test/distsim/adapters/published.TestHunt/patroni
params: {latency: 300µs, timeout: 1s, fault_phase: 70s, recovery_phase: 30s, long_fault: 1m}
seed: 1
semantics: 2
start: 15s
faults:
  - pause: {target: leader}
    at: 16s
    for: 52s
  - pause: {target: leader}
    at: 44s
    for: 30s
