// One host with a synced log, which an operator's POST compacts. It saves its list of members once a minute, and does
// not serve without that list. The variable BUG switches on one bug.
import fs from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const syncFolder = () => fs.fsyncSync(fs.openSync('.', 'r'));
const formatRecord = ([key, value]) => `\n${key}=${value};`;

function replace(file, contents, bug) {
  if (process.env.BUG === bug) return fs.writeFileSync(file, contents, { flush: true });
  fs.writeFileSync(`${file}.new`, contents, { flush: true });
  fs.renameSync(`${file}.new`, file);
  syncFolder();
}

if (!fs.existsSync('members')) replace('members', 'db1', 'none');
const isMember = fs.readFileSync('members', 'utf8') === 'db1';
if (isMember) setInterval(() => replace('members', 'db1', 'members-saved-in-place'), 60_000);

let log = fs.openSync('log', 'a');
fs.fsyncSync(log);
syncFolder();
const records = fs.readFileSync('log', 'utf8').matchAll(/^(\w+)=(.*);$/gm);
const values = new Map([...records].map(([, key, value]) => [key, value]));

createServer(async (request, response) => {
  const [key, value] = [request.url.slice(1), await text(request)];
  if (!isMember) return response.writeHead(503).end('not a member');
  if (request.method === 'GET') return response.writeHead(values.has(key) ? 200 : 404).end(values.get(key));
  if (request.method === 'POST') {
    replace('log', [...values].map(formatRecord).join(''), 'log-compacted-in-place');
    log = fs.openSync('log', 'a');
  } else {
    fs.writeSync(log, formatRecord([key, value]));
    fs.fsyncSync(log);
    values.set(key, value);
  }
  response.end();
}).listen(8000);
