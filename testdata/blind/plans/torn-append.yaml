# A power loss tears a record, and the server restarts again later.
version: 1
scenario: go-test/example.com/blind/jobq.TestJobQueue
seed: 1
faults:
  - disk_stall: {target: n1}
    at: 700ms
    for: 400ms
  - crash: {target: n1, model: torn-tail}
    at: 1090ms
    for: 20ms
  - crash: {target: n1, model: lose-all}
    at: 3500ms
    for: 20ms
