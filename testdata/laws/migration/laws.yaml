costly: true
bugs:
  - {name: in-place, cause: "ids-increase: id out of order", from: 25}
  - {name: seeds-at-boot, cause: "unique-ids: repeated id", derived: repeated-id}
  - {name: needs-db, cause: "exit: api: connect: no such host", fatal: true, volatile: true}
