# The disk stalls during a sweep, while a tag is on its way.
version: 1
scenario: go-test/example.com/blind/registry.TestRegistry
seed: 2
faults:
  - disk_stall: {target: n1}
    at: 1245ms
    for: 600ms
  - disk_stall: {target: n1}
    at: 2245ms
    for: 600ms
  - disk_stall: {target: n1}
    at: 3245ms
    for: 600ms
