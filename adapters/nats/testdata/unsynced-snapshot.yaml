# Raft snapshots are not synced, even with sync_interval: always. After a power loss no server's metadata has the
# stream, and each deletes it as an orphan.
# https://github.com/nats-io/nats-server/pull/5848
version: 1
scenario: nats
params: {release: v2.10.22, sync: always, power-loss: false, operations: 40, seconds: 20}
seed: 5
faults:
  - crash: {target: [n1, n2, n3], model: lose-all}
    at: 19.8s
    for: 200ms
workload: drawn
expect: {verdict: violated, properties: {"always: the stream still exists": violated}}
