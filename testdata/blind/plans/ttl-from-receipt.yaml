# A grant arrives late, and then the cache is cut off from the origin.
version: 1
scenario: go-test/example.com/blind/leasecache.TestLeaseCache
seed: 2
faults:
  - hold: {target: n1, way: out, peers: [n2]}
    at: 300ms
    for: 480ms
  - partition: {groups: [[n1], [n2]]}
    at: 783ms
    for: 800ms
  - hold: {target: n1, way: out, peers: [n3]}
    at: 1900ms
    for: 480ms
  - partition: {groups: [[n1], [n3]]}
    at: 2383ms
    for: 800ms
  - hold: {target: n1, way: out, peers: [n2]}
    at: 3500ms
    for: 480ms
  - partition: {groups: [[n1], [n2]]}
    at: 3983ms
    for: 800ms
