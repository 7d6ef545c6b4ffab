# n3 is the only link between two proposers, and loses power between a promise and an older accept.
version: 1
scenario: go-test/example.com/blind/caspaxos.TestCASPaxos
seed: 43
faults:
  - partition: {groups: [[n1], [n2]]}
    at: 10ms
    for: 1000ms
  - delay: {extra: 30ms, target: n3, way: in, peers: [n1, n2]}
    at: 10ms
    for: 1000ms
  - crash: {target: n3, model: lose-all}
    at: 60ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 80ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 100ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 120ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 140ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 160ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 180ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 200ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 220ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 240ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 260ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 280ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 300ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 320ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 340ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 360ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 380ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 400ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 420ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 440ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 460ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 480ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 500ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 520ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 540ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 560ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 580ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 600ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 620ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 640ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 660ms
    for: 0.1ms
  - crash: {target: n3, model: lose-all}
    at: 680ms
    for: 0.1ms
