costly: true
bugs:
  - {name: loses-deliverer, cause: "exactly-once: missing effect"}
  # Left out, since it is expensive to shrink:
  # - {name: trusts-pid, cause: "starts: mail: already running", fatal: true}
