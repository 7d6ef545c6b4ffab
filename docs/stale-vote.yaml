version: 1
scenario: raft
params: {nodes: 3, clients: 1, keys: 3, ops: 199, reads: log, prevote: false, snapshots: 0, window: 0, handover: 0s, checkquorum: false, partial: false, batch: 64}
seed: 10749
calm: true
faults:
  - clog: {target: any, was: n2}
    at: 170ms
    for: 530ms
workload: []
expect: {verdict: violated, properties: {raft.leader-completeness: violated, progress: unknown, panic: violated}, near: {broken: 5, of: 100, distinct: true}, hash: 245f1993e8307617, build: sha256-f5265709845fbcdf02088cd457810c24, plan: 6e9240c941e571d6}
