# n1 misses the accepts of the others, and the promises of n3 arrive after their rounds have ended.
version: 1
scenario: go-test/example.com/blind/caspaxos.TestCASPaxos
seed: 1
faults:
  - filter: {type: caspaxos.accept, from: [n2, n3], to: [n1]}
    at: 10ms
    for: 2500ms
  - filter: {type: caspaxos.promise, from: [n2], to: [n1]}
    at: 10ms
    for: 2500ms
  - delay: {extra: 1ms..150ms, target: n3, way: out, peers: [n1]}
    at: 10ms
    for: 2500ms
