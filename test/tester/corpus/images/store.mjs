// Each host saves all its records as one image. Reads and writes wait for every host, so one intact image is enough.
import { createSocket } from 'node:dgram';
import fs from 'node:fs';
import { createServer } from 'node:net';

const { BUG, PEERS } = process.env;
const hosts = PEERS.split(',');
const records = JSON.parse((fs.existsSync('image') && fs.readFileSync('image', 'utf8')) || '{}');
const isNewer = (a, b) => a && (!b || a.time > b.time || (a.time === b.time && a.value > b.value));

function save(isInPlace) {
  fs.writeFileSync(isInPlace ? 'image' : 'image.new', JSON.stringify(records));
  if (!isInPlace) fs.renameSync('image.new', 'image');
}

// The start shows that the disk can be written.
save(BUG === 'image-rewritten-at-start');

const waiting = new Map();
const socket = createSocket('udp4').bind(8001);
socket.on('error', () => {});
socket.on('message', (text, { address }) => {
  const { id, key, record } = JSON.parse(text);
  if (key === undefined) return waiting.get(id)?.(address, record);
  if (isNewer(record, records[key])) {
    records[key] = record;
    save(BUG === 'image-in-place');
  }
  socket.send(JSON.stringify({ id, record: records[key] }), 8001, address);
});

/** Returns the newest record of a key, once all hosts have replied. */
function callAll(key, record) {
  const [id, replies] = [Math.random(), new Map()];
  return new Promise((resolve, reject) => {
    setTimeout(reject, 500);
    waiting.set(id, (host, reply) => {
      if (replies.set(host, reply).size === hosts.length)
        resolve([...replies.values()].reduce((a, b) => (isNewer(a, b) ? a : b)));
    });
    for (const host of hosts) socket.send(JSON.stringify({ id, key, record }), 8001, host);
  }).finally(() => waiting.delete(id));
}

async function handle([verb, key, value]) {
  const record = await callAll(key, verb === 'SET' ? { value, time: Date.now() } : undefined);
  return verb === 'SET' ? 'OK' : (record?.value ?? 'NOT_FOUND');
}

createServer((client) => {
  client.on('error', () => {});
  let line = '';
  client.on('data', async (text) => {
    line += text;
    if (!line.endsWith('\n')) return;
    const words = line.trim().split(' ');
    line = '';
    client.write(`${await handle(words).catch(() => 'ERROR timeout')}\n`);
  });
}).listen(8000);
