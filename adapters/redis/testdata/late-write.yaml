# The last write of c1 times out, and c1 releases the lock. The write arrives after those of c2.
version: 1
scenario: redis-redlock
params: {duration: 3s}
seed: 1
faults:
  - hold: {target: n6, way: in, peers: [c1]}
    at: 1s
    for: 3s
