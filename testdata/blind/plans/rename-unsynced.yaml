# The power fails after some pushes.
version: 1
scenario: go-test/example.com/blind/registry.TestRegistry
seed: 1
faults:
  - crash: {target: n1, model: lose-all}
    at: 1500ms
    for: 20ms
