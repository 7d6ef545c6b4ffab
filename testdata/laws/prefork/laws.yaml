costly: true
bugs:
  - {name: loses-deliverer, cause: "exactly-once: missing effect", volatile: true}
  - {name: trusts-pid, cause: "starts: mail: already running", fatal: true, volatile: true}
