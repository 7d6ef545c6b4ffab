# Both transactions read x before either appends to it.
version: 1
scenario: postgres-isolation
params: {isolation: read-committed, clients: 2, think: 200ms}
seed: 1
faults: []
workload:
  - {op: c1#1, txn: [r x, append x 1], at: 1s}
  - {op: c2#1, txn: [r x, append x 2], at: 1100ms}
