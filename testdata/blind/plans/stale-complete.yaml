# One worker is paused beyond its lease, and wakes while the other has its job.
version: 1
scenario: go-test/example.com/blind/jobq.TestJobQueue
seed: 2
faults:
  - pause: {target: c2}
    at: 1000ms
    for: 1500ms
  - pause: {target: c3}
    at: 2200ms
    for: 800ms
