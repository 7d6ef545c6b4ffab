// The HTTP interface between the workloads and a Node.js program. ../README.md lists the calls.
const http = require('node:http');
const { setTimeout: sleep } = require('node:timers/promises');

// An uncaught exception or rejection is a crash, like a panic in Go. The supervisor would hide a mere exit.
process.on('uncaughtException', error => {
  console.error(error);
  process.abort();
});

// serve answers calls with the functions of their names.
function serve(functions) {
  const unfinished = new Set(); // even if their callers have given up
  const calls = {
    ...functions,
    unfinished: () => [...unfinished].map(request => request.url).filter(url => url !== '/unfinished'),
  };
  const server = http.createServer(async (request, response) => {
    const [name, ...args] = request.url.split('/').slice(1);
    unfinished.add(request);
    try {
      const result = await calls[name](...args);
      response.end(JSON.stringify(result ?? null));
    } catch (error) {
      response.writeHead(500).end(String(error));
    }
    unfinished.delete(request);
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

// serveLock serves a lock. tryLock resolves to an object with the functions held and unlock, or to null if it is busy.
function serveLock(tryLock) {
  const grants = new Map();
  const released = new Set();
  serve({
    async acquire(attempt) {
      const grant = await tryLock();
      if (!grant) return false;
      if (released.has(attempt)) {
        await grant.unlock();
        return false;
      }
      grants.set(attempt, grant);
      return true;
    },
    held: attempt => grants.get(attempt)?.held() ?? false,
    async release(attempt) {
      const grant = grants.get(attempt);
      released.add(attempt);
      grants.delete(attempt);
      await grant?.unlock();
    },
  });
}

module.exports = { serve, work, serveLock };
