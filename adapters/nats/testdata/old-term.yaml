# A follower accepts entries from the leader of an older term, drops its log, and helps to commit a second message 1.
# https://github.com/nats-io/nats-server/pull/5661
version: 1
scenario: nats
params: {release: v2.10.22, sync: always, power-loss: false, operations: 40, seconds: 20}
seed: 62
faults:
  - pause: {target: n3}
    at: 356ms
    for: 1.274s
  - partition: {groups: [[n1], [n2, n3]]}
    at: 1.63s
    for: 7.5s
  - partition: {groups: [[n3], [n1, n2]]}
    at: 9.13s
    for: 4.498s
  - pause: {target: n2}
    at: 13.628s
    for: 2.286s
workload: {c1: 7, c2: 0, c3: 0}
expect: {verdict: violated, properties: {linearizable: violated}, near: {broken: 1, of: 100, distinct: true}, hash: 57ad63edf1d44a04, build: sha256-56be672a08d6b516836a941aaface6cf+guests-0b30648b0229f381, plan: d32ab023f1d8f373}
