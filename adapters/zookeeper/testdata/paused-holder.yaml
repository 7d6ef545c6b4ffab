# c1 takes the lock at 2s, and is paused until its session has expired and c2 has written.
version: 1
scenario: zookeeper-lock
semantics: 2
params: {duration: 2.2s, section: 900ms}
seed: 1
start: 2s
faults:
  - pause: {target: c1}
    at: 2.15s
    for: 2s
