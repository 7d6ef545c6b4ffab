costly: true
intolerant: [disk-errors] # PostgreSQL stops at a failed sync
bugs:
  - {name: async-commit, cause: "exactly-once: missing effect", costly: true}
  - {name: two-steps, cause: "exactly-once: duplicate effect", costly: true}
