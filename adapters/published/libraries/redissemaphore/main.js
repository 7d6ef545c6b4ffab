#!/usr/bin/env node
// Serves a lock with the Mutex of redis-semaphore.
const Redis = require('ioredis');
const { Mutex } = require('redis-semaphore');
const contract = require('contract');

const report = error => console.error(error.message);
const redis = new Redis({ host: 'db' });
redis.on('error', report);

// As in the README's examples of an optional lock and of a lost one. By default an attempt waits for as long as
// its caller does, and a lost lock ends the process.
const options = { acquireAttemptsLimit: 1, onLockLost: report };

contract.serveLock(async () => {
  const mutex = new Mutex(redis, 'report', options);
  const acquired = await mutex.tryAcquire();
  return acquired ? () => mutex.release() : null;
});
