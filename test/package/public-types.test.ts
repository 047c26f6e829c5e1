import { basename, join } from 'node:path';
import test from 'ava';
import ts from 'typescript';
import { must } from '../../src/base/lib/assert.ts';
import { compareText } from '../../src/base/lib/order.ts';
import { TYPES } from '../../src/entries/bundles.mjs';
import { repositoryRoot } from '../tidy/repository.ts';
import { typeErrorsIn } from './typed-project.ts';

const DIST = join(repositoryRoot, 'dist');
const entries = Object.entries(TYPES).map(([outFile, path]) => ({ outFile, filePath: `types/${path}.d.ts` }));

function exportedNames(path: string): readonly string[] {
  const program = ts.createProgram([path], {
    allowImportingTsExtensions: true,
    module: ts.ModuleKind.NodeNext,
    noLib: true,
    types: [],
  });
  const checker = program.getTypeChecker();
  const module = must(
    checker.getSymbolAtLocation(must(program.getSourceFile(path), path)),
    `exports of ${path}`,
  );
  return checker
    .getExportsOfModule(module)
    .map(({ name }) => name)
    .sort(compareText);
}

// The bundler of declarations also exports every type that an exported one refers to.
for (const { filePath, outFile } of entries)
  test(`${basename(outFile)} exports only what its entry exports by name`, (t) => {
    t.deepEqual(
      exportedNames(join(DIST, outFile)),
      exportedNames(join(DIST, filePath)),
      'a type has become public: stop referring to it from public types, or export it from the entry',
    );
  });

test('the declarations of all entries compile', async (t) => {
  const program = entries.map(({ outFile }) => `import '${join(DIST, outFile).replace('.d.cts', '.cjs')}';`);
  t.is(await typeErrorsIn(t, { 'entries.ts': program.join('\n') }), '');
});

test('the type of a scenario accepts the environment variables of a program, as a file does', async (t) => {
  const program = `
    import type { Scenario } from 'orrery-sim';
    export const scenario: Scenario = {
      title: 'A node with a variable',
      protocol: { command: './node', speaks: 'maelstrom', env: { LEVEL: 'debug' } },
    };
    // @ts-expect-error: env is a map of names to values
    export const list: Scenario['protocol'] = { command: './node', speaks: 'maelstrom', env: ['LEVEL=debug'] };
    // @ts-expect-error: speaks is required
    export const mute: Scenario['protocol'] = { command: './node' };`;
  t.is(await typeErrorsIn(t, { 'protocol-env.ts': program }), '');
});
