// Checks, awaits work that needs no simulated time, and then acts. The fix checks again after the wait.
const { execFile } = require('node:child_process');
const { pbkdf2 } = require('node:crypto');
const { once } = require('node:events');
const { existsSync, readFileSync, renameSync, writeFileSync } = require('node:fs');
const { setImmediate } = require('node:timers/promises');
const { promisify } = require('node:util');
const { Worker } = require('node:worker_threads');
const { isFixed, serve } = require('./serve.cjs');

const worker = new Worker(
  'const { parentPort } = require("node:worker_threads"); parentPort.on("message", () => parentPort.postMessage(0))',
  { eval: true },
);
const hash = () => promisify(pbkdf2)('password', 'salt', 10, 32, 'sha256');
const read = (name) => (existsSync(`${name}.json`) ? JSON.parse(readFileSync(`${name}.json`, 'utf8')) : []);
const taken = new Set();

function claim(name, work, isTaken = () => read(name).length > 0) {
  return async () => {
    if (isTaken()) return 409;
    await work();
    if (isFixed && isTaken()) return 409;
    taken.add(name);
    writeFileSync(`${name}.new`, JSON.stringify([...read(name), 'ann']));
    renameSync(`${name}.new`, `${name}.json`);
    return 201;
  };
}

serve({
  'POST /hash': claim('hash', hash),
  'POST /child': claim('child', () => promisify(execFile)('/bin/true')),
  'POST /worker': claim('worker', () => Promise.all([once(worker, 'message'), worker.postMessage(0)])),
  'POST /immediate': claim('immediate', setImmediate),
  'POST /variable': claim('variable', hash, () => taken.has('variable')),
});
