# A follower accepts entries from the leader of an older term, drops its log, and helps to commit a second message 1.
# https://github.com/nats-io/nats-server/pull/5661
version: 1
scenario: nats
params: {release: v2.10.22, sync: always, power-loss: false, operations: 40, seconds: 20}
seed: 62
faults:
  - pause: {target: n3}
    at: 356.361ms
    for: 1.697898s
  - partition: {groups: [[n1], [n2, n3]]}
    at: 2.05426s
    for: 7.500001s
  - partition: {groups: [[n3], [n1, n2]]}
    at: 9.554262s
    for: 268.264ms
  - partition: {groups: [[n3], [n1, n2]]}
    at: 9.822527s
    for: 4.230286s
  - pause: {target: n2}
    at: 14.052814s
    for: 303.978ms
  - partition: {groups: [[n2], [n1, n3]]}
    at: 14.356793s
    for: 985.905ms
  - partition: {groups: [[n2], [n1, n3]]}
    at: 15.342699s
    for: 402.4ms
  - partition: {groups: [[n2], [n1, n3]]}
    at: 15.816742s
    for: 522.083ms
workload: {c1: 8, c2: 0, c3: 0}
expect: {verdict: violated, properties: {linearizable: violated}}
