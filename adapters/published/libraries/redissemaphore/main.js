#!/usr/bin/env node
// Serves a lock with the Mutex of redis-semaphore.
const Redis = require('ioredis');
const { Mutex } = require('redis-semaphore');
const contract = require('contract');

const report = error => console.error(error.message);
const redis = new Redis({ host: 'db', commandTimeout: 4000 });
redis.on('error', report);

// As in the README's examples of an optional lock and of a lost one. By default an attempt waits for as long as
// its caller does, and a lost lock ends the process. The default lease of 10 s outlasts most faults.
const options = { acquireAttemptsLimit: 1, onLockLost: report, lockTimeout: 2000 };

// A refresh that times out is an unhandled rejection in both versions. The lock may then be lost.
let failedRefreshes = 0;
process.on('unhandledRejection', error => {
  report(error);
  failedRefreshes++;
});

contract.serveLock(async () => {
  const mutex = new Mutex(redis, 'report', options);
  if (!(await mutex.tryAcquire())) return null;
  const failedBefore = failedRefreshes;
  return {
    held: () => mutex.isAcquired && failedRefreshes === failedBefore,
    unlock: () => mutex.release(),
  };
});
