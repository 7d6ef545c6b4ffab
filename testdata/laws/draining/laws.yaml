intolerant: [disk-errors]
bugs:
  - {name: drops-buffer, cause: "at-least-once: missing effect"}
