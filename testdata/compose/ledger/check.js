// The test: "pay" sends each payment once, and "audit" lists those that were booked.
const { setTimeout: sleep } = require('node:timers/promises')
const { op, unique } = require('./history.js')

async function call(method, path) {
  const response = await fetch('http://api:8000' + path, { method, signal: AbortSignal.timeout(3000) })
  if (!response.ok) throw new Error(await response.text())
  return response.json()
}

async function pay() {
  for (let i = 0; i < 10; i++) {
    await sleep(Math.random() * 500)
    const id = unique()
    await op(0, 'submit', id, () => call('POST', '/' + id))
  }
}

if (process.argv[2] === 'pay') pay()
else op(0, 'effects', null, () => call('GET', '/'))
