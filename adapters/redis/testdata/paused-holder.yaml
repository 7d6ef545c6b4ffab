# c1 takes the lock at 0.3s, and is paused until after it has expired.
version: 1
scenario: redis-redlock
params: {hazard: pause, duration: 3s}
seed: 1
faults:
  - pause: {target: c1}
    at: 500ms
    for: 2500ms
