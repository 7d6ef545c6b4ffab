# Records are appended during a slow fsync, and the power fails soon after it.
version: 1
scenario: go-test/example.com/blind/jobq.TestJobQueue
seed: 1
faults:
  - disk_stall: {target: n1}
    at: 1000ms
    for: 500ms
  - disk_stall: {target: n1}
    at: 1500.5ms
    for: 200ms
  - crash: {target: n1, model: lose-all}
    at: 1600ms
    for: 20ms
