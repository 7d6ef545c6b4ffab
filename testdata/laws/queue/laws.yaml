costly: true
intolerant: [disk-errors] # a failed sync can damage the append-only file, which Redis then refuses to load
bugs:
  - {name: two-steps, cause: "exactly-once: duplicate effect", exempt: "only Redis knows whether a command without a reply took effect"}
  - {name: no-recovery, cause: "exactly-once: missing effect", fatal: true, exempt: "only Redis knows whether a command without a reply took effect"} # no job is tried twice, which two-steps needs
