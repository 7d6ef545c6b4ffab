// Records operations for distsim, or outside it in history.jsonl.
// In a package with "type": "module", name this file history.cjs.
const fs = require("node:fs"), os = require("node:os"), { threadId } = require("node:worker_threads");

const file = fs.openSync(process.env.SIM_HISTORY ?? "history.jsonl", "a");
const self = `${process.env.SIM_NODE ?? os.hostname()}.${process.pid}${threadId ? "t" + threadId : ""}`;
let count = 0;

// Throw it if the operation has had no effect, and never will.
class Failed extends Error {}

const unique = () => `${self}.${++count}`;

// Records a call of body, and returns its result, or undefined if it has thrown.
async function op(process, f, value, body, fields = {}) {
  const record = (type, more) => fs.writeSync(file,
    JSON.stringify({ process: `${self}/${process}`, type, f, value, ...fields, ...more, time: new Date() }) + "\n");
  record("invoke");
  try {
    const result = await body();
    record("ok", { value: result ?? value ?? null });
    return result;
  } catch (e) {
    record(e instanceof Failed ? "fail" : "info", { error: String(e) });
  }
}

module.exports = { op, unique, Failed };
