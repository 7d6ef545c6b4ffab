// The HTTP interface between the workloads and a Node.js program. ../README.md lists the calls.
const http = require('node:http');
const { setTimeout: sleep } = require('node:timers/promises');

// serve answers calls with the functions of their names.
function serve(calls) {
  const server = http.createServer(async (request, response) => {
    const [name, ...args] = request.url.split('/').slice(1);
    try {
      const result = await calls[name](...args);
      response.end(JSON.stringify(result ?? null));
    } catch (error) {
      response.writeHead(500).end(String(error));
    }
  });
  server.listen(80);
}

// work does a job. After a rejection the queue must deliver it again.
async function work(job) {
  await sleep(100);
  await new Promise((resolve, reject) => {
    const options = { host: 'ledger', method: 'POST', path: `/done/${job}`, signal: AbortSignal.timeout(10_000) };
    const request = http.request(options, response => resolve(response.resume()));
    request.on('error', reject).end();
  });
}

// serveLock serves a lock. tryLock resolves to a function that unlocks it, or to null if it is busy.
function serveLock(tryLock) {
  const unlocks = new Map();
  const released = new Set();
  serve({
    async acquire(attempt) {
      const unlock = await tryLock();
      if (!unlock) return false;
      if (released.has(attempt)) {
        await unlock();
        return false;
      }
      unlocks.set(attempt, unlock);
      return true;
    },
    async release(attempt) {
      const unlock = unlocks.get(attempt);
      released.add(attempt);
      unlocks.delete(attempt);
      await unlock?.();
    },
  });
}

module.exports = { serve, work, serveLock };
