# A mutant of the recipe: c2 does not wait for c1. The store's fencing hides the harm, but not the two holders.
version: 1
scenario: zookeeper-lock
semantics: 2
params: {duration: 2s, fencing: true, wait: false}
seed: 1
start: 2s
faults: []
