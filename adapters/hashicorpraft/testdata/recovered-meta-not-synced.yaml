# n2 is killed after it has written bbolt's meta page, and before that is synced. It reads it again from the page cache,
# and reuses pages of the previous state. A power loss then takes the meta page, and keeps those.
version: 1
scenario: hashicorp-raft
params: {sync: true, operations: 60, atomic-create: true}
seed: 11738
semantics: 2
start: 20ms
calm: true
faults:
  - crash: {target: n2, model: keep-all}
    at: 20.073794ms
    for: 187.500125ms
  - crash: {target: n2, model: keep-sectors}
    at: 207.574419ms
    for: 100µs
workload: {c1: 0, c2: 0, c3: 0}
