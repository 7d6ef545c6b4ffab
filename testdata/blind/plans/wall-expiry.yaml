# The wall clocks of the caches are behind, and they are cut off from the origin.
version: 1
scenario: go-test/example.com/blind/leasecache.TestLeaseCache
seed: 1
faults:
  - clock_offset: {target: [n2, n3], by: -450ms}
    at: 100ms
    for: 4000ms
  - partition: {groups: [[n1], [n2, n3]]}
    at: 1500ms
    for: 2000ms
