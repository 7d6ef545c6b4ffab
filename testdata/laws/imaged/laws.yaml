costly: true
intolerant: [disk-errors] # a failed sync can damage the append-only file, which Redis then refuses to load
bugs:
  - {name: no-volume, cause: "at-least-once: missing effect", exempt: "Redis cannot know what its previous container held"}
