/** All folders of these tests lie in the real temporary folder, which the host's own hides. */
import { readFileSync, symlinkSync } from 'node:fs';
import { join, relative } from 'node:path';
import { needs } from '../../../../needs.ts';
import { TRACER } from '../../../tracer.ts';
import { createFiles, runIn } from './run-command.ts';

const { test } = needs(TRACER);

/** The paths stand in a file, since those in a command are exposed anyway. */
async function runScript(project: string): Promise<readonly string[]> {
  return (await runIn(project, { services: { app: { command: 'sh script' } } })).lines;
}

for (const kind of ['absolute', 'relative'])
  test(`a chain of ${kind} links leads out of the project, also from a folder that has changed`, async (t) => {
    const project = createFiles(t, {
      'a/keep': '',
      script: 'touch a/new; cat a/lib/text a/lib/next/text; cd -P a/lib; cat ../beside',
    });
    const first = createFiles(t, { 'lib/text': 'first\n', beside: 'beside\n' });
    const link = (folder: string, name: string, target: string): void =>
      symlinkSync(kind === 'absolute' ? target : relative(folder, target), join(folder, name));
    link(join(project, 'a'), 'lib', join(first, 'lib'));
    link(join(first, 'lib'), 'next', createFiles(t, { text: 'second\n' }));
    t.deepEqual(await runScript(project), ['first', 'second', 'beside']);
  });

test('Node loads a package of `npm link`, by its real path and by its name', async (t) => {
  const library = createFiles(t, {
    'index.js': 'module.exports = require("dep");',
    'node_modules/dep.js': 'module.exports = "dep";',
  });
  const project = createFiles(t, {
    'node_modules/@my/keep': '',
    script: `node -p 'require("${library}") + require("@my/lib")'`,
  });
  const scope = join(project, 'node_modules/@my');
  symlinkSync(relative(scope, library), join(scope, 'lib'));
  t.deepEqual(await runScript(project), ['depdep']);
});

test('the interpreter of a script finds its own files', async (t) => {
  const language = createFiles(t, {
    'bin/run': '#!/bin/sh\ncat "$(dirname "$0")/../library"',
    library: 'found\n',
  });
  t.deepEqual(await runScript(createFiles(t, { tool: `#!${language}/bin/run\n`, script: './tool' })), [
    'found',
  ]);
});

test('changes to a linked folder are private, and what is deleted stays so', async (t) => {
  const library = createFiles(t, { text: 'real\n' });
  const project = createFiles(t, {
    script: `echo own >lib/text; cat lib/text; rm -r ${library}; test -e lib || echo gone`,
  });
  symlinkSync(library, join(project, 'lib'));
  t.deepEqual(await runScript(project), ['own', 'gone']);
  t.is(readFileSync(join(library, 'text'), 'utf8'), 'real\n');
});

test("a link that the program makes leads to the host's own temporary folder", async (t) => {
  const project = createFiles(t, { script: `ln -s ${createFiles(t, {})} link; test -e link || echo hidden` });
  t.deepEqual(await runScript(project), ['hidden']);
});
