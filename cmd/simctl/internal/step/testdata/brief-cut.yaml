# n1, the primary, is cut off from the others for 120 ms. They take it for dead after 200 ms of silence.
version: 1
scenario: split-brain
params: {ops: 20}
seed: 1
faults:
  - partition: {groups: [[n1], [n2, n3, n4, n5]]}
    at: 500ms
    for: 120ms
