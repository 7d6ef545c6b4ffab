#!/usr/bin/env node
// Enqueues jobs with BullMQ, and works on them.
const { Queue, Worker } = require('bullmq');
const contract = require('contract');

const connection = { host: 'db' };
const report = error => console.error(error.message);

// By default a job that fails is not tried again, and one fails when it has lost its worker twice.
const defaultJobOptions = { attempts: 1000, backoff: 1000 };
const queue = new Queue('jobs', { connection, defaultJobOptions });
const worker = new Worker('jobs', job => contract.work(job.data.id), { connection, maxStalledCount: 1000 });
queue.on('error', report);
worker.on('error', report);

contract.serve({
  async enqueue(id) {
    await queue.add('job', { id });
  },
});
