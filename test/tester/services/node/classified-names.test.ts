import { execFileSync } from 'node:child_process';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { readFileSync, writeFileSync } from 'node:fs';
import { builtinModules, createRequire } from 'node:module';
import { join } from 'node:path';
import test from 'ava';
import { SIMULATED_MODULES } from '../../../../src/tester/services/node/modules/simulated-modules.ts';
import { requireUnchanged } from '../../../../src/tester/services/node/modules/unchanged-modules.ts';
import { runApplication, temporaryFolder } from '../../../cli/application.ts';
import { IS_SOAK } from '../../../soak.ts';
import { REFUSED, REFUSED_MODULES, UNCHANGED } from './classified-names.ts';
import { runPrograms } from './run-programs.ts';

const requireReal = createRequire(import.meta.url);
/** Modules that services get as a copy of another. */
const ALIASES: Readonly<Record<string, string>> = { https: 'http', 'path/posix': 'path', sys: 'util' };
const toWords = (text = '') => text.trim().split(/\s+/);

function classify(given: unknown, real: unknown): 'unchanged' | 'refused' | undefined {
  // A constant needs no class, and neither does what is simulated.
  if (Object.is(given, real)) return Object(real) === real ? 'unchanged' : undefined;
  const isStub = typeof Object(given).anyMember === 'function';
  return given === undefined || isStub ? 'refused' : undefined;
}

test('every global, and every export of an adapted module, is unchanged, simulated or refused on purpose', async (t) => {
  const modules = Object.keys(SIMULATED_MODULES).filter((name) => !['orrery-sim', 'sys'].includes(name));
  // A fresh process has no globals of the test runner. With `--eval`, it would have one for each module.
  const script = `console.log(JSON.stringify([Object.getOwnPropertyNames(globalThis),
    ...${JSON.stringify(modules)}.map((name) => Object.keys(require(name)))]))`;
  const file = join(temporaryFolder(t), 'names.cjs');
  writeFileSync(file, script);
  const keys: string[][] = JSON.parse(execFileSync(process.execPath, [file], { encoding: 'utf8' }));
  const names = ['globalThis', ...modules];
  const unclassified: string[] = [];
  let checkedCount = 0;
  // This channel is Node's own in a service too, so it can hand out what the service sees.
  const check = (views: unknown): void => {
    for (const [index, name] of names.entries())
      for (const key of keys[index] ?? []) {
        const real = index === 0 ? globalThis : requireReal(`node:${name}`);
        const found = classify(Reflect.get((views as object[])[index] ?? {}, key), real[key]);
        const table = found === 'unchanged' ? UNCHANGED : REFUSED;
        // A name that a later Node adds is refused, which is safe. The soak reminds us to simulate it.
        if (
          found !== undefined &&
          (found === 'unchanged' || IS_SOAK) &&
          !toWords(table[ALIASES[name] ?? name]).includes(key)
        )
          unclassified.push(`${name}.${key} is ${found}`);
        checkedCount += 1;
      }
  };
  subscribe('views', check);
  t.teardown(() => void unsubscribe('views', check));
  const views = modules.map((name) => `require('node:${name}')`);
  await runPrograms(t, {
    app: `require('node:diagnostics_channel').channel('views').publish([globalThis, ${views}]);`,
  });
  t.is(checkedCount, keys.flat().length);
  t.deepEqual(unclassified, [], 'simulate these names, or add them to classified-names.ts');
});

test('every built-in module that is neither unchanged nor simulated is refused', async (t) => {
  const others = builtinModules
    .map((name) => name.replace('node:', ''))
    .filter((name) => !name.startsWith('_'))
    .filter((name) => !(name in SIMULATED_MODULES) && requireUnchanged(name) === undefined);
  const { printed } = await runPrograms(t, {
    app: others.map((name) => `console.log(typeof require('node:${name}').anyMember);`).join(''),
  });
  t.deepEqual(
    printed,
    others.map(() => 'app1: function'),
  );
  if (IS_SOAK)
    t.deepEqual(
      others.filter((name) => !toWords(REFUSED_MODULES).includes(name)),
      [],
    );
});

test('a global or an export that a later Node adds does not reach a service', (t) => {
  const folder = temporaryFolder(t);
  const modules = ['crypto', 'fs', 'http', 'url', 'util', 'zlib'];
  const files = {
    'later-node.cjs': `globalThis.novelty = () => 'real';
      for (const name of ${JSON.stringify(modules)}) require(name).novelty = novelty;`,
    'app.cjs': `console.log(typeof novelty, typeof globalThis.novelty);
      ${modules.map((name) => `try { console.log(require('${name}').novelty()); } catch (error) { console.log(error.message); }`).join('')}`,
    'run.yaml': '{ title: Later, services: { app: { file: app.cjs } }, end: 10 }',
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  runApplication(['run.yaml'], folder, { NODE_OPTIONS: '--require ./later-node.cjs' });
  const log = readFileSync(join(folder, 'out/run/1/app1.log'), 'utf8');
  t.regex(log, /undefined undefined/);
  for (const name of modules) t.regex(log, new RegExp(`${name}.novelty is not simulated`));
  t.notRegex(log, /real/);
});
