# A hold is retransmitted late, after its release has arrived on a new connection.
version: 1
scenario: go-test/example.com/blind/saga.TestSaga
seed: 1
faults:
  - partition: {groups: [[n1], [n3]]}
    at: 1000ms
    for: 2000ms
