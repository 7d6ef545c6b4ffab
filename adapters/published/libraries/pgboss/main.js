#!/usr/bin/env node
// Enqueues jobs with pg-boss, and works on them.
const PgBoss = require('pg-boss');
const contract = require('contract');

// By default a job that fails is not tried again, and one whose worker is lost expires after 15 minutes.
const jobOptions = { retryLimit: 1000, expireInSeconds: 30 };

async function main() {
  const boss = new PgBoss('postgres://postgres@db/postgres');
  boss.on('error', error => console.error(error.message));
  await boss.start();
  await boss.work('jobs', job => contract.work(job.data.id));

  contract.serve({
    async enqueue(id) {
      const job = await boss.send('jobs', { id }, jobOptions);
      if (!job) throw new Error('no job was created');
    },
  });
}

main().catch(error => {
  console.error(error.message);
  process.exit(1);
});
