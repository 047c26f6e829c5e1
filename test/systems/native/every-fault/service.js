// Appends the time to a file for each connection, syncs it, and answers with the file.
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

createServer({ allowHalfOpen: true }, async (socket) => {
  socket.on('error', () => {}).resume();
  socket.end(await append().catch(({ code }) => code));
}).listen(6379);
