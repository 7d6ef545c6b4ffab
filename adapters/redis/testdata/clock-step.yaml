# c1 holds the lock from 0.3s to 1.3s, but a majority expires it early. c2 asks at 0.9s.
version: 1
scenario: redis-redlock
params: {hazard: clock, duration: 2s}
seed: 1
faults:
  - clock_step: {target: [n1, n2, n3], by: 3s}
    at: 500ms
