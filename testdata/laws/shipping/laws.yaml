costly: true
intolerant: [disk-errors] # PostgreSQL stops at a failed sync
bugs:
  - {name: async-commit, cause: "exactly-once: missing effect", costly: true, exempt: "PostgreSQL cannot know which commits a crash erased"}
  - {name: two-steps, cause: "exactly-once: duplicate effect", costly: true, exempt: "only PostgreSQL knows whether a command without a reply took effect"}
