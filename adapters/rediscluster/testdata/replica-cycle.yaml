# An old message of redis4 reaches redis1 after the operator has promoted redis4, and CLUSTER SHARDS follows it.
# The reset makes it the first on a new connection, which redis1 does not close when the next one is opened.
# See ../defects/stale-ping-makes-cycle.
version: 1
semantics: 2
scenario: compose
params: {profiles: operator}
seed: 45
start: 2.142s
settle: 1s
faults:
  - hold_connection: {type: "tcp:6379", from: [c3], to: [n1], contains: "CLUSTER SHARDS"}
    at: 2.2s
    for: 3.51s
  - reset_connection: {type: "tcp:16379", from: [n4], to: [n1]}
    at: 3.5s
    for: 100ms
  - hold_connection: {type: "tcp:16379", from: [n4], to: [n1]}
    at: 3.6s
    for: 2.1s
