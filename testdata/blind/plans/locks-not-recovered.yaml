# A shard restarts with a transaction in doubt.
version: 1
scenario: go-test/example.com/blind/twopc.TestTwoPhaseCommit
seed: 1
faults:
  - filter: {type: twopc.decision, to: [n2]}
    at: 200ms
    for: 500ms
  - crash: {target: n2, model: lose-all}
    at: 400ms
    for: 20ms
