# n3 misses the prepares of n2, and an older accept of n1 comes late.
version: 1
scenario: go-test/example.com/blind/caspaxos.TestCASPaxos
seed: 2
faults:
  - filter: {type: caspaxos.prepare, from: [n2], to: [n3]}
    at: 10ms
    for: 2500ms
  - filter: {type: caspaxos.accept, from: [n2], to: [n1]}
    at: 10ms
    for: 2500ms
  - filter: {type: caspaxos.accept, from: [n1], to: [n2]}
    at: 10ms
    for: 2500ms
  - filter: {type: caspaxos.promise, from: [n2], to: [n1, n3]}
    at: 10ms
    for: 2500ms
  - delay: {extra: 30ms, target: n1, way: out, peers: [n3]}
    at: 10ms
    for: 2500ms
