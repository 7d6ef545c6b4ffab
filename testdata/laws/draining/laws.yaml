intolerant: [disk-errors, client-crashes]
bugs:
  - {name: drops-buffer, cause: "at-least-once: missing effect", derived: lost-submission}
