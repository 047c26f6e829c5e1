import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { transformSync } from 'esbuild';
import { temporaryFolder } from '../cli/application.ts';
import { repositoryRoot } from '../tidy/repository.ts';

const DIST = join(repositoryRoot, 'dist');
const NODE_20 = `
  Object.defineProperty(process.versions, 'node', { value: '20.19.0' });
  for (const name of ['getOrInsert', 'getOrInsertComputed']) delete Map.prototype[name];
  delete Map.groupBy, delete RegExp.escape, delete Promise.withResolvers;`;

/** Runs a Node that claims to be version 20, and lacks the newer functions that Orrery uses most. */
function runOlderNode(cwd, words, env = {}) {
  writeFileSync(join(cwd, 'older.cjs'), NODE_20);
  return spawnSync(process.execPath, ['--require', './older.cjs', ...words], { cwd, env, encoding: 'utf8' });
}

test('the command prints one line under an older Node', (t) => {
  t.like(runOlderNode(temporaryFolder(t), [join(DIST, 'application.cjs'), 'help']), {
    status: 69,
    stdout: '',
    stderr: 'Orrery needs Node 26 or newer; this is 20.19.0\n',
  });
});

test('a program under an older Node can make assertions, and learns why it cannot simulate', (t) => {
  const folder = temporaryFolder(t);
  const program = `import { always, run } from '${DIST}/index.cjs';
    always('it adds up', false);
    await run('read.conf').catch((error) => console.log(error.message));`;
  const { stdout } = runOlderNode(folder, ['--input-type=module', '--eval', program], {
    ANTITHESIS_SDK_LOCAL_OUTPUT: 'assertions',
  });
  t.is(stdout, 'Orrery needs Node 26 or newer; this is 20.19.0\n');
  t.regex(readFileSync(join(folder, 'assertions'), 'utf8'), /it adds up/);
});

test('the bundles that an older Node loads have no newer syntax', (t) => {
  for (const [name, target] of Object.entries({
    application: 'node10',
    index: 'node20',
    'older-node': 'node20',
    origins: 'node20',
    'flow-hook': 'node20',
  })) {
    const source = readFileSync(join(DIST, `${name}.cjs`), 'utf8');
    t.true(transformSync(source, { target }).code === transformSync(source).code, name);
  }
});
