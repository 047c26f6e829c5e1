import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test from 'ava';
import { temporaryFolder } from '../cli/application.ts';
import { repositoryRoot } from './repository.ts';

/** Runs Biome with this repository's settings on a project of these files. */
function runBiome(t, words, files) {
  const cwd = temporaryFolder(t);
  for (const name of ['.biome.json', '.gitignore']) cpSync(join(repositoryRoot, name), join(cwd, name));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text);
  }
  const biome = join(repositoryRoot, 'node_modules/.bin/biome');
  const { stdout } = spawnSync(biome, words, { cwd, encoding: 'utf8' });
  return { stdout, read: (path) => readFileSync(join(cwd, path), 'utf8') };
}

test('the formatter rewrites code, and leaves Markdown and YAML as they are', (t) => {
  const texts = {
    'src/README.md': '* one\n\n| a | bc |\n| --- | --- |\n| 1 | 2 |\n',
    'test/a.yaml': "a:   {b: 'c'}\n",
    'test/a.yml': "a:   {b: 'c'}\n",
  };
  const { read } = runBiome(t, ['check', '--write'], { ...texts, 'src/a.ts': 'export const a   = 1' });
  t.is(read('src/a.ts'), 'export const a = 1;\n');
  for (const [path, text] of Object.entries(texts)) t.is(read(path), text, path);
});

test('the linter finds a clock in a pure folder, and a circle of types', (t) => {
  const { stdout } = runBiome(t, ['lint', '--reporter=github'], {
    'src/store/node/clock.ts': 'export const now = Temporal.Now.instant();',
    'src/cluster/server/clock.ts': 'export const now = Temporal.Now.instant();',
    'src/web/a.ts': "import type { B } from './b.vue'; export type A = B[];",
    'src/web/b.vue': `<script lang="ts">\nimport type { A } from './a.ts'; export type B = A[];\n</script>`,
  });
  const findings = [...stdout.matchAll(/title=lint\/\w+\/(\w+),file=[^,]*?(src\/[^,]+)/g)];
  t.deepEqual(findings.map(([, rule, file]) => `${file} ${rule}`).sort(), [
    'src/store/node/clock.ts noRestrictedGlobals',
    'src/web/a.ts noImportCycles',
    'src/web/b.vue noImportCycles',
  ]);
});
