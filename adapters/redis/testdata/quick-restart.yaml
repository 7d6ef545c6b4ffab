# c1 holds the lock from 0.3s to 1.3s, but a majority forgets it. c2 asks at 0.9s.
version: 1
scenario: redis-redlock
params: {hazard: restart, duration: 4s}
seed: 1
faults:
  - crash: {target: [n1, n2, n3]}
    at: 500ms
    for: 100ms
