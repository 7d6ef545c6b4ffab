version: 1
scenario: raft-single-change
params: {nodes: 4, clients: 1, keys: 4, ops: 200, script: true, reads: log, prevote: true, checkquorum: true, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65535, trailing: -1, every: 30ms, mix: all, pace: steady, scale: 1}
seed: 86183
faults:
  - partition: {groups: [[n1, n2], [n3, n4]]}
    at: 150ms
    for: 60ms
  - isolate: {target: leader, was: n3}
    at: 260ms
    moment: {timeout: kv.reshapeDue}
    for: 500ms
  - crash: {target: follower, was: n4}
    at: 310ms
    moment: {syncing: raft/raft.AppendReply}
    for: 550ms
  - partition: {groups: [[n2, n3], [n1, n4]]}
    at: 760ms
    for: 330ms
workload:
  - {op: c1#1, get: {key: k4}, at: 30ms}
expect: {verdict: violated, properties: {raft.leader-completeness: violated, panic: violated}, near: {broken: 0, of: 100, distinct: true}, futures: {broken: 7, of: 509, distinct: true, after: 6, hash: 6f029058abb9b495}, original: found.yaml, hash: 994994bbe8ce93c4, build: merged.exe, plan: d3b5d6fd9fde5084}
