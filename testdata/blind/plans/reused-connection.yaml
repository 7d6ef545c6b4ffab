# A reply comes after the timeout, and later the collector loses power.
version: 1
scenario: go-test/example.com/blind/meter.TestMeter
seed: 1
faults:
  - pause: {target: n1}
    at: 800ms
    for: 900ms
  - crash: {target: n1, model: lose-all}
    at: 2800ms
    for: 400ms
