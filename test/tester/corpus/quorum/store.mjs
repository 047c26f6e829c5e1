// A linearizable store without a leader, after Attiya, Bar-Noy and Dolev. Each operation asks a majority for the
// newest record, and then stores a record on a majority.
import { randomUUID } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { appendFileSync, fsyncSync, openSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const { BUG, PEERS } = process.env;
const [PEER_PORT, RESEND_MS, MAX_SENDS] = [8001, 200, 5];
const hosts = PEERS.split(',');
const records = new Map();
const calls = new Map();
const socket = createSocket('udp4').bind(PEER_PORT);
const log = openSync('log', 'a');

const getRecord = (key) => records.get(key) ?? { key, version: 0, id: '' };
const isNewer = (a, b) => a.version > b.version || (a.version === b.version && a.id > b.id);
const send = (host, message) => socket.send(JSON.stringify(message), PEER_PORT, host, () => {});

fsyncSync(log);
for (const line of readFileSync('log', 'utf8').split('\n'))
  try {
    const record = JSON.parse(line);
    if (isNewer(record, getRecord(record.key))) records.set(record.key, record);
  } catch {
    // A torn record was never acknowledged.
  }

/** Returns whether this replica has the record, or a newer one, on its disk. */
function save(record) {
  if (!isNewer(record, getRecord(record.key))) return true;
  try {
    appendFileSync(log, `\n${JSON.stringify(record)}\n`);
    fsyncSync(log);
  } catch {
    if (BUG !== 'failed-write-counted') return false;
  }
  records.set(record.key, record);
  return true;
}

socket.on('message', (bytes, { address }) => {
  const { call, key, record, reply } = JSON.parse(bytes);
  if (reply) calls.get(call)?.(address, reply);
  else if (!record || save(record)) send(address, { call, reply: getRecord(key) });
});

/** Sends a request to all replicas, and returns the newest record among the replies of a majority. */
function callMajority(request) {
  const [call, replies] = [randomUUID(), new Map()];
  let timer;
  return new Promise((resolve, reject) => {
    calls.set(call, (host, reply) => {
      if (2 * replies.set(host, reply).size > hosts.length)
        resolve([...replies.values()].reduce((a, b) => (isNewer(a, b) ? a : b)));
    });
    const broadcast = (count) => {
      if (count === MAX_SENDS) return reject(new Error('no quorum'));
      for (const host of hosts) if (!replies.has(host)) send(host, { call, ...request });
      timer = setTimeout(broadcast, RESEND_MS, count + 1);
    };
    broadcast(0);
  }).finally(() => {
    clearTimeout(timer);
    calls.delete(call);
  });
}

async function read(key) {
  const record = await callMajority({ key });
  if (BUG !== 'read-without-repair') await callMajority({ key, record });
  return record.value;
}

async function write(key, value) {
  const newest = await callMajority({ key });
  const version = BUG === 'versions-by-clock' ? Date.now() : newest.version + 1;
  await callMajority({ key, record: { key, value, version, id: randomUUID() } });
  return 'OK';
}

createServer(async (request, response) => {
  try {
    const body = await (request.method === 'GET'
      ? read(request.url)
      : write(request.url, await text(request)));
    response.writeHead(body === undefined ? 404 : 200).end(body);
  } catch (error) {
    response.writeHead(500).end(error.message);
  }
}).listen(8000);
