costly: true
intolerant: [disk-errors] # PostgreSQL stops at a failed sync
bugs:
  - {name: async-commit, cause: "exactly-once: missing effect", exempt: "PostgreSQL cannot know which commits a crash erased"}
  - {name: two-steps, cause: "exactly-once: duplicate effect", exempt: "only PostgreSQL knows whether a command without a reply took effect"}
