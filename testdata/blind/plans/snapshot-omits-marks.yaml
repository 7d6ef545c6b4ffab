# An acknowledgement is lost, and the collector restarts from a later snapshot.
version: 1
scenario: go-test/example.com/blind/meter.TestMeter
seed: 1
faults:
  - partition_one_way: {target: n1, way: out, peers: [n2]}
    at: 800ms
    for: 2800ms
  - crash: {target: n1, model: lose-all}
    at: 3500ms
    for: 20ms
