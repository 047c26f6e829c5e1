// Appends the time to a file for each connection, syncs it, and answers with its count of connections and the file.
import { open, readFile } from 'node:fs/promises';
import { createServer } from 'node:net';

async function append() {
  const file = await open('log', 'a');
  await file.write(`${Date.now() % 100_000} `);
  await file.sync();
  await file.close();
  const folder = await open('.');
  await folder.sync();
  await folder.close();
  return readFile('log');
}

let count = 0;
createServer({ allowHalfOpen: true }, async (socket) => {
  socket.on('error', () => {}).resume();
  count += 1;
  socket.end(`${count}: ${await append().catch(({ code }) => code)}`);
}).listen(6379);
