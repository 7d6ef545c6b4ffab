# One shard votes late, after the other has asked for the outcome.
version: 1
scenario: go-test/example.com/blind/twopc.TestTwoPhaseCommit
seed: 1
faults:
  - delay: {extra: 100ms, target: n3, way: out}
    at: 200ms
    for: 300ms
