# A revocation overtakes a grant on another connection.
version: 1
scenario: go-test/example.com/blind/leasecache.TestLeaseCache
seed: 1
faults:
  - delay: {extra: 1ms..250ms, target: n1, way: out, peers: [n2, n3]}
    at: 300ms
    for: 3700ms
