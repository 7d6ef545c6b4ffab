# The last write of c1 times out, and c1 releases the lock. The write arrives after those of c2.
version: 1
scenario: redis-redlock
params: {duration: 3s}
seed: 1
faults:
  - hold: {target: n6, way: in, peers: [c1]}
    at: 1s
    for: 3s
  # c1 must not win the lock again before c2: without a token from the store it would keep it until it expires.
  - {hold: {target: n1, way: in, peers: [c1]}, at: 1.6s, for: 2.4s}
  - {hold: {target: n2, way: in, peers: [c1]}, at: 1.6s, for: 2.4s}
  - {hold: {target: n3, way: in, peers: [c1]}, at: 1.6s, for: 2.4s}
