version: 1
scenario: raft
params: {nodes: 5, clients: 3, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
seed: 1
faults:
  - clock_step: {target: leader, by: -325.5ms}
    at: 189.7ms
  - disk_stall: {target: n5}
    at: 299.4ms
    for: 1.0513s
  - disk_stall: {target: n3}
    at: 577.2ms
    for: 965.7ms
  - flap: {down: 67ms, up: 481ms, target: any, was: n4, way: out}
    at: 610.7ms
    for: 1.6059s
  - disk_stall: {target: leader, was: n1}
    at: 685.1ms
    for: 938.5ms
  - read_error: {target: leader, was: n1}
    at: 837.3ms
    for: 1.2115s
  - isolate: {target: any, was: n1, clients: true}
    at: 1.3704s
    for: 1.3747s
  - bandwidth: {bytes_per_second: 52000, queue: 4}
    at: 1.706s
    for: 388.7ms
  - slow: {target: any, was: n4, by: 2.9ms..7.7ms}
    at: 1.7072s
    for: 1.0237s
  - corrupt: {ppm: 11960, target: any, was: n4, way: in}
    at: 2.4716s
    for: 1.5009s
  - majorities_ring: {order: [n3, n2, n5, n4, n1]}
    at: 2.5246s
    for: 2.7716s
  - partition: {groups: [[n1, n4], [n2, n3]]}
    at: 2.9658s
    for: 2.3085s
  - bandwidth: {bytes_per_second: 36000, queue: 13, target: leader, way: out}
    at: 3.0145s
    moment: {syncing: raft/raft.AppendReply}
    for: 1.413s
  - isolate: {target: leader, was: n2}
    at: 3.1397s
    for: 3s
  - pause: {target: leader}
    at: 3.1397s
    moment: {synced: raft/raft.VoteReply}
    for: 657.6ms
  - swizzle_clog: {target: majority, was: [n2, n3, n5], step: 277.7ms}
    at: 3.6391s
    for: 2.5772s
  - corrupt: {ppm: 44400, target: any, was: n5}
    at: 3.7353s
    for: 1.9388s
  - isolate: {target: leader, was: n2}
    at: 3.8815s
    for: 3s
  - slow: {target: any, was: n5, by: 9.3ms..11.7ms}
    at: 3.8815s
    moment: {synced: raft/raft.AppendReply}
    for: 1.1443s
  - clock_step: {target: n1, by: 388.1ms}
    at: 3.9498s
  - flap: {down: 361.3ms, up: 318.7ms}
    at: 4.25s
    for: 2.2602s
  - flap: {down: 455.4ms, up: 478.4ms, target: leader, was: n2, way: in}
    at: 4.9539s
    for: 2.835s
  - clog: {target: leader, was: n2, way: in}
    at: 5.1987s
    for: 2.3207s
workload: drawn
expect: {verdict: holds, hash: 667257221a0f1763, build: sha256-045a1c493c4efb97647f3e4122e88ebc, plan: a6633d822213a82c}
