// db1 leads. The others copy its log, and forward all requests to it. An operator's POST drops the old versions of all
// keys, which no read shows. The variable BUG switches on one bug.
import fs from 'node:fs';
import { createServer } from 'node:http';
import { hostname } from 'node:os';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

const isLeader = hostname() === 'db1';
const [log, entries, values] = [fs.openSync('log', 'a'), [], new Map()];
let [versionCount, purgeCount] = [0, 0];

function apply(entry, isReplay) {
  entries.push(entry);
  if (entry.key !== undefined) {
    values.set(entry.key, entry.value);
    versionCount += 1;
  } else if (!entry.isMissed) {
    purgeCount += 1;
    if (!(isReplay && process.env.BUG === 'purge-skipped-at-start')) versionCount = values.size;
  }
}

function append(entry) {
  fs.writeSync(log, `\n${JSON.stringify(entry)};`);
  fs.fsyncSync(log);
  apply(entry, false);
}

for (const line of fs.readFileSync('log', 'utf8').split('\n'))
  if (line.endsWith('};')) apply(JSON.parse(line.slice(0, -1)), true);
fs.fsyncSync(log);

const sendToLeader = (method, path, body) =>
  fetch(`http://db1:8000/${path}`, { method, body: body || undefined, signal: AbortSignal.timeout(500) });

async function handle(method, path, value) {
  if (path === 'state')
    return [200, `${entries.length} entries, ${versionCount} versions, ${purgeCount} purges\n`];
  if (!isLeader)
    return sendToLeader(method, path, value).then(async (reply) => [reply.status, await reply.text()]);
  if (path.startsWith('log/')) return [200, JSON.stringify(entries.slice(Number(path.slice(4))))];
  if (method === 'GET') return [values.has(path) ? 200 : 404, values.get(path)];
  append(method === 'POST' ? {} : { key: path, value });
  return [200];
}

createServer(async (request, response) => {
  const [status, body] = await text(request)
    .then((value) => handle(request.method, request.url.slice(1), value))
    .catch(() => [503]);
  response.writeHead(status).end(body);
}).listen(8000);

for (let isCatchingUp = true; !isLeader; isCatchingUp = false) {
  const news = await sendToLeader('GET', `log/${entries.length}`)
    .then((reply) => reply.json())
    .catch(() => []);
  const isMissed = isCatchingUp && process.env.BUG === 'purge-missed-while-down';
  for (const entry of news) append(isMissed ? { ...entry, isMissed } : entry);
  await sleep(300);
}
