import { existsSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { must } from '../../../../../src/base/lib/assert.ts';
import { repositoryRoot } from '../../../../tidy/repository.ts';
import { runPrograms } from '../run-programs.ts';

test('a service reads the files beside its code, by each name that it has for them', async (t) => {
  const client = `import { readFileSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
const paths = ['template.mjs', '/srv/template.mjs', new URL('./template.mjs', import.meta.url), join(__dirname, 'template.mjs')];
console.log(...paths.map((path) => readFileSync(path, 'utf8')));
console.log(...readdirSync('.'), statSync('template.mjs').mtime.toISOString());`;
  t.deepEqual((await runPrograms(t, { client, template: '1;' })).printed, [
    'client1: 1; 1; 1; 1;',
    'client1: client.mjs run.json template.mjs 2020-01-01T00:00:00.000Z',
  ]);
});

test('what a service writes beside its code stays on its simulated host', async (t) => {
  const client = `import { appendFileSync, readFileSync, unlinkSync, writeFileSync } from 'node:fs';
appendFileSync('data.mjs', '2;');
writeFileSync(new URL('./made', import.meta.url), 'x');
unlinkSync('run.json');
console.log(readFileSync('data.mjs', 'utf8'), __dirname);`;
  const other = `import { existsSync, readFileSync } from 'node:fs';
setTimeout(() => console.log(readFileSync('data.mjs', 'utf8'), existsSync('made'), existsSync('run.json')), 500);`;
  const { printed } = await runPrograms(t, { client, other, data: '1;' });
  const folder = must(/^client1: 1;2; (.*)$/.exec(`${printed[0]}`)?.[1], 'the folder in', printed[0]);
  t.is(printed[1], 'other1: 1; false true');
  t.false(existsSync(join(folder, 'made')));
  t.true(existsSync(join(folder, 'run.json')));
});

test('nothing outside of its own folder is there for a service', async (t) => {
  const client = `import { existsSync, readdirSync } from 'node:fs';
console.log(existsSync(process.execPath), existsSync('/proc'), existsSync('../package.json'), readdirSync('/tmp').length);`;
  const { printed } = await runPrograms(t, { client });
  t.regex(`${printed}`, /^client1: false false false [01]$/);
});

test('paths are resolved from the folder of a service, wherever it is simulated', async (t) => {
  const client = `import { existsSync } from 'node:fs';
import path, { posix, relative, resolve } from 'node:path';
console.log(resolve('client.mjs'), relative('/srv/a', 'b'), path.posix === path, posix.join('a', '..', 'b'), existsSync(resolve('client.mjs')));`;
  t.deepEqual((await runPrograms(t, { client })).printed, ['client1: /srv/client.mjs ../b true b true']);
});

test('a package reads the files beside its code, wherever it is installed', async (t) => {
  const folder = `${repositoryRoot}/node_modules/statuses`;
  const client = `import { existsSync, readFileSync } from 'node:fs';
import '${folder}/index.js';
console.log(JSON.parse(readFileSync('${folder}/package.json', 'utf8')).name, existsSync('${repositoryRoot}/package.json'));`;
  t.deepEqual((await runPrograms(t, { client })).printed, ['client1: statuses false']);
});
