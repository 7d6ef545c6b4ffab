# Each transaction reads the key that the other appends to.
version: 1
scenario: postgres-isolation
params: {isolation: repeatable-read, clients: 2, think: 200ms}
seed: 1
faults: []
workload:
  - {op: c1#1, txn: [r x, append y 1], at: 1s}
  - {op: c2#1, txn: [r y, append x 2], at: 1100ms}
