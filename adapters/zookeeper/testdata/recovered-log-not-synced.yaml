# n1 is killed after it has written a transaction, and before that is synced. It reads it again from the page cache,
# and appends the next ones to a new log. A power loss then leaves a hole between the two logs.
version: 1
scenario: zookeeper
semantics: 2
params: {duration: 3s}
seed: 1
start: 2s
faults:
  - crash: {target: n1, model: keep-all}
    after: {sync: {node: n1, file: data/version-2/log.100000001, k: 18}}
    for: 100ms
  - crash: {target: n1}
    at: 4.5s
    for: 100ms
