# The coordinator loses power while it syncs a commit record.
version: 1
scenario: go-test/example.com/blind/twopc.TestTwoPhaseCommit
seed: 1
faults:
  - delay: {extra: 30ms, target: n1, way: in, peers: [n2, n3]}
    at: 100ms
    for: 300ms
  - disk_stall: {target: n1}
    at: 300ms
    for: 60ms
  - crash: {target: n1, model: lose-all}
    at: 350ms
    for: 20ms
