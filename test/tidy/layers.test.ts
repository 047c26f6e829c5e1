import { posix } from 'node:path';
import test from 'ava';
import { ARROWS, CORE, PACKAGES, RUNNER_FILES_THAT_IMPORT_STORE, SIMULATOR } from './folders.ts';
import { admits, importsOf, layerOffences } from './layers.ts';
import { foldersIn } from './repository.ts';
import { parse, sourceOf, sourcesUnder } from './sources.ts';

test('src has the folders of the import rules', (t) => {
  t.deepEqual(foldersIn('src').toSorted(), Object.keys(ARROWS).toSorted());
});

for (const folder of Object.keys(ARROWS)) {
  test(`${folder} keeps the import rules`, (t) => {
    t.deepEqual(sourcesUnder(`src/${folder}`).flatMap(layerOffences), []);
  });
}

for (const { folder, maxLines } of [CORE, SIMULATOR])
  test(`${folder} has at most ${maxLines} lines`, (t) => {
    const lineCount =
      sourcesUnder(`src/${folder}`)
        .map(({ text }) => text)
        .join('')
        .split('\n').length - 1;
    t.true(lineCount > 0 && lineCount <= maxLines, `${lineCount} lines`);
  });

test('every listed file of runner still imports store', (t) => {
  const importsStore = (file: string) =>
    importsOf(sourceOf(`src/runner/${file}`)).some(({ to }) => to.includes('../store/'));
  t.deepEqual(
    RUNNER_FILES_THAT_IMPORT_STORE.filter((file) => !importsStore(file)),
    [],
  );
});

test('every listed package is imported', (t) => {
  const unused = Object.entries(PACKAGES).flatMap(([folder, entries]) => {
    const names = sourcesUnder(`src/${folder}`)
      .flatMap(importsOf)
      .map(({ to }) => to);
    return entries
      .filter((entry) => !names.some((name) => admits(entry, name)))
      .map((entry) => `${folder}: ${entry}`);
  });
  t.deepEqual(unused, []);
});

test('only runner/run starts a simulation', (t) => {
  const starters = sourcesUnder('src').filter(({ text }) => /new Simulation\b|\bplaySimulation\(/.test(text));
  t.deepEqual(starters.map(({ fileName }) => fileName).toSorted(), [
    'src/runner/run/simulate.ts',
    'src/runner/run/simulation.ts',
  ]);
});

test('the pages load no built-in of Node', (t) => {
  const files = new Set(
    sourcesUnder('src/web', 'src/entries/pages', 'src/cluster/dashboard', 'src/tester/web')
      .map(({ fileName }) => fileName)
      .filter((file) => !file.endsWith('.config.ts')),
  );
  const found: string[] = [];
  for (const file of files) {
    for (const { to, typeOnly } of importsOf(sourceOf(file))) {
      if (typeOnly) continue;
      if (to.startsWith('node:')) found.push(`${file} imports ${to}`);
      if (/^\..*\.(ts|vue)$/.test(to)) files.add(posix.join(posix.dirname(file), to));
    }
  }
  t.true(files.has('src/sim/world/world.ts'));
  t.deepEqual(found, []);
});

const violations: readonly (readonly [file: string, text: string, fault: RegExp])[] = [
  [
    'src/sim/world/world.ts',
    "import type { Node } from '../../store/node/node.ts';",
    /sim may not import store/,
  ],
  ['src/runner/run/a.ts', "import type { A } from '../../tester/load.ts';", /runner may not import tester/],
  ['src/systems/protocol/a.ts', "export { a } from '../../store/node/a.ts';", /systems may not import store/],
  ['src/check/a.ts', "type A = import('../store/node/a.ts').A;", /check may not import store/],
  ['src/check/a.ts', "import { a } from '../sim/world/a.ts';", /check may not import sim.world/],
  ['src/api/run.ts', "import { a } from '../cli/main.ts';", /api may not import cli/],
  ['src/runner/search/a.ts', "import { a } from '../../store/node/a.ts';", /no further file of runner/],
  [
    'src/store/node/ring/ring-view.ts',
    "import { a } from '../../../sim/trace/event.ts';",
    /may not import sim.trace/,
  ],
  [
    'src/cluster/server/a.ts',
    "const a = await import('../../sim/world/world.ts');",
    /may not import sim.world/,
  ],
  [
    'src/store/node/core/a.ts',
    "import type { A } from '../message.ts';",
    /core may not import store.node.message/,
  ],
  ['src/store/node/node.ts', "import seedrandom from 'seedrandom';", /may not import seedrandom/],
  ['src/store/node/node.ts', "import { createHash } from 'node:crypto';", /may not import node:crypto/],
  ['src/entries/command.ts', "import '../../test/tidy/folders.ts';", /leaves src/],
  ['src/cli/a.ts', 'const a = await import(name);', /cli may not import \(computed\)/],
  ['src/cli/a.ts', "import { a } from '../tester/load.ts';", /cli may not import tester/],
  ['src/course/a.ts', "import type { A } from '../tester/load.ts';", /course may not import tester/],
  ['src/tester/a.ts', "import { a } from '../entries/command.ts';", /tester may not import entries/],
  [
    'src/sim/world/a.ts',
    "import type { A } from '../../scenario/scenario.ts';",
    /sim may not import scenario/,
  ],
  ['src/sim/world/a.ts', "import { parse } from 'yaml';", /may not import yaml/],
  ['src/shed/main.ts', '', /no known folder/],
];

for (const [file, text, fault] of violations) {
  test(`a forbidden import is found: ${file}: ${text}`, (t) => {
    const found = layerOffences(parse(file, text));
    t.is(found.length, 1);
    t.regex(found[0] ?? '', fault);
  });
}

test('permitted imports are accepted', (t) => {
  const permitted = [
    ['src/sim/world/world.ts', "import type { Plan } from '../plan.ts';"],
    [
      'src/store/checks/a.ts',
      "import { a } from '../../base/lib/assert.ts'; import { b } from '../../check/verdict.ts';",
    ],
    ['src/base/lib/random.ts', "import seedrandom from 'seedrandom';"],
    [
      'src/cluster/server/grpc/peer.ts',
      "import grpc from '@grpc/grpc-js'; import { open } from 'node:fs/promises';",
    ],
    ['src/cli/a.ts', "import { hideBin } from 'yargs/helpers';"],
  ] as const;
  for (const [file, text] of permitted) t.deepEqual(layerOffences(parse(file, text)), []);
});
