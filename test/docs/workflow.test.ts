import { spawnSync } from 'node:child_process';
import { needs } from '../needs.ts';
import { blocksIn } from './markdown.ts';
import { readPage } from './pages.ts';

needs('actionlint').test('the workflow in the guide is valid', (t) => {
  const input =
    blocksIn(readPage('docs/guide/race.md')).find(({ text }) => text.includes('runs-on:'))?.text ?? '';
  t.like(spawnSync('actionlint', ['-'], { input, encoding: 'utf8' }), { status: 0, stdout: '' });
});
