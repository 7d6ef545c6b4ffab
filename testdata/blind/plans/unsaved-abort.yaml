# The orchestrator crashes when only one of two holds has been released.
version: 1
scenario: go-test/example.com/blind/saga.TestSaga
seed: 1
faults:
  - partition: {groups: [[n1], [n3]]}
    at: 1000ms
    for: 1600ms
  - crash: {target: n1, model: lose-all}
    at: 2500ms
    for: 200ms
