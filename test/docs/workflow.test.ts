import { spawnSync } from 'node:child_process';
import { needs } from '../needs.ts';
import { blocksIn } from './markdown.ts';
import { readPage } from './pages.ts';

for (const path of ['docs/reference/race.md', 'docs/guide/your-cluster.md']) {
  needs('actionlint').test(`the workflow in ${path} is valid`, (t) => {
    const input = blocksIn(readPage(path)).find(({ text }) => text.includes('runs-on:'))?.text ?? '';
    t.like(spawnSync('actionlint', ['-'], { input, encoding: 'utf8' }), { status: 0, stdout: '' });
  });
}
