// An echo server whose handler waits in a busy loop for a flag that is never set.
const ready = false;

async function awaitReady() {
  while (!ready) await new Promise(setImmediate);
}

require('node:readline').createInterface({ input: process.stdin }).on('line', async line => {
  const { src, dest, body } = JSON.parse(line);
  if (body.type === 'echo') await awaitReady();
  console.log(JSON.stringify({ src: dest, dest: src, body: { type: `${body.type}_ok`, in_reply_to: body.msg_id } }));
});
