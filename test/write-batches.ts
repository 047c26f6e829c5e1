/**
 * Usage: write-batches.js FOLDER SIZE FILES -- LONG_FILES. Writes the files that ava runs for a target of make: one for
 * each long test file, and one for each batch of about SIZE others. ava starts them in the order of their names.
 */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';

const [folder = '', size, ...args] = process.argv.slice(2);
const files = args.slice(0, args.indexOf('--'));
const longFiles = args.slice(files.length + 1);
/** What a hook sets up, usually a cluster, would stay up for the whole batch. The launcher would show others' programs. */
const needsOwnWorker = (file: string): boolean =>
  /test\.before\(|getLauncher\(/.test(readFileSync(file, 'utf8'));
const alone = files.filter((file) => longFiles.includes(file) || needsOwnWorker(file));
const shared = files.filter((file) => !alone.includes(file)).sort((a, b) => rank(a) - rank(b));
const count = Math.ceil(shared.length / Number(size));
const batches = Array.from({ length: count }, (_, index) =>
  shared.filter((_, position) => Math.floor((position * count) / shared.length) === index),
);

rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { recursive: true });
for (const file of alone) {
  const name = file.replace(/^test|\.test\.ts$/g, '').replaceAll('/', '-');
  writeFileSync(join(folder, `${rank(file)}${name}.js`), `import '${locate(file)}';\n`);
}
for (const [index, batch] of batches.entries())
  writeFileSync(
    join(folder, `${rank(batch[0] ?? '')}${String(index + 1).padStart(2, '0')}.js`),
    `import { declareBatch } from '${locate('test/batch.ts')}';\nawait declareBatch(${JSON.stringify(batch)});\n`,
  );

/** Tests with a lower rank start earlier. The slow ones must not be left to one core at the end. */
function rank(file: string): number {
  // Tests of real clusters mostly wait, so they run next to the longest test, which keeps a core busy.
  if (file === 'test/runner/search/race/apps.test.ts') return 0;
  if (/^test\/store\/(client|server|torture)\//.test(file)) return 1;
  if (alone.includes(file)) return 2;
  return file.startsWith('test/systems/') ? 3 : 4;
}

function locate(file: string): string {
  return relative(folder, join('dist', file.replace(/\.ts$/, '.js')));
}
