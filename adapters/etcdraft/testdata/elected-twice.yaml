# A candidate with a slow disk leads term 1 by the votes of others, and crashes before its
# own vote is saved. It has forgotten the term, so it asks for the same votes again, gets
# them, and leads term 1 a second time, with another log.
version: 1
scenario: etcd-raft
params: {nodes: 3, clients: 5, keys: 1, async: true, prevote: false, checkquorum: false}
seed: 1
faults:
  - clock_freeze: {target: n2} # only n1 starts an election
    at: 0s
    for: 2s
  - clock_freeze: {target: n3}
    at: 0s
    for: 2s
  - disk_stall: {target: n1}
    at: 0s
    for: 700ms
  - filter: {type: raft/etcd.MsgApp, to: n3} # the first log reaches n2 alone
    at: 0s
    for: 700ms
  - crash: {target: n1}
    at: 700ms
    for: 5ms
workload: # c1 asks again, too, but one of the others is likely to be first
  - {op: c1#1, put: {key: k1}, at: 400ms}
  - {op: c2#1, put: {key: k1}, at: 950ms}
  - {op: c3#1, put: {key: k1}, at: 950ms}
  - {op: c4#1, put: {key: k1}, at: 950ms}
  - {op: c5#1, put: {key: k1}, at: 950ms}
