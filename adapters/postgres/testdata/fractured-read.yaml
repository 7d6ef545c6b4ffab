# c1 commits between the two reads of c2.
version: 1
scenario: postgres-isolation
params: {isolation: read-committed, clients: 2, think: 200ms}
seed: 1
faults: []
workload:
  - {op: c1#1, txn: [append x 1, append y 2], at: 1s}
  - {op: c2#1, txn: [r x, r y], at: 1300ms}
