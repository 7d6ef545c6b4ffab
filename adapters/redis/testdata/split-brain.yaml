# The primary keeps one Sentinel and one client.
# The pause lets one Sentinel stand for election first, since the other two may otherwise split their votes until the end.
version: 1
scenario: redis-sentinel
params: {duration: 14s}
seed: 1
faults:
  - partition: {groups: [[n1, n4, c1], [n2, n3, n5, n6, c2]]}
    at: 4s
    for: 10s
  - pause: {target: n5}
    at: 4s
    for: 500ms
