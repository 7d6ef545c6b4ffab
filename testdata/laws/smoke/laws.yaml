costly: true
bugs:
  - {name: gives-up, cause: "recovers: the probe fails: no answer", volatile: true}
  - {name: needs-redis, cause: "exit: worker: Could not connect to Redis at …: Connection refused", fatal: true, exempt: "only the supervisor knows which exit is the last"}
