# The control of quick-restart.yaml: the servers stay down until the lock has expired.
version: 1
scenario: redis-redlock
params: {duration: 4s}
seed: 1
faults:
  - crash: {target: [n1, n2, n3]}
    at: 500ms
    for: 2s
