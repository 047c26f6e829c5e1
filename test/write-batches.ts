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
/** The tests of real programs are the slowest, and must not be left to one core at the end. */
const rank = (file: string): number => (file.startsWith('test/systems/') ? 0 : 1);
const shared = files.filter((file) => !alone.includes(file)).sort((a, b) => rank(a) - rank(b));
const locate = (file: string): string => relative(folder, join('dist', file.replace(/\.ts$/, '.js')));

rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { recursive: true });
for (const file of alone) {
  const name = file.replace(/^test|\.test\.ts$/g, '').replaceAll('/', '-');
  writeFileSync(join(folder, `00${name}.js`), `import '${locate(file)}';\n`);
}
const count = Math.ceil(shared.length / Number(size));
for (let index = 0; index < count; index += 1) {
  const batch = shared.filter((_, position) => Math.floor((position * count) / shared.length) === index);
  writeFileSync(
    join(folder, `${String(index + 1).padStart(2, '0')}.js`),
    `import { declareBatch } from '${locate('test/batch.ts')}';\nawait declareBatch(${JSON.stringify(batch)});\n`,
  );
}
