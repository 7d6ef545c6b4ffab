# A leader of the metadata group has published an empty snapshot on its election. A server that has accepted an older
# term applies it again, deletes its replica of the stream, and then votes for a server that lacks the messages.
# https://github.com/nats-io/nats-server/pull/5700
version: 1
scenario: nats
params: {release: v2.10.22, sync: always, power-loss: false, operations: 40, seconds: 20}
seed: 41
faults:
  - partition: {groups: [[n1], [n2]]}
    at: 1.5s
    for: 7.5s
workload: {c1: 2, c2: 11, c3: 11}
expect: {verdict: violated, properties: {linearizable: violated}}
