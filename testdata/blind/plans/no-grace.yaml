# The origin restarts quickly while the caches hold leases.
version: 1
scenario: go-test/example.com/blind/leasecache.TestLeaseCache
seed: 1
faults:
  - crash: {target: n1, model: keep-all}
    at: 1000ms
    for: 20ms
  - crash: {target: n1, model: keep-all}
    at: 2500ms
    for: 20ms
