# The agents restart, at some point right after a compaction.
version: 1
scenario: go-test/example.com/blind/meter.TestMeter
seed: 1
faults:
  - crash: {target: [n2, n3], model: keep-all}
    at: 1000ms
    for: 20ms
  - crash: {target: [n2, n3], model: keep-all}
    at: 1800ms
    for: 20ms
  - crash: {target: [n2, n3], model: keep-all}
    at: 2600ms
    for: 20ms
  - crash: {target: [n2, n3], model: keep-all}
    at: 3400ms
    for: 20ms
