costly: true
bugs:
  - {name: gives-up, cause: "recovers: the probe fails: no answer", volatile: true}
  - {name: needs-redis, cause: "exit: worker: Could not connect to Redis at …: Name or service not known", fatal: true, exempt: "only the supervisor knows which exit is the last"}
