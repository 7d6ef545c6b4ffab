#!/usr/bin/env node
// Reads and writes keys with ioredis.
const Redis = require('ioredis');
const contract = require('contract');

const redis = new Redis({ host: 'db' });
redis.on('error', error => console.error(error.message));

contract.serve({
  get: key => redis.get(key),
  put: (key, value) => redis.set(key, value),
});
