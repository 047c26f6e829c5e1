// The first host owns the data, and the others cache values under leases, after Gray and Cheriton. A write waits until
// each lease on its key is given back or has expired. Leases use the monotonic clock.
import { randomUUID } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { appendFileSync, existsSync, fsyncSync, openSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

const { BUG, OWNER, SELF } = process.env;
const [PEER_PORT, RESEND_MS, FETCH_MS, LEASE_MS, MARGIN_MS] = [8001, 100, 1000, 2000, 20];
const now = () => performance.now();
const socket = createSocket('udp4').bind(PEER_PORT);
const send = (host, message) => socket.send(JSON.stringify(message), PEER_PORT, host, () => {});
const [calls, entries] = [new Map(), new Map()];

function getEntry(key) {
  if (!entries.has(key)) entries.set(key, { holders: new Map(), writers: 0, validUntil: 0, revocations: 0 });
  return entries.get(key);
}

/** Repeats a request until its reply comes, and returns undefined after the deadline. */
async function callHost(host, request, deadline) {
  const call = randomUUID();
  const replied = new Promise((resolve) => calls.set(call, resolve));
  let reply;
  while (!reply && now() < deadline) {
    send(host, { call, ...request });
    reply = await Promise.race([replied, sleep(RESEND_MS)]);
  }
  calls.delete(call);
  return reply;
}

// Leases are not stored, so writes wait until those of the previous incarnation have expired.
const oldLeases = existsSync('log') && BUG !== 'holders-forgotten' ? sleep(LEASE_MS + MARGIN_MS) : undefined;
const log = openSync('log', 'a');
fsyncSync(log);
fsyncSync(openSync('.', 'r'));
for (const line of readFileSync('log', 'utf8').split('\n'))
  try {
    const [key, value] = JSON.parse(line);
    getEntry(key).value = value;
  } catch {
    // A torn record was never acknowledged.
  }

function grant(entry, host) {
  const hasLease = entry.writers === 0;
  if (hasLease) entry.holders.set(host, now() + LEASE_MS + MARGIN_MS);
  return { value: entry.value, hasLease };
}

function giveBack(entry) {
  entry.validUntil = 0;
  entry.revocations++;
  return {};
}

socket.on('message', (bytes, { address }) => {
  const { call, key, reply } = JSON.parse(bytes);
  if (reply) return calls.get(call)?.(reply);
  send(address, { call, reply: SELF === OWNER ? grant(getEntry(key), address) : giveBack(getEntry(key)) });
});

async function read(key) {
  const entry = getEntry(key);
  if (SELF === OWNER || now() < entry.validUntil) return entry.value;
  const [askedAt, revocations] = [now(), entry.revocations];
  const reply = await callHost(OWNER, { key }, askedAt + FETCH_MS);
  if (!reply) throw new Error('the owner does not reply');
  if (reply.hasLease && (revocations === entry.revocations || BUG === 'revoked-value-cached')) {
    entry.value = reply.value;
    entry.validUntil = (BUG === 'lease-lasts-too-long' ? now() : askedAt) + LEASE_MS;
  }
  return reply.value;
}

async function write(key, value) {
  const entry = getEntry(key);
  entry.writers++;
  try {
    await oldLeases;
    await Promise.all([...entry.holders].map(([host, expiry]) => callHost(host, { key }, expiry)));
    entry.holders.clear();
    appendFileSync(log, `\n${JSON.stringify([key, value])}\n`);
    fsyncSync(log);
    entry.value = value;
    return 'OK';
  } finally {
    entry.writers--;
  }
}

createServer(async (request, response) => {
  const { method, url } = request;
  if (method !== 'GET' && method !== 'PUT') return response.writeHead(405).end();
  if (method === 'PUT' && SELF !== OWNER)
    return response.writeHead(307, { location: `http://${OWNER}:8000${url}` }).end();
  try {
    const body = await (method === 'GET' ? read(url) : write(url, await text(request)));
    response.writeHead(body === undefined ? 404 : 200).end(body);
  } catch (error) {
    response.writeHead(500).end(error.message);
  }
}).listen(8000);
