// Timers, workers and the pool of threads, and then answers to lines.
const { pbkdf2, randomUUID } = require('node:crypto');
const { createInterface } = require('node:readline');
const { Worker } = require('node:worker_threads');

const WORK = `
const { parentPort } = require('node:worker_threads');
setTimeout(() => parentPort.postMessage([Date.now(), Math.random()]), 1000 * Math.random());
`;

console.log('start', Date.now(), process.pid, randomUUID(), Math.random(), performance.now());
for (let name = 0; name < 4; name += 1)
  setTimeout(() => {
    console.log('timer', name, Date.now(), process.hrtime());
    pbkdf2('word', 'salt', 1000, 8, 'sha1', (_, key) => console.log('pool', name, key.toString('hex')));
  }, 1000 * Math.random());
for (let name = 0; name < 2; name += 1)
  new Worker(WORK, { eval: true }).on('message', (message) => console.log('worker', name, message));
createInterface({ input: process.stdin }).on('line', (line) => {
  console.log('line', line, Date.now());
  if (line === 'end') process.exit();
});
