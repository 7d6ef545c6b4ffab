# The power fails after a commit is acknowledged, and before it is on the disk. Only the audit reads the key.
version: 1
scenario: postgres-isolation
params: {synchronous-commit: false, clients: 1, operations: 1}
seed: 1
faults:
  - disk_stall: {target: n1}
    at: 900ms
    for: 400ms
  - crash: {target: n1}
    at: 1200ms
    for: 200ms
workload:
  - {op: c1#1, txn: [append k1 1], at: 1s}
