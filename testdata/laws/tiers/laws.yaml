bugs:
  - {name: no-sync, cause: "exactly-once: missing effect", derived: lost-submission}
  - {name: no-dedup, cause: "exactly-once: duplicate effect"}
  - {name: quits, cause: "starts: front does not listen again", fatal: true, volatile: true}
