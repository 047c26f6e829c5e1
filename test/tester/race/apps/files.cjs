// Keeps its data in files, beside a log and uploads with random names. The fixes take a mutex, and rename a new file.
const { randomUUID } = require('node:crypto');
const { mkdirSync, rmSync, writeFileSync } = require('node:fs');
const { appendFile, readdir, readFile, rename, rm, writeFile } = require('node:fs/promises');
const { isFixed, serve } = require('./serve.cjs');

let queue = Promise.resolve();
function inTurn(work) {
  queue = isFixed ? queue.then(work) : work();
  return queue;
}

async function replace(path, text) {
  const temporary = `${path}.${randomUUID()}`;
  await writeFile(temporary, text);
  await rename(temporary, path);
}

if (mkdirSync('uploads', { recursive: true }))
  for (const file of ['notes.json', 'settings.json', 'logo.json', 'logo.svg'])
    writeFileSync(file, '["first"]');
if (isFixed) rmSync('logo.lock', { force: true });
writeFileSync('app.pid', `${process.pid}`);

serve({
  'POST /notes': ({ text }) =>
    inTurn(async () => {
      const notes = JSON.parse(await readFile('notes.json', 'utf8'));
      await appendFile('app.log', `${new Date().toISOString()} ${Math.random()} ${notes.length}\n`);
      await replace('notes.json', JSON.stringify([...notes, { id: randomUUID(), at: new Date(), text }]));
      return 201;
    }),
  async 'PUT /settings'() {
    JSON.parse(await readFile('settings.json', 'utf8'));
    await (isFixed ? replace : writeFile)('settings.json', '["second"]');
    return 200;
  },
  // The fix removes a stale lock at the start. The file that a kill leaves unused is harmless.
  async 'DELETE /logo'() {
    if (await writeFile('logo.lock', '', { flag: 'wx' }).catch(() => true)) return 409;
    await replace('logo.json', '[]');
    await rm('logo.svg', { force: true });
    await rm('logo.lock');
    return 204;
  },
  'POST /uploads': () =>
    inTurn(async () => {
      if ((await readdir('uploads')).length >= 3) return 409;
      await writeFile(`uploads/${randomUUID()}.png`, Buffer.alloc(2_000_000));
      return 201;
    }),
});
