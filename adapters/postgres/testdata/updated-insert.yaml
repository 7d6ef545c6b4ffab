# Write skew between c1 and c2. Before c2 reads the row that c1 has inserted, c3 updates it.
# PostgreSQL 12.3 then misses the conflict with c1, and 15 aborts c2.
version: 1
scenario: postgres-isolation
params: {isolation: serializable, clients: 3, think: 200ms}
seed: 1
faults: []
workload:
  - {op: c1#1, txn: [r x, append y 1], at: 1s}
  - {op: c2#1, txn: [append x 2, r x, r x, r y], at: 1100ms}
  - {op: c3#1, txn: [append y 3, r y, r y], at: 1550ms}
