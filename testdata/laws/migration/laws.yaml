costly: true
bugs:
  - {name: in-place, cause: "ids-increase: id out of order"}
  - {name: seeds-at-boot, cause: "unique-ids: repeated id"}
  # Left out, since it is expensive to shrink:
  # - {name: needs-db, cause: "exit: api: connect: Connection refused", fatal: true}
