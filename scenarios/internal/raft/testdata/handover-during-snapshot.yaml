version: 1
scenario: raft-snapshot
params: {nodes: 5, clients: 6, keys: 10, ops: 200, reads: index, prevote: false, checkquorum: true, handover: 500ms, batch: 1, window: 10, snapshots: 3, chunk: 16, trailing: 5, changes: none, every: 200ms, mix: appends, pace: pauses, scale: 8, baddisk: false}
seed: 1003258
faults:
  - clock_drift: {target: any, was: n4, ppm: -18142}
    at: 0s
  - clock_drift: {target: n3, ppm: -2701}
    at: 0s
  - flap: {down: 302.3ms, up: 292.7ms, target: n3, way: in}
    at: 401.4ms
    for: 1.8468s
  - swizzle_clog: {target: majority, was: [n3, n4, n5], step: 25.9ms}
    at: 1.0023s
    for: 473.5ms
  - disk_full: {target: leader, was: n2}
    at: 1.0331s
    for: 1.5514s
  - duplicate: {ppm: 35671, target: any, was: n3, way: in}
    at: 5.4102s
    for: 2.8067s
  - sync_fail: {ppm: 627110, target: n3, keeps: some}
    at: 7.1208s
    for: 1.4962s
  - partition_one_way: {target: leader, was: n4, way: out}
    at: 8.6994s
    for: 2.8795s
  - disk_full: {target: follower, was: n1}
    at: 9.8868s
    moment: {synced: any}
    for: 1.4256s
  - partition_one_way: {target: leader, was: n2, way: out}
    at: 11.1185s
    for: 464.3ms
  - straggler: {to: [n4]}
    at: 11.3975s
    for: 1.4263s
  - disk_stall: {target: n4}
    at: 11.5505s
    for: 1.3711s
  - disk_full: {target: any, was: n1}
    at: 16.8504s
    for: 1.7296s
  - clog: {target: leader, was: n2, way: out}
    at: 17.2307s
    for: 2.8249s
  - flap: {down: 43.8ms, up: 164.7ms, target: leader, was: n3, way: out}
    at: 17.7859s
    for: 2.9905s
  - majorities_ring: {order: [n1, n4, n2, n3, n5]}
    at: 18.1221s
    for: 2.9928s
  - partition_one_way: {target: follower, was: n5, way: out}
    at: 20.9023s
    moment: {timeout: any}
    for: 897.9ms
  - disk_full: {target: leader, was: n5}
    at: 22.8478s
    for: 827.2ms
  - pause: {target: leader, was: n2}
    at: 24.8751s
    for: 1.0381s
  - slow: {target: dirty, was: n2, by: 1.7ms..18.2ms}
    at: 26.6264s
    for: 1.1143s
  - hold: {target: any, was: n4}
    at: 26.6372s
    for: 2.0765s
  - majorities_ring: {order: [n2, n4, n1, n3, n5]}
    at: 26.7615s
    for: 2.9022s
  - majorities_ring: {order: [n4, n5, n3, n1, n2]}
    at: 26.9289s
    for: 647.2ms
  - pause: {target: leader, was: n2}
    at: 28.9318s
    for: 2.7062s
  - duplicate: {ppm: 294150, target: leader, was: n2, way: out}
    at: 29.1834s
    for: 829.1ms
  - straggler: {to: [n4], count: 2}
    at: 29.5478s
    for: 2.5801s
  - clog: {target: n5}
    at: 31.3552s
    for: 1.6983s
  - pause: {target: leader, was: n3}
    at: 33.6859s
    for: 1.0839s
  - filter: {type: raft/raft.Append}
    at: 34.8007s
    for: 828.2ms
  - clock_freeze: {target: n4}
    at: 36.5424s
    for: 2.49s
  - partition_one_way: {target: n4, way: in}
    at: 39.9098s
    for: 345.4ms
  - clog: {target: n4, way: in}
    at: 41.0664s
    for: 2.0577s
  - bandwidth: {bytes_per_second: 20000, queue: 25, target: leader, was: n3, way: in}
    at: 41.5346s
    for: 2.2314s
workload: drawn
