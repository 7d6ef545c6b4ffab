costly: true
bugs:
  - {name: gives-up, cause: "recovers: the probe fails: no answer"}
