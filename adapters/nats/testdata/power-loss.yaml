# With the default sync_interval, a power loss of all servers loses acknowledged messages, as documented.
version: 1
scenario: nats
params: {sync: 2m, power-loss: true, operations: 8, seconds: 4}
seed: 1
faults:
  - crash: {target: [n1, n2, n3], model: lose-all}
    at: 3s
    for: 100ms
workload: drawn
